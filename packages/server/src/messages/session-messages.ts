/**
 * Session messages between servers and the leader: the payloads of REVALIDATE and of PING replies.
 *
 * ZooKeeper's REVALIDATE checks that a session is alive and moves it to the asking server. Ours
 * also carries a `stamp` that orders competing claims. This is needed because connections survive a
 * leader change, and the new leader does not know which server owns which session.
 */
import { JuteReader, JuteWriter, ProtocolError, unreachable, type Zxid } from '@quorate/protocol/internal';

/**
 * The logical time at which a session moved to its server: the leader's epoch, then the number of
 * moves in that epoch. A new session gets the lowest stamp of its epoch.
 */
export type OwnerStamp = number;

/** The owner stamp of a session that cannot move. */
export const NO_STAMP = 0;

/** A session that a server holds. */
export interface HeldSession extends Touch {
  readonly stamp: OwnerStamp;
}

export type SessionMessage =
  /** server → leader: a client wants to resume its session here. */
  | { readonly type: 'renew'; readonly session: bigint; readonly timeOut: number }
  /** server → leader: the sessions that stayed connected across a leader change. */
  | { readonly type: 'hold'; readonly sessions: readonly HeldSession[] }
  /**
   * leader → server: the reply to `renew`. If the session is alive, that server now owns it. The
   * client may resume once a sync has confirmed the leader and all txns up to `zxid` are applied.
   * No write from an earlier connection can take effect after that.
   */
  | { readonly type: 'renewed'; readonly session: bigint; readonly lives: boolean; readonly zxid: Zxid; readonly stamp: OwnerStamp }
  /** leader → server: another server owns the session since `stamp`. Close any older connection. */
  | { readonly type: 'moved'; readonly session: bigint; readonly stamp: OwnerStamp }
  /** leader → server: the id of a new session is in use. */
  | { readonly type: 'taken'; readonly session: bigint };

const HELD_BYTES = 20;
const TOUCH_BYTES = 12;
const COUNT_BYTES = 4;

const tags = { renew: 1, hold: 2, renewed: 3, moved: 4, taken: 5 } as const;

export function encodeSessionMessage(message: SessionMessage): Uint8Array {
  const writer = new JuteWriter();
  writer.int(tags[message.type]);
  switch (message.type) {
    case 'renew':
      writer.long(message.session);
      writer.int(message.timeOut);
      break;
    case 'hold':
      writer.vector(message.sessions, writeHeld);
      break;
    case 'renewed':
      writer.long(message.session);
      writer.bool(message.lives);
      writer.zxid(message.zxid);
      writer.longNumber(message.stamp);
      break;
    case 'moved':
      writer.long(message.session);
      writer.longNumber(message.stamp);
      break;
    case 'taken':
      writer.long(message.session);
      break;
    default:
      unreachable(message);
  }
  return writer.finish();
}

/** @throws ProtocolError if the payload is malformed. */
export function decodeSessionMessage(payload: Uint8Array): SessionMessage {
  const reader = new JuteReader(payload);
  const message = readMessage(reader);
  reader.finish();
  return message;
}

/** An active session and its negotiated timeout. */
export interface Touch {
  readonly id: bigint;
  readonly timeOut: number;
}

export function encodeTouches(touches: readonly Touch[]): Uint8Array {
  const writer = new JuteWriter(COUNT_BYTES + touches.length * TOUCH_BYTES);
  writer.vector(touches, (to, { id, timeOut }) => {
    to.long(id);
    to.int(timeOut);
  });
  return writer.finish();
}

/** @throws ProtocolError if the payload is malformed. */
export function decodeTouches(payload: Uint8Array): Touch[] {
  const reader = new JuteReader(payload);
  const touches = reader.vector((from) => ({ id: from.long(), timeOut: from.int() }), TOUCH_BYTES);
  reader.finish();
  return touches;
}

function readMessage(reader: JuteReader): SessionMessage {
  const tag = reader.int();
  switch (tag) {
    case tags.renew:
      return { type: 'renew', session: reader.long(), timeOut: reader.int() };
    case tags.hold:
      return { type: 'hold', sessions: reader.vector(readHeld, HELD_BYTES) };
    case tags.renewed:
      return { type: 'renewed', session: reader.long(), lives: reader.bool(), zxid: reader.zxid(), stamp: reader.longNumber() };
    case tags.moved:
      return { type: 'moved', session: reader.long(), stamp: reader.longNumber() };
    case tags.taken:
      return { type: 'taken', session: reader.long() };
    default:
      throw new ProtocolError('BAD_VALUE', 'a message about sessions is of an unknown kind');
  }
}

function writeHeld(writer: JuteWriter, { id, timeOut, stamp }: HeldSession): void {
  writer.long(id);
  writer.int(timeOut);
  writer.longNumber(stamp);
}

function readHeld(reader: JuteReader): HeldSession {
  return { id: reader.long(), timeOut: reader.int(), stamp: reader.longNumber() };
}
