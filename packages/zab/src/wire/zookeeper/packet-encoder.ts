/**
 * Encodes the packets that carry messages between Quorate servers. A packet is a list of pieces,
 * and each large payload is a piece of its own. So it goes to the socket without a copy.
 */
import { JuteWriter, NO_ZXID } from '@quorate/protocol/internal';
import type { Message } from '../../messages.js';
import { type WritePayload, writeMessage } from '../message-codec.js';
import { MessageEncoder } from '../message-encoder.js';
import { checkFits, NO_IDS, PacketType } from './zookeeper-packet.js';

/** The size from which a copy of a payload costs more than a further piece. */
export const PIECE_BYTES_MIN = 8 * 1024;

/** The payloads of one packet, unless one is larger. A `ByteQueue` keeps its buffer for these. */
const PACKET_RUN_BYTES_MAX = 240 * 1024;

export type PacketEncoder = MessageEncoder<readonly Uint8Array[]>;

export function packetEncoder(): PacketEncoder {
  const packets = new PacketWriter();
  return new MessageEncoder((message) => packets.piecesOf(message), PACKET_RUN_BYTES_MAX);
}

class PacketWriter {
  readonly #writer = new JuteWriter();
  /** The large payloads of the present packet, each with its place among the written bytes. */
  readonly #omitted: { readonly at: number; readonly payload: Uint8Array }[] = [];

  /** @throws RangeError if the message is too large. */
  piecesOf(message: Message): Uint8Array[] {
    const writer = this.#writer;
    writer.clear();
    if (this.#omitted.length > 0) this.#omitted.length = 0;
    writer.int(PacketType.QUORATE);
    writer.zxid(NO_ZXID);
    const lengthAt = writer.beginLength();
    const dataAt = writer.length;
    writeMessage(writer, message, this.#writePayload);
    let dataBytes = writer.length - dataAt;
    for (const { payload } of this.#omitted) dataBytes += payload.length;
    checkFits(dataBytes);
    writer.endLength(lengthAt);
    writer.raw(NO_IDS);
    const written = writer.cut();
    if (this.#omitted.length === 0) return [written];
    // The writer has counted only its own bytes.
    new DataView(written.buffer, written.byteOffset).setInt32(lengthAt, dataBytes);
    return this.#withOmitted(written);
  }

  readonly #writePayload: WritePayload = (writer, payload) => {
    writer.int(payload.length);
    if (payload.length < PIECE_BYTES_MIN) writer.raw(payload);
    else this.#omitted.push({ at: writer.length, payload });
  };

  #withOmitted(written: Uint8Array): Uint8Array[] {
    const pieces: Uint8Array[] = [];
    let from = 0;
    for (const { at, payload } of this.#omitted) {
      pieces.push(written.subarray(from, at), payload);
      from = at;
    }
    pieces.push(written.subarray(from));
    return pieces;
  }
}
