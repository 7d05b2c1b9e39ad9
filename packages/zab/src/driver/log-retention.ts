/**
 * Decides when a server trims its log in memory, and when others may need that log.
 *
 * A voter that is away may soon return, and the quorum may then depend on it. The txns that it has
 * missed are kept until they outweigh the state, from which point a snapshot is the cheaper way.
 */
import { type Limits, recentLogBytesOf } from '../limits.js';
import type { Peer } from '../peer.js';

export class LogRetention {
  readonly #recentBytes: number;
  readonly #peer: () => Peer;
  readonly #stateBytes: () => number;
  /** The size of the txns delivered since the last decision. */
  #grownBytes = 0;
  /** The size of the further txns that are kept for absent voters; undefined if none was absent. */
  #allowanceBytes: number | undefined;

  constructor(limits: Partial<Limits> | undefined, peer: () => Peer, stateBytes: () => number) {
    this.#recentBytes = recentLogBytesOf(limits);
    this.#peer = peer;
    this.#stateBytes = stateBytes;
  }

  get isNeeded(): boolean {
    return this.#peer().isSendingHistory || ((this.#allowanceBytes ?? Infinity) > 0 && this.#isVoterAbsent);
  }

  /** Counts delivered txns. Returns true if it is time to trim the log. */
  onDelivered(bytes: number): boolean {
    this.#grownBytes += bytes;
    if (this.#grownBytes <= this.#recentBytes) return false;
    this.#allowanceBytes = this.#isVoterAbsent ? (this.#allowanceBytes ?? this.#stateBytes()) - this.#grownBytes : undefined;
    this.#grownBytes = 0;
    return !this.isNeeded;
  }

  /** A follower asks too, because it may be the next leader. An Apache leader does not tell it. */
  get #isVoterAbsent(): boolean {
    const { members, config } = this.#peer();
    return members.length > 0 && members.length < config.voters.length;
  }
}
