/**
 * Decides when a server trims its log in memory, and when others may need that log.
 *
 * A voter that is away may soon return, and the quorum may then depend on it. The txns that it has
 * missed are kept until they outweigh the state, from which point a snapshot is the cheaper way.
 *
 * With a user's store nothing is trimmed before a snapshot, because its reads may fail or crawl.
 * The simulator overrules that by setting `recentLogBytes`.
 *
 * After each 4 MiB the driver reports `logGrown`, and the core drops older txns that it has
 * delivered. It remembers the last zxid of each dropped epoch, so a deposed leader still gets
 * TRUNC. A leader trims nothing while a learner receives its history.
 */
import { type Limits, recentLogBytesOf } from '../limits.js';
import type { Peer } from '../peer.js';
import type { Storage } from '../storage.js';

export class LogRetention {
  readonly #recentBytes: number;
  /** Asked each time, because a user may replace `readLog` on a running store. */
  readonly #mayTrim: () => boolean;
  readonly #peer: () => Peer;
  readonly #stateBytes: () => number;
  /** The size of the txns delivered since the last decision. */
  #grownBytes = 0;
  /** The absent voters at that decision, and the size of further txns that are kept for them. */
  #absence = { sids: '', allowanceBytes: 0 };

  constructor(limits: Partial<Limits> | undefined, { peer, storage }: { peer: () => Peer; storage: Storage }, stateBytes: () => number) {
    this.#recentBytes = recentLogBytesOf(limits);
    this.#mayTrim = () => limits?.recentLogBytes !== undefined || storage.placeOfOwnLog?.() !== undefined;
    this.#peer = peer;
    this.#stateBytes = stateBytes;
  }

  get isNeeded(): boolean {
    if (this.#peer().isSendingHistory) return true;
    const sids = this.#absentVoters;
    return sids !== '' && (sids !== this.#absence.sids || this.#absence.allowanceBytes > 0);
  }

  /** Counts delivered txns. Returns true if it is time to trim the log. */
  onDelivered(bytes: number): boolean {
    this.#grownBytes += bytes;
    if (this.#grownBytes <= this.#recentBytes) return false;
    const sids = this.#absentVoters;
    if (sids !== this.#absence.sids) this.#absence = { sids, allowanceBytes: this.#stateBytes() };
    this.#absence.allowanceBytes -= this.#grownBytes;
    this.#grownBytes = 0;
    return this.#mayTrim() && !this.isNeeded;
  }

  /** A follower asks too, because it may be the next leader. An Apache leader does not tell it. */
  get #absentVoters(): string {
    const { members, config } = this.#peer();
    return members.length === 0 ? '' : config.voters.filter((sid) => !members.includes(sid)).join();
  }
}
