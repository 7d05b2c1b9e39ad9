/**
 * The packets of a learner channel (record `QuorumPacket`). Each has a type, a zxid, data, and the
 * authenticated ids of the requesting client. Packets have no length prefix.
 */
import { isProtocolError, JuteReader, type JuteWriter, ProtocolError, type Zxid, zxidFromHalves } from '@quorate/protocol/internal';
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

const ZXID_AT = 4;
const LENGTH_AT = 12;
const HEAD_BYTES = 16;

export function writePacket(writer: JuteWriter, { type, zxid, data, authinfo }: QuorumPacket): void {
  checkFits(data?.length ?? 0);
  writer.int(type);
  writer.zxid(zxid);
  writer.buffer(data);
  writer.raw(authinfo);
}

/** @throws RangeError if the data of a packet are too large. */
export function checkFits(dataBytes: number): void {
  if (dataBytes > PACKET_DATA_BYTES_MAX)
    throw new RangeError(`a packet has ${dataBytes} bytes of data; ${PACKET_DATA_BYTES_MAX} are allowed`);
}

/**
 * Consumes the next packet. Returns undefined if it is incomplete.
 *
 * @throws ProtocolError if the packet is too long or malformed.
 */
export function takePacket(queue: ByteQueue): QuorumPacket | undefined {
  if (queue.length < HEAD_BYTES) return undefined;
  const type = queue.peekInt(0);
  rejectLoginPacket(type);
  const zxid = zxidFromHalves(queue.peekInt(ZXID_AT), queue.peekInt(ZXID_AT + 4));
  const length = queue.peekInt(LENGTH_AT);
  if (length < -1) throw new ProtocolError('NEGATIVE_LENGTH', `the data of a packet have the length ${length}`);
  if (length > PACKET_DATA_BYTES_MAX)
    throw new ProtocolError('FRAME_TOO_LONG', `a packet has ${length} bytes of data; ${PACKET_DATA_BYTES_MAX} are allowed`);
  const idsAt = HEAD_BYTES + Math.max(0, length);
  if (queue.length < idsAt + NO_IDS.length) return undefined;
  const authinfo = queue.peekInt(idsAt) === -1 ? NO_IDS : peekIds(queue, idsAt);
  if (authinfo === undefined) return undefined;
  queue.skip(HEAD_BYTES);
  const data = length === -1 ? null : queue.take(length);
  queue.skip(authinfo.length);
  return { type, zxid, data, authinfo };
}

/** Returns a copy of the list of ids at offset `at`, or undefined if the list is incomplete. */
function peekIds(queue: ByteQueue, at: number): Uint8Array | undefined {
  const end = Math.min(queue.length, at + AUTHINFO_BYTES_MAX);
  const reader = JuteReader.sharing(queue.peek(end), at);
  try {
    const count = reader.int();
    for (let strings = 2 * count; strings > 0; strings--) {
      if (reader.buffer() === null) throw new ProtocolError('BAD_VALUE', 'an id of a packet is null');
    }
    return queue.peek(end - reader.remaining).slice(at);
  } catch (error) {
    if (!isProtocolError(error, 'TRUNCATED')) throw error;
    if (end < at + AUTHINFO_BYTES_MAX) return undefined;
    throw new ProtocolError('FRAME_TOO_LONG', `the ids of a packet have more than ${AUTHINFO_BYTES_MAX} bytes`);
  }
}
