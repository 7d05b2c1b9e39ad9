/** The record `MultiHeader`, which precedes each item of a multi and also ends the list. */
import type { JuteReader } from './jute-reader.js';
import type { JuteWriter } from './jute-writer.js';
import { OpCode } from './opcode.js';

const NO_ERR = -1;

/** Reads all items and the closing header. Each header takes 9 bytes, which bounds the count. */
export function readMulti<T>(reader: JuteReader, readItem: (reader: JuteReader, type: number) => T): T[] {
  const items: T[] = [];
  for (;;) {
    const type = reader.int();
    const done = reader.bool();
    // The header's err is redundant: it is −1 in requests and repeats the body in results.
    reader.int();
    if (done) return items;
    items.push(readItem(reader, type));
  }
}

/** Writes the header of one item. A request's `err` is −1, a result's that of its body. */
export function writeMultiHeader(writer: JuteWriter, type: number, err = NO_ERR): void {
  writer.int(type);
  writer.bool(false);
  writer.int(err);
}

/** Writes the header after the last item. */
export function writeMultiEnd(writer: JuteWriter): void {
  writer.int(OpCode.error);
  writer.bool(true);
  writer.int(NO_ERR);
}
