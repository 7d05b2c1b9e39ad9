/**
 * Checks ReplicaDigest: at a given zxid all servers have the same state, byte for byte, whether
 * they applied txns or restored a snapshot.
 */
import { concatBytes, formatZxid, type Zxid } from '@quorate/protocol/internal';
import { Database } from '@quorate/server/internal';
import type { Sid, Snapshot } from '@quorate/zab';
import { sameBytes } from './reference-history.js';
import type { Verdict } from './verdict.js';

interface Seen {
  readonly sid: Sid;
  readonly bytes: Uint8Array;
}

/** Reads a server's stored snapshot, checks its digest, and returns it as a learner gets it. */
export function portableServerState({ zxid, pieces }: Snapshot): Snapshot {
  return { zxid, pieces: [...Database.deserialize(concatBytes(pieces), zxid).snapshot()] };
}

export class ReplicaDigestChecker {
  readonly #verdict: Verdict;
  readonly #seen = new Map<Zxid, Seen>();

  constructor(verdict: Verdict) {
    this.#verdict = verdict;
  }

  /** Compares a server's state with the first state that was seen at the same zxid. */
  onState(sid: Sid, { zxid, pieces }: Snapshot): void {
    const bytes = concatBytes(pieces);
    const first = this.#seen.get(zxid);
    if (first === undefined) this.#seen.set(zxid, { sid, bytes });
    else if (!sameBytes(first.bytes, bytes))
      this.#verdict.fail('ReplicaDigest', `servers ${first.sid} and ${sid} have different data after transaction ${formatZxid(zxid)}`);
  }
}
