/**
 * LEADING: the leader's side of discovery, synchronization and broadcast (classes `Leader`,
 * `LearnerHandler`). This file routes each input to the part that handles it:
 *
 * - `establishment.ts` and `history-sender.ts` begin an epoch.
 * - `broadcast.ts` and `read-barrier.ts` serve writes and syncs.
 * - `succession.ts` ends an epoch without an election.
 * - `supervision.ts` decides what to do about slow disks.
 *
 * A leader whose quorum is gone steps down in the same turn, not at its next tick. Its followers
 * are electing already, and with its vote their first round ends without a wait.
 *
 * An epoch passes through DISCOVERY, PROMISING, EPOCH and SYNCHRONIZATION to BROADCAST. It may end
 * by DRAINING, after which the same object begins its next epoch, or transfers the leadership in
 * HANDOVER. `term.ts` describes each stage. The leader is *established* from its first BROADCAST
 * on.
 *
 * The timer `init` is the deadline of the stages outside BROADCAST. The timer `tick` sends the
 * heartbeats, two in a tick as in ZooKeeper's `Leader.lead`. So a learner's silence is counted in
 * half ticks, and compared with twice its limit. Learners count on that rate:
 * with rarer heartbeats they would doubt a healthy leader after fewer late messages.
 * More frequent heartbeats would shorten syncLimit, unless the comparison changed with them.
 *
 * Invariants, which `invariants.ts` asserts after each step of a test ensemble and of the model
 * checker:
 *
 * - After DISCOVERY, the leader's epoch is its acceptedEpoch: it has promised no later one.
 * - It proposes nothing in an epoch before a quorum has its history and its own currentEpoch is
 *   durable. So every txn of the epoch follows all that earlier epochs may have committed.
 * - It serves exactly while it is in BROADCAST and has not told the application to pause.
 * - It transfers the leadership only after all of its proposals are committed.
 * - A server follows on at most one channel, an observer counts in no quorum, and only ACKs of the
 *   current epoch count. Otherwise a minority could pass for a quorum.
 * - A learner serves only under an established leader.
 * - No learner is credited with a heartbeat round that has not begun, and a sync waits for delivery
 *   only after its txns are committed. Otherwise a read after a sync could be stale.
 * - Heartbeats are switched off (`rests`) only while the leader has no learner.
 */

import { counterOf, epochOf, formatZxid, membersOf, unreachable, type Zxid } from '@quorate/protocol/internal';
import * as apache from '../apache-policy.js';
import type { DiskCheckContext } from '../disk/disk-watch.js';
import { ageSetbacks, standBack } from '../election/penalties.js';
import { callingVote, establishedVote } from '../election/vote.js';
import { foreignReason, isForeign } from '../founding/ensemble-id.js';
import type { ChannelId, Input, TimerName } from '../io.js';
import type { Run } from '../log.js';
import type { Sid } from '../membership/config.js';
import type { Message, Notification, Vote } from '../messages.js';
import { clonePlain } from '../plain.js';
import type { EarlyLearner, Role, RoleHost } from '../role.js';
import { followersWaitMs } from '../timing.js';
import { Broadcast } from './broadcast.js';
import { Establishment } from './establishment.js';
import { HistorySender } from './history-sender.js';
import { assertInvariants } from './invariants.js';
import { isForwarded, isJoining, isSynchronized, type Learner, type LearnerProgress, mayPromise } from './learners.js';
import { ReadBarrier } from './read-barrier.js';
import { Succession } from './succession.js';
import { Supervision } from './supervision.js';
import { type LeaderStage, newTermState, Term, type TermState } from './term.js';

export class Leading implements Role {
  readonly name = 'LEADING';
  readonly state: TermState;
  readonly #peer: RoleHost;
  readonly #term: Term;
  readonly #history: HistorySender;
  readonly #establishment: Establishment;
  readonly #broadcast: Broadcast;
  readonly #barrier: ReadBarrier;
  readonly #succession: Succession;
  readonly #supervision: Supervision;

  private constructor(peer: RoleHost, state: TermState) {
    this.state = state;
    this.#peer = peer;
    this.#term = new Term(peer, state);
    this.#history = new HistorySender(this.#term);
    this.#establishment = new Establishment(this.#term, this.#history, () => this.#onEstablished());
    this.#broadcast = new Broadcast(this.#term);
    this.#barrier = new ReadBarrier(this.#term);
    this.#succession = new Succession(this.#term, this.#establishment);
    this.#supervision = new Supervision(this.#term);
  }

  static begin(peer: RoleHost, elected: Vote, early: ReadonlyMap<ChannelId, EarlyLearner>): Leading {
    const role = new Leading(peer, newTermState(elected));
    for (const [channel, { from, info }] of early) {
      const learner = role.#term.learners.add(from, channel);
      if (info !== undefined) role.#establishment.noteInfo(learner, info);
    }
    return role;
  }

  clone(peer: RoleHost): Leading {
    return new Leading(peer, clonePlain(this.state));
  }

  /**
   * The vote with which this leader answers a LOOKING server. While the leader saves a new epoch,
   * the vote still names the previous one, as its followers' votes do. A server joins only if these
   * votes agree, and would otherwise have to wait for the leader's disk.
   */
  get vote(): Vote {
    const { elected, stage, epoch, historyEpoch } = this.state;
    return establishedVote(elected, stage === 'PROMISING' ? historyEpoch : epoch);
  }

  get diskCheckContext(): DiskCheckContext {
    return this.#supervision.diskCheckContext;
  }

  invariants(): void {
    assertInvariants(this.#term);
  }

  enter(): void {
    const { sid, state, timing } = this.#peer;
    this.#peer.setStatus({ state: 'LEADING', leader: sid, epoch: state.currentEpoch, serving: false });
    this.#peer.setTimer('init', followersWaitMs(timing, state.failedTries));
    this.#advance();
  }

  leave(): void {
    this.#peer.cancelTimer('init');
    this.#peer.cancelTimer('tick');
    for (const { channel } of this.#term.learners.all) this.#peer.effects.push({ type: 'closeToLearner', channel });
  }

  // Learners come and go

  onLearnerOpened(from: Sid, channel: ChannelId): void {
    this.#term.learners.add(from, channel);
    if (this.state.rests) this.#scheduleHalfTick();
  }

  onLearnerClosed(channel: ChannelId): void {
    const learner = this.#term.learners.at(channel);
    if (learner === undefined) return;
    this.#term.learners.remove(channel);
    if (!this.#succession.follow(learner)) this.#checkQuorum();
  }

  /**
   * Closes a server's previous channel. A server follows on at most one channel: the last on which
   * it sent FOLLOWERINFO or OBSERVERINFO. A channel that was merely opened may belong to an
   * abandoned MEND request.
   */
  #dismissOlder({ sid }: Learner): void {
    const older = this.#term.learners.of(sid);
    if (older !== undefined) this.#term.dismiss(older);
  }

  /** Closes the channel of a learner that has broken the protocol. */
  #reject(learner: Learner, reason: string): void {
    this.#term.dismiss(learner, reason);
    this.#checkQuorum();
  }

  #rejectOutOfOrder(learner: Learner, type: Message['type']): void {
    this.#reject(learner, `${type} is out of order: the learner is in stage ${learner.stage}`);
  }

  /** Steps down because a learner is ahead of this leader. */
  #stepDownFor(learner: Learner, reason: string): void {
    this.#term.dismiss(learner, `${reason}, so this leader steps down`);
    this.#peer.becomeLooking();
  }

  /**
   * Steps down at once if the quorum is lost (rule 22). If this leader waited, it could serve data
   * that a new leader has overwritten. Until it is established, every voter that has introduced
   * itself counts, unless its history is newer than this leader's.
   */
  #checkQuorum(): void {
    const { established, stage } = this.state;
    if (stage === 'DISCOVERY') return;
    const isCounted = (learner: Learner): boolean => (established ? learner.serves : learner.stage !== 'OPENED' && !learner.isAhead);
    if (!this.#term.learners.quorumOf(isCounted)) return this.#giveUp();
    // A voter's promise counts only the first time, so a voter that has reconnected cannot help to
    // establish this epoch. If too few others are left, an election must begin a later epoch.
    if (stage === 'EPOCH' && !established && !this.#term.learners.quorumOf(mayPromise)) return this.#peer.becomeLooking();
  }

  /**
   * Steps down for lack of a quorum. If this leader was never established, its own links may be
   * faulty, so it lets other candidates go first in the next election (rule 56).
   */
  #giveUp(): void {
    if (!this.state.established) standBack(this.#peer);
    this.#peer.becomeLooking();
  }

  onLearnerMessage(channel: ChannelId, message: Message): void {
    const learner = this.#term.learners.at(channel);
    if (learner === undefined) return;
    learner.silentHalfTicks = 0;
    if (!isSynchronized(learner)) this.#noteProgress();
    switch (message.type) {
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO':
        if (learner.stage !== 'OPENED') return this.#rejectOutOfOrder(learner, message.type);
        if (isForeign(this.#peer.state.ensembleId, message.ensembleId))
          return this.#reject(learner, foreignReason(message, this.#peer.state.ensembleId));
        this.#dismissOlder(learner);
        this.#establishment.noteInfo(learner, message);
        this.#advance();
        // Without a heartbeat, the learner would wait initLimit for a leader that falls silent.
        if (isJoining(learner)) this.#barrier.repeatRound(learner);
        return;
      case 'ACKEPOCH':
        this.#onAckEpoch(learner, message.currentEpoch, message.lastZxid);
        return;
      case 'ACK':
        this.#onAck(learner, message.zxid);
        return;
      case 'PING':
        this.#onPing(learner, message.round, message.payload);
        return;
      case 'REQUEST':
        if (learner.serves) this.#peer.effects.push({ type: 'request', from: learner.sid, payload: message.payload });
        return;
      case 'REVALIDATE':
        if (learner.serves) this.#peer.effects.push({ type: 'revalidate', from: learner.sid, payload: message.payload });
        return;
      case 'SYNC':
        if (learner.serves) this.#barrier.begin(channel, message.tag);
        return;
      case 'LEADERINFO':
      case 'DIFF':
      case 'TRUNC':
      case 'SNAP':
      case 'PIECE':
      case 'PROPOSAL':
      case 'COMMIT':
      case 'INFORM':
      case 'NEWLEADER':
      case 'UPTODATE':
      case 'HANDOVER':
      case 'MEND':
      case 'FOUND':
        this.#reject(learner, `${message.type} is not a message that a learner sends`);
        return;
      default:
        unreachable(message);
    }
  }

  // Discovery and synchronization

  #onAckEpoch(learner: Learner, currentEpoch: number, lastZxid: Zxid): void {
    if (learner.stage !== 'INVITED') return this.#rejectOutOfOrder(learner, 'ACKEPOCH');
    if (!this.#establishment.notePromise(learner, currentEpoch, lastZxid))
      return this.#stepDownFor(learner, `ACKEPOCH reports a newer history (epoch ${currentEpoch}, zxid ${formatZxid(lastZxid)})`);
    this.#advance();
  }

  /** Advances the establishment of the epoch as far as possible. */
  #advance(): void {
    // A voter that has promised a later epoch cannot follow this one. If this leader is not yet
    // established, it steps down. The next election yields an epoch above that promise.
    const { epoch, established, stage } = this.state;
    const ahead = this.#term.learners.all.find((learner) => this.#establishment.mustWait(learner));
    if (epoch > 0 && !established && ahead !== undefined)
      return this.#stepDownFor(ahead, `FOLLOWERINFO reports epoch ${ahead.acceptedEpoch}, which is above ${epoch}`);
    this.#establishment.advance();
    this.#succession.pauseIfReconfigured();
    if (stage === 'DISCOVERY') this.#noteProgress();
    if (stage === 'DISCOVERY' && this.state.stage === 'PROMISING') this.#scheduleHalfTick();
    if (established && this.state.stage !== stage && this.state.stage !== 'BROADCAST') this.#succession.awaitStage();
    // Send the first heartbeat right after the first LEADERINFO. A learner that has seen a
    // heartbeat detects a silent leader sooner.
    if (!invites(stage) && invites(this.state.stage) && !established) this.#peer.setTimer('tick', 0);
  }

  /** Restarts the initLimit timer. Synchronization goes on while it makes progress (rule 33). */
  #noteProgress(): void {
    const { timing } = this.#peer;
    if (!this.state.established && this.state.stage !== 'DISCOVERY') this.#peer.setTimer('init', timing.initLimit * timing.tickTimeMs);
  }

  #onEstablished(): void {
    const { sid, state } = this.#peer;
    this.#peer.cancelTimer('init');
    this.state.established = true;
    this.state.pausing = false;
    // Rule 20: a leader serves only after it has applied the txns of all earlier leaders.
    this.#broadcast.commit(state.log.lastZxid);
    this.#deliver();
    this.#peer.setStatus({ state: 'LEADING', leader: sid, epoch: this.state.epoch, serving: true });
  }

  get isSendingHistory(): boolean {
    return this.#term.learners.all.some(({ stage }) => stage === 'SNAPSHOT' || stage === 'LOG');
  }

  onRoom(channel: ChannelId): void {
    const learner = this.#term.learners.at(channel);
    if (learner !== undefined) this.#history.onRoom(learner);
  }

  onSnapshotRead(piece: Input & { readonly type: 'snapshotRead' }): void {
    const learner = this.#term.learners.at(piece.channel);
    if (learner !== undefined) this.#history.onSnapshotRead(learner, piece);
  }

  onLogRead(channel: ChannelId, runs: readonly Run[] | undefined): void {
    const learner = this.#term.learners.at(channel);
    if (learner !== undefined) this.#history.onLogRead(learner, runs);
  }

  // Broadcast

  propose(payloads: readonly Uint8Array[]): void {
    if (this.state.stage !== 'BROADCAST' || payloads.length === 0) return;
    // The application has ignored the pause and kept proposing. Step down before the counter
    // overflows into the epoch.
    if (!this.#broadcast.hasRoomFor(payloads.length)) return this.#peer.becomeLooking();
    this.#broadcast.propose(payloads);
    this.#barrier.onProposed(payloads);
    // Rule 23: the next epoch begins before the counter runs out.
    if (this.#broadcast.txns >= this.#peer.limits.epochTxnsMax) this.#succession.pause();
  }

  /** The zxid of the next proposal. */
  get nextZxid(): Zxid {
    return this.#broadcast.nextZxid;
  }

  #onAck(learner: Learner, zxid: Zxid): void {
    const { epoch } = this.state;
    const { lastCommitted } = this.#peer.state;
    // The learner sent this before it heard of this leader's next epoch.
    if (learner.serves && epochOf(zxid) < epoch) return;
    if (!isForwarded(learner)) return this.#rejectOutOfOrder(learner, 'ACK');
    if (epochOf(zxid) !== epoch) return this.#reject(learner, `ACK ${formatZxid(zxid)} is not in epoch ${epoch}`);
    if (zxid <= learner.acked) return this.#reject(learner, `ACK ${formatZxid(zxid)} is not above the last, ${formatZxid(learner.acked)}`);
    if (learner.stage === 'SYNCHRONIZING') {
      this.#onNewLeaderAck(learner, zxid);
    } else if (this.#broadcast.onAck(learner, zxid)) {
      // Each commit restarts the timeout for draining the backlog (rule 33).
      if (this.state.stage === 'DRAINING' && this.#peer.state.lastCommitted > lastCommitted) this.#succession.awaitStage();
      this.#deliver();
    } else {
      this.#reject(learner, `ACK names ${formatZxid(zxid)}, which was never proposed`);
    }
  }

  #onNewLeaderAck(learner: Learner, zxid: Zxid): void {
    // ACK(NEWLEADER) comes before the ACK of any proposal (rule 11, ZOOKEEPER-4685).
    if (counterOf(zxid) !== 0) return this.#reject(learner, `ACK ${formatZxid(zxid)} came before the ACK of NEWLEADER`);
    learner.stage = 'SYNCHRONIZED';
    learner.acked = zxid;
    if (this.state.stage === 'SYNCHRONIZATION') this.#advance();
    else this.#establishment.admit(learner);
    // A server with a new store gets its vote in the next epoch. Begin that epoch now, and not at
    // the next heartbeat. Skip this if other learners are still being synchronized, because a new
    // epoch dismisses them.
    if (this.#peer.membership.isDynamic && !this.#term.learners.all.some(isJoining)) this.#pauseIfDue();
  }

  onDurable(count: number): void {
    if (this.state.pendingHistoryWrites > 0) this.state.pendingHistoryWrites = Math.max(0, this.state.pendingHistoryWrites - count);
    this.#broadcast.commitAcked();
    if (this.state.established) this.#deliver();
    if (this.state.stage !== 'BROADCAST') this.#advance();
  }

  #deliver(): void {
    this.#peer.deliver();
    this.#barrier.answer();
    if (this.state.rests && this.#peer.membership.isDynamic) this.#scheduleHalfTick();
    if (this.state.reconfigured) this.#succession.pauseIfReconfigured();
    this.#succession.drain();
  }

  // Epoch change and hand-over

  onPaused(): void {
    this.#succession.onPaused();
  }

  handOver(to: Sid | undefined): void {
    this.#succession.handOver(to);
  }

  /** Returns true if server `to` can take over, or any server if `to` is undefined. */
  canHandOver(to: Sid | undefined): boolean {
    return this.#succession.canHandOver(to);
  }

  /** The synchronized voters that count in quorums, including this server. */
  get members(): readonly Sid[] {
    return this.state.established ? this.#term.learners.members : [];
  }

  /** The servers that could vote in a new configuration, including this server. */
  get ready(): readonly Sid[] {
    return this.#term.learners.ready;
  }

  get progress(): LearnerProgress[] {
    return this.#term.learners.progress;
  }

  /** The number of learners that have the history of this epoch, and keep up. */
  get synchronized(): { readonly followers: number; readonly observers: number } {
    const all = this.#term.learners.all.filter((learner) => this.#term.learners.isUpToDate(learner));
    const observers = all.filter((learner) => learner.observes || !this.#term.isVoter(learner)).length;
    return { followers: all.length - observers, observers };
  }

  // Heartbeats and syncs

  onTimer(name: TimerName): void {
    if (name === 'init') this.#onDeadline();
    else if (name === 'tick') this.#onHalfTick();
    else if (name === 'disk') this.#onDiskCheck();
  }

  #onDeadline(): void {
    if (this.#supervision.waitsForDisk) return this.#succession.awaitStage();
    // This server may win each election before its first resend timeout. Its suspicion of the
    // candidate that the others prefer would then never lapse.
    ageSetbacks(this.#peer);
    this.#giveUp();
  }

  #onDiskCheck(): void {
    if (this.#supervision.shouldResign) {
      this.#peer.state.resignations++;
      return this.#peer.becomeLooking();
    }
    if (this.#supervision.isEpochSpoiled) return this.#peer.becomeLooking();
    for (const learner of this.#term.learners.all)
      if (this.#history.abandonsRead(learner) || this.#supervision.isOverdue(learner)) this.#term.dismiss(learner);
    if (this.#supervision.shouldHandOver) this.#succession.handOverToSound();
    this.#succession.drain();
    this.#checkQuorum();
  }

  /**
   * Tells the waiting learners that this leader is alive while it saves its own promise (rule 52).
   * It sends them its vote, because no heartbeat may precede LEADERINFO on a learner's channel.
   */
  #keepLearnersWaiting(): void {
    for (const { sid, stage } of this.#term.learners.all) if (stage === 'INFORMED') this.#peer.notify(sid, 'LEADING', this.vote);
    this.#scheduleHalfTick();
  }

  #onHalfTick(): void {
    const { timing } = this.#peer;
    if (this.state.stage === 'PROMISING' && !this.state.established) return this.#keepLearnersWaiting();
    for (const learner of this.#term.learners.all) {
      learner.silentHalfTicks++;
      // A learner may stall while its application restores a snapshot. An Apache learner is heard
      // only while it reads the history.
      const isBusy = !learner.serves && (learner.restores || !apache.canServeAsLearner(this.#peer, learner.sid));
      const limit = isBusy ? timing.initLimit : timing.syncLimit;
      // Rule 22: a silent learner must not count toward the quorum that keeps this leader serving.
      if (learner.silentHalfTicks > limit * 2) this.#term.dismiss(learner);
    }
    this.#barrier.beginRound();
    this.#scheduleHalfTick();
    this.#callAbsentMembers();
    this.#pauseIfDue();
    this.#checkQuorum();
  }

  /**
   * Sets the timer of the next heartbeat. The only member of a fixed ensemble sets none while it
   * has no learner, so that it does not wake an idle process.
   */
  #scheduleHalfTick(): void {
    const { membership, config, timing } = this.#peer;
    this.state.rests = this.state.established && this.state.learners.size === 0 && !membership.isDynamic && membersOf(config).length === 1;
    if (!this.state.rests) this.#peer.setTimer('tick', timing.tickTimeMs / 2);
  }

  #pauseIfDue(): void {
    if (this.state.stage === 'BROADCAST' && this.#succession.isDue()) this.#succession.pause();
  }

  /**
   * Notifies the members that do not follow this leader (rule 41). Such a member cannot find the
   * ensemble by itself if all the servers that it knows have been replaced.
   */
  #callAbsentMembers(): void {
    const { membership, config, sid } = this.#peer;
    if (!membership.isDynamic) return;
    for (const member of membersOf(config))
      if (member !== sid && this.#term.learners.of(member) === undefined) this.#peer.notify(member, 'LEADING', callingVote(this.vote));
  }

  #onPing(learner: Learner, round: number, payload: Uint8Array): void {
    if (round > this.state.round) return this.#reject(learner, `PING answers round ${round}, but the latest is ${this.state.round}`);
    learner.round = Math.max(learner.round, round);
    // The learner answers the latest heartbeat although its ACKs are overdue. So its link and its
    // process work, and its disk must be slow.
    if (learner.lateChecks > 0 && round === this.state.round) this.#peer.disk.noteSlowPeer(learner.sid);
    if (!learner.serves) return;
    if (payload.length > 0) this.#peer.effects.push({ type: 'heartbeatReceived', from: learner.sid, payload });
    this.#barrier.answer();
  }

  sync(tag: number): void {
    if (this.state.established) this.#barrier.begin(undefined, tag);
  }

  request(payload: Uint8Array): void {
    if (this.state.established) this.#peer.effects.push({ type: 'request', from: this.#peer.sid, payload });
  }

  answerRevalidate(to: Sid, payload: Uint8Array): void {
    const learner = this.#term.learners.of(to);
    if (learner?.serves === true) this.#term.send(learner, { type: 'REVALIDATE', payload });
  }

  onNotification(from: Sid, notification: Notification): void {
    if (notification.state === 'LOOKING') this.#peer.notify(from, 'LEADING', this.vote);
  }

  // The leader follows nobody.

  onLeaderMessage(): void {}
  onLeaderProgress(): void {}
  onLeaderClosed(): void {}
  revalidate(): void {}
  heartbeat(): void {}
}

/** Returns true if the leader has reached the stage in which it sends LEADERINFO. */
function invites(stage: LeaderStage): boolean {
  return stage !== 'DISCOVERY' && stage !== 'PROMISING';
}
