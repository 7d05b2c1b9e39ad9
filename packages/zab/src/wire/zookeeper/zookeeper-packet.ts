/**
 * The packets of a learner channel (record `QuorumPacket`). Each has a type, a zxid, data, and the
 * authenticated ids of the requesting client. Packets have no length prefix.
 */
import { isProtocolError, JuteReader, type JuteWriter, ProtocolError, type Zxid } from '@quorate/protocol';
import type { ByteQueue } from '../byte-queue.js';
import { FRAME_BODY_BYTES_MAX } from '../frame.js';
import { LEADER_CODES } from '../message-codec.js';
import { rejectLoginPacket } from './login-packet.js';

/** ZooKeeper's packet types (class `Leader`), plus one for Quorate. */
export const PacketType = {
  ...LEADER_CODES,
  /** Apache's COMMIT and INFORM of a reconfig txn. Their data begins with the next leader's sid. */
  COMMITANDACTIVATE: 9,
  INFORMANDACTIVATE: 19,
  /** A packet between Quorate servers. It holds a `Message` encoded by `../message-codec.ts`. */
  QUORATE: 0x5152,
} as const;

export interface QuorumPacket {
  readonly type: number;
  readonly zxid: Zxid;
  /** The data. A packet without data may have null or an empty array. */
  readonly data: Uint8Array | null;
  /** A list of records `Id`, as bytes; `NO_IDS` for none. */
  readonly authinfo: Uint8Array;
}

/** The encoding of a null list. */
export const NO_IDS = Uint8Array.of(0xff, 0xff, 0xff, 0xff);

/** The maximum size of a packet's data, the same as for a frame. */
export const PACKET_DATA_BYTES_MAX = FRAME_BODY_BYTES_MAX;

/** The maximum size of a list of ids, enough for several hundred. */
export const AUTHINFO_BYTES_MAX = 64 * 1024;

const HEAD_BYTES = 16;

export function writePacket(writer: JuteWriter, { type, zxid, data, authinfo }: QuorumPacket): void {
  if (data !== null && data.length > PACKET_DATA_BYTES_MAX)
    throw new RangeError(`a packet has ${data.length} bytes of data; ${PACKET_DATA_BYTES_MAX} are allowed`);
  writer.int(type);
  writer.zxid(zxid);
  writer.buffer(data);
  writer.raw(authinfo);
}

/**
 * Consumes the next packet. Returns undefined if it is incomplete.
 *
 * @throws ProtocolError if the packet is too long or malformed.
 */
export function takePacket(queue: ByteQueue): QuorumPacket | undefined {
  if (queue.length < HEAD_BYTES) return undefined;
  const head = new JuteReader(queue.peek(HEAD_BYTES));
  const type = head.int();
  rejectLoginPacket(type);
  const zxid = head.zxid();
  const length = head.int();
  if (length < -1) throw new ProtocolError('NEGATIVE_LENGTH', `the data of a packet have the length ${length}`);
  if (length > PACKET_DATA_BYTES_MAX)
    throw new ProtocolError('FRAME_TOO_LONG', `a packet has ${length} bytes of data; ${PACKET_DATA_BYTES_MAX} are allowed`);
  const idsAt = HEAD_BYTES + Math.max(0, length);
  const idsBytes = measureIds(queue, idsAt);
  if (idsBytes === undefined) return undefined;
  const bytes = queue.take(idsAt + idsBytes);
  return { type, zxid, data: length === -1 ? null : bytes.subarray(HEAD_BYTES, idsAt), authinfo: bytes.subarray(idsAt) };
}

/** Returns the size of the list of ids at offset `at`, or undefined if the list is incomplete. */
function measureIds(queue: ByteQueue, at: number): number | undefined {
  const end = Math.min(queue.length, at + AUTHINFO_BYTES_MAX);
  const reader = JuteReader.sharing(queue.peek(end), Math.min(at, end));
  try {
    const count = reader.int();
    for (let strings = 2 * count; strings > 0; strings--) {
      if (reader.buffer() === null) throw new ProtocolError('BAD_VALUE', 'an id of a packet is null');
    }
    return end - at - reader.remaining;
  } catch (error) {
    if (!isProtocolError(error, 'TRUNCATED')) throw error;
    if (end < at + AUTHINFO_BYTES_MAX) return undefined;
    throw new ProtocolError('FRAME_TOO_LONG', `the ids of a packet have more than ${AUTHINFO_BYTES_MAX} bytes`);
  }
}
