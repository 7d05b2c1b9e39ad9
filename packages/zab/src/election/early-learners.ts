/**
 * The learners that connect before this server knows that it was elected.
 *
 * The leader takes their channels over unchecked. It relies on two invariants: a learner that has
 * introduced itself belongs to this ensemble, and has done so on only one channel.
 */
import { mayBeNamed } from '../apache-policy.js';
import { foreignReason, isForeign } from '../founding/ensemble-id.js';
import type { ChannelId } from '../io.js';
import type { Sid } from '../membership/config.js';
import type { Message } from '../messages.js';
import type { EarlyLearner, RoleHost } from '../role.js';
import { hasElectionQuorum, isCandidate } from './candidates.js';

export class EarlyLearners {
  readonly #peer: RoleHost;
  readonly #learners: Map<ChannelId, EarlyLearner>;

  constructor(peer: RoleHost, learners: Map<ChannelId, EarlyLearner>) {
    this.#peer = peer;
    this.#learners = learners;
  }

  /** True if a quorum has elected this server, in any round, and waits for LEADERINFO. */
  get areQuorum(): boolean {
    const { sid } = this.#peer;
    if (this.#learners.size === 0) return false;
    const followers = new Set([sid]);
    for (const { from, info } of this.#learners.values()) if (info?.type === 'FOLLOWERINFO') followers.add(from);
    return hasElectionQuorum(this.#peer, sid, followers);
  }

  add(from: Sid, channel: ChannelId): void {
    this.#learners.set(channel, { from, info: undefined });
  }

  /** Accepts a learner's first message and returns true, or closes the channel. */
  admit(channel: ChannelId, message: Message): boolean {
    const { sid, state } = this.#peer;
    const learner = this.#learners.get(channel);
    if (learner === undefined || learner.info !== undefined || (message.type !== 'FOLLOWERINFO' && message.type !== 'OBSERVERINFO'))
      return this.#dismiss(channel, `${message.type} is for a leader, but this server is still looking for one`);
    if (isForeign(state.ensembleId, message.ensembleId)) return this.#dismiss(channel, foreignReason(message, state.ensembleId));
    if (mayBeNamed(this.#peer) && !isCandidate(this.#peer, sid)) return this.#dismiss(channel);
    for (const [older, { from, info }] of this.#learners) if (from === learner.from && info !== undefined) this.#dismiss(older);
    learner.info = message;
    return true;
  }

  /** Forgets a closed channel. Returns true if it was that of a waiting follower. */
  remove(channel: ChannelId): boolean {
    const hasFollowed = this.#learners.get(channel)?.info?.type === 'FOLLOWERINFO';
    this.#learners.delete(channel);
    return hasFollowed;
  }

  /** Gives up the open channels, for the leader's role. */
  take(): Map<ChannelId, EarlyLearner> {
    const learners = new Map(this.#learners);
    this.#learners.clear();
    return learners;
  }

  end(): void {
    for (const channel of this.#learners.keys()) this.#peer.effects.push({ type: 'closeToLearner', channel });
  }

  #dismiss(channel: ChannelId, reason?: string): false {
    this.#learners.delete(channel);
    this.#peer.effects.push({ type: 'closeToLearner', channel, reason });
    return false;
  }
}
