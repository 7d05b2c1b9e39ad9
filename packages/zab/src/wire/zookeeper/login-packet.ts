/**
 * The packet in which servers exchange SASL tokens (`QuorumAuthPacket`). It has no length prefix: a
 * magic number of eight bytes, a status, and a buffer.
 */
import { JuteReader, JuteWriter, ProtocolError } from '@quorate/protocol';
import type { ByteQueue } from '../byte-queue.js';

const MAGIC = 0x5f24_3501_3501_edccn;
const MAGIC_HEAD = Number(MAGIC >> 32n);
export const MAGIC_BYTES = 8;
const HEAD_BYTES = 16;

/** The length of the longest token. Active Directory's tickets stay below it. */
export const TOKEN_BYTES_MAX = 65_536;

export const LoginStatus = { ERROR: -1, IN_PROGRESS: 0, SUCCESS: 1 } as const;
export type LoginStatus = (typeof LoginStatus)[keyof typeof LoginStatus];

export interface LoginPacket {
  readonly status: LoginStatus;
  /** The mechanism's token. With ERROR, a Quorate server may give its reason here, as text. */
  readonly token: Uint8Array | null;
}

export function encodeLoginPacket({ status, token }: LoginPacket): Uint8Array {
  const writer = new JuteWriter();
  writer.long(MAGIC);
  writer.int(status);
  writer.buffer(token);
  return writer.finish();
}

/** Returns true if a login packet comes next. At least `MAGIC_BYTES` must be queued. */
export function isLoginNext(queue: ByteQueue): boolean {
  return new JuteReader(queue.peek(MAGIC_BYTES)).long() === MAGIC;
}

/**
 * Consumes the next packet. Returns undefined if it is incomplete.
 *
 * @throws ProtocolError if the packet is too long or malformed.
 */
export function takeLoginPacket(queue: ByteQueue): LoginPacket | undefined {
  if (queue.length >= MAGIC_BYTES && !isLoginNext(queue))
    throw new ProtocolError('BAD_VALUE', 'it does not speak SASL: it needs quorum.auth.enableSasl=true');
  if (queue.length < HEAD_BYTES) return undefined;
  const head = new JuteReader(queue.peek(HEAD_BYTES), MAGIC_BYTES);
  const code = head.int();
  const length = head.int();
  const status = Object.values(LoginStatus).find((known) => known === code);
  if (status === undefined) throw new ProtocolError('BAD_VALUE', `its packet has the unknown status ${code}`);
  if (length < -1 || length > TOKEN_BYTES_MAX)
    throw new ProtocolError('FRAME_TOO_LONG', `its token has ${length} bytes; up to ${TOKEN_BYTES_MAX} are allowed`);
  if (queue.length < HEAD_BYTES + Math.max(0, length)) return undefined;
  queue.skip(HEAD_BYTES);
  return { status, token: length === -1 ? null : queue.take(length) };
}

/**
 * Explains a login packet that has come where a notification or a quorum packet belongs.
 *
 * @param first the first four bytes of what has come.
 * @throws ProtocolError if they begin a login packet.
 */
export function rejectLoginPacket(first: number): void {
  if (first === MAGIC_HEAD)
    throw new ProtocolError(
      'BAD_VALUE',
      'the peer insists on SASL: this server needs quorum.auth.enableSasl=true and quorum.auth.learnerRequireSasl=true (peerSasl)',
    );
}
