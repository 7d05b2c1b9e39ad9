/**
 * Decides what a learner does about its own slow disk or bad link
 * (docs/decisions/elections.md#sick-disks). It steps aside only if the other voters can serve
 * without it.
 */
import type { DiskCheckContext } from '../disk/disk-watch.js';
import type { RoleHost } from '../role.js';
import { cutOffHalfTicks } from '../timing.js';
import { isBacklogFull } from './backlog.js';
import type { LearnerView } from './following-state.js';
import { type LinkState, LinkWatch, PROBE_TAG } from './link-watch.js';

/**
 * The least time by which this learner's disk must trail the quorum's commits for that lag to count
 * against it. The unit is the disk check, normally 100 ms. A learner whose lags add up becomes
 * *sick*, and closes its clients' connections (docs/decisions/elections.md#sick-disks).
 *
 * The value is a judgement between 1, which applies to a leader, and the 15 checks after which a
 * write has stalled. With a smaller value, clients would lose their connections for a delay that
 * hurts them less than reconnecting. With a larger one, they would stay on a server that delays
 * each of their writes by that time.
 */
const LAG_CHECKS_MIN = 3;

export class LearnerHealth {
  readonly link: LinkWatch;
  readonly #peer: RoleHost;
  readonly #learner: LearnerView;

  constructor(peer: RoleHost, learner: LearnerView, state: LinkState) {
    this.link = new LinkWatch(peer, state);
    this.#peer = peer;
    this.#learner = learner;
  }

  get diskCheckContext(): DiskCheckContext {
    const { serving, stage } = this.#learner.state;
    // An observer gets only committed txns, so it cannot tell how long the quorum has taken.
    const seesCommits = serving && this.#peer.participates;
    return { seesCommits, mayProbe: stage === 'BROADCAST', isLeftOut: this.#isLeftOut, lagMin: LAG_CHECKS_MIN };
  }

  /**
   * True if the leader no longer lists this server as synchronized, and has a quorum with healthy
   * disks without it. An Apache leader sends no such list, so under it only a non-voter is left
   * out.
   */
  get #isLeftOut(): boolean {
    const { members, leaderIsApache } = this.#learner.state;
    const { sid, votes } = this.#peer;
    return leaderIsApache ? !votes : !members.includes(sid) && this.#othersCanServe;
  }

  /**
   * True if the other voters that the leader has last listed include a quorum with healthy disks.
   */
  get #othersCanServe(): boolean {
    return this.#peer.disk.hasSoundQuorum((sid) => this.#learner.state.members.includes(sid));
  }

  onCheck(): void {
    if (this.link.check()) this.#setBadLink(this.#othersCanServe);
    this.#limitBacklog();
  }

  /** @param silence the half ticks since the leader's last message. */
  onHalfTick(silence: number): void {
    if (!this.#learner.state.serving) return;
    // Rule 54: if this server is cut off, its clients must move before their sessions expire.
    if (silence >= cutOffHalfTicks(this.#peer.timing)) this.#setBadLink(this.#othersCanServe);
    this.link.onHalfTick();
    this.probeLink();
  }

  /**
   * Sends a SYNC to measure the round trip to the leader, if a measurement is due. The link to an
   * Apache leader is not measured, and counts as good.
   */
  probeLink(): void {
    if (this.#learner.state.leaderIsApache) return this.#setBadLink(false);
    if (!this.link.isProbeDue) return;
    this.link.onProbeSent();
    this.#learner.send({ type: 'SYNC', tag: PROBE_TAG });
  }

  /** Returns true if a SYNC is the reply to that probe, and not one for the application. */
  takeProbeReply(tag: number): boolean {
    const trip = this.link.onReply(tag);
    if (trip !== undefined) this.#setBadLink(this.#peer.state.hasBadLink && trip.overdue > 0 && this.#othersCanServe);
    return trip !== undefined;
  }

  /**
   * Records whether the link to the leader is too slow or silent. Behind a bad link, this server
   * serves no clients, but keeps following the leader.
   */
  #setBadLink(isBad: boolean): void {
    const { state, status } = this.#peer;
    if (state.hasBadLink === isBad) return;
    state.hasBadLink = isBad;
    this.#peer.setStatus({ ...status, serving: this.#learner.state.serving });
  }

  /**
   * Bounds the memory of the txns that wait for a degraded disk, by reconnecting to the leader
   * (rule 47). The leader sends no txn before ACKEPOCH, which this server holds back until its disk
   * has caught up.
   */
  #limitBacklog(): void {
    const { hasSyncPlan, leaderIsApache } = this.#learner.state;
    const isSpare = this.#peer.disk.isSick && (leaderIsApache || this.#isLeftOut);
    if (isSpare && hasSyncPlan && isBacklogFull(this.#peer.state)) this.#peer.becomeFollowing(this.#learner.vote);
  }
}
