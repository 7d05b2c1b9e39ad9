/**
 * The last txn that a server knows to be committed. A leader that lacks it has lost acknowledged
 * writes, which takes a quorum on old copies of its stores
 * (docs/decisions/histories.md#lost-writes).
 *
 * A log does not say which of its txns are committed. So a server with a directory keeps a note of
 * one. The note needs no flush, because every earlier note is true as well.
 *
 * After a restart, a server also knows its snapshot, and all txns before the last epoch of its log.
 * A zxid with the counter 0 is no commit, and neither is the initial history of a founder.
 */
import { counterOf, crc32, epochOf, makeZxid, type Zxid } from '@quorate/protocol/internal';
import type { Log } from './log.js';
import type { PeerState } from './peer-state.js';
import type { KnownCommit, StoredImage } from './storage.js';

/** Returns the commit that a store's note proves for its log, if any. */
export function commitAtStart(log: Log, { notedCommit: noted, damage }: StoredImage): KnownCommit | undefined {
  if (noted === undefined) return undefined;
  if (damage !== undefined && noted.zxid > log.lastZxid) return { zxid: log.lastZxid, checksum: undefined };
  // A note may have outlived its history.
  const checksum = checksumAt(log, noted.zxid);
  const differs = checksum !== undefined && noted.checksum !== undefined && checksum !== noted.checksum;
  return log.contains(noted.zxid) && !differs ? noted : undefined;
}

/** Returns the last zxid known to be committed; 0 if there is none. */
export function lastKnownZxid({ log, lastCommitted, commitAtStart: atStart }: PeerState): Zxid {
  // A leader proposes only once the txns of all earlier epochs are committed.
  const beforeLastEpoch = log.before(makeZxid(epochOf(log.lastZxid), 1)) ?? 0;
  const zxid = Math.max(lastCommitted, beforeLastEpoch, atStart?.zxid ?? 0) as Zxid;
  // An Apache snapshot may end at counter 0, which is no txn.
  return counterOf(zxid) > 0 ? zxid : (0 as Zxid);
}

/** Returns the checksum of a txn of this server's history; undefined if it is not at hand. */
export function checksumOf({ log, commitAtStart: atStart }: PeerState, zxid: Zxid): number | undefined {
  return checksumAt(log, zxid) ?? (zxid === atStart?.zxid ? atStart.checksum : undefined);
}

function checksumAt(log: Log, zxid: Zxid): number | undefined {
  const payload = log.payloadAt(zxid);
  return payload === undefined ? undefined : crc32(payload);
}
