import { JuteWriter } from '@quorate/protocol';
import type { Message } from '@quorate/zab';
import { writeMessage } from '../../packages/zab/src/wire/message-codec.ts';

/**
 * Encodes a message into a new array.
 *
 * @param writer a writer to reuse, which saves allocations.
 * @throws RangeError if the ensemble's name is longer than `ENSEMBLE_ID_BYTES_MAX`.
 */
export function encodeMessage(message: Message, writer = new JuteWriter()): Uint8Array {
  writer.clear();
  writeMessage(writer, message);
  return writer.finish();
}
