/**
 * Size limits for requests and txns. Every server must be able to send, log and apply each
 * proposal, so all limits are checked before proposing.
 *
 * - The wire: a message has at most `FRAME_BODY_BYTES_MAX`, in our frames and in ZooKeeper's
 *   packets. Runs are split, so only a single txn can reach that limit.
 * - The log and snapshots: a record holds any single txn, and a snapshot is written in pieces.
 * - A client frame: `FRAME_BYTES_MAX` (`jute.maxbuffer`), which is far lower. But an in-process
 *   client may send more, and a txn can outgrow its request when an `auth` ACL is expanded.
 */
import {
  type Acl,
  encodeClientMessage,
  encodeUtf8,
  idCodec,
  JuteWriter,
  type Request,
  UTF8_BYTES_PER_UNIT_MAX,
} from '@quorate/protocol/internal';
import { FRAME_BODY_BYTES_MAX } from '@quorate/zab/internal';
import type { AuthIds } from './auth-ids.js';
import { requestBytes } from './message-bytes.js';

/** The space reserved in a message for everything except its txn or request. */
const ENVELOPE_BYTES_MAX = 1024;

/** The largest txn that a leader proposes, in bytes. */
export const TXN_BYTES_MAX = FRAME_BODY_BYTES_MAX - ENVELOPE_BYTES_MAX;

/** The limit on a connection's ids, which are sent with each write: about a thousand ids. */
export const AUTH_IDS_BYTES_MAX = 64 * 1024;

/** The largest request that a server sends to its leader, in bytes. */
export const REQUEST_BYTES_MAX = TXN_BYTES_MAX - AUTH_IDS_BYTES_MAX;

/** The limit on the lists and values in one reply. It is below `outboxBytesMax`. */
export const REPLY_BYTES_MAX = 60 * 1024 * 1024;

/** The prefix of a string on the wire. */
export const LENGTH_BYTES = 4;

const PRINTABLE_ASCII = /^[ -~]*$/;

/** The bytes of an ACL's entry besides its strings: the permissions and two lengths. */
const ENTRY_BYTES = 12;

/** An upper bound on the fixed-size fields of one operation in a multi. */
const PART_BYTES = 64;

/** Returns whether a request can be sent to a leader. */
export function canBeForwarded(request: Request): boolean {
  // Encode the request only if the estimate says that it may be too large.
  if (requestBytes(request) * UTF8_BYTES_PER_UNIT_MAX <= REQUEST_BYTES_MAX) return true;
  return encodeClientMessage({ kind: 'request', xid: 0, request }).length <= REQUEST_BYTES_MAX;
}

/** Returns the encoded size of the ids, in bytes. */
export function authIdsBytes(ids: AuthIds): number {
  const writer = new JuteWriter();
  writer.vector(ids, idCodec.write);
  return writer.finish().length;
}

/** Returns an upper bound on the encoded size of an ACL entry. */
export function aclEntryBytesMax({ id: { scheme, id } }: Acl): number {
  return ENTRY_BYTES + textBytesMax(scheme) + textBytesMax(id);
}

/** The variable-size fields of a txn. */
interface Sized {
  readonly type?: number;
  readonly path?: string;
  readonly data?: Uint8Array | null;
  readonly acl?: readonly Acl[];
}

/** Returns an upper bound on the size of one operation's txn, without encoding any string. */
export function txnBytesMax(txn: Sized): number {
  const { path = '', data, acl = [] } = txn;
  let bytes = PART_BYTES + textBytesMax(path) + (data?.length ?? 0);
  for (const entry of acl) bytes += aclEntryBytesMax(entry);
  return bytes;
}

/** Returns whether a reply has room for a list of names or paths. */
export function fitsReply(texts: readonly string[]): boolean {
  // Measure exactly only if the upper bound is over the limit.
  if (pathsBytesMax(texts) <= REPLY_BYTES_MAX) return true;
  let bytes = 0;
  for (const text of texts) bytes += listEntryBytes(text);
  return bytes <= REPLY_BYTES_MAX;
}

/** Returns the encoded size of a name or path in a list. */
export function listEntryBytes(text: string): number {
  return LENGTH_BYTES + (PRINTABLE_ASCII.test(text) ? text : encodeUtf8(text)).length;
}

/** Returns an upper bound on the encoded size of a list of paths. */
export function pathsBytesMax(paths: readonly string[]): number {
  let bytes = PART_BYTES;
  for (const path of paths) bytes += LENGTH_BYTES + textBytesMax(path);
  return bytes;
}

function textBytesMax(text: string): number {
  return text.length * UTF8_BYTES_PER_UNIT_MAX;
}
