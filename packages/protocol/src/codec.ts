import type { JuteReader } from './jute-reader.js';
import type { JuteWriter } from './jute-writer.js';

/**
 * Reads and writes one record in jute, ZooKeeper's encoding.
 *
 * `read` consumes exactly the bytes of the record, and throws only `ProtocolError`.
 */
export interface Codec<T> {
  read(reader: JuteReader): T;
  write(writer: JuteWriter, value: T): void;
}
