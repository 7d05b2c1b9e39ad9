/**
 * FOLLOWING and OBSERVING: the learner's side of discovery, synchronization and broadcast (classes
 * `Learner`, `Follower`, `Observer`). One object lives for one channel to one leader.
 *
 * The leader counts on what a learner has acknowledged, even after a power loss. So each reply
 * waits until the write before it is durable. These are the stages, with what ends each:
 *
 * 1. DISCOVERY: LEADERINFO names the leader's epoch.
 * 2. PROMISING: that epoch is durable as acceptedEpoch. The learner sends ACKEPOCH.
 * 3. SYNCHRONIZATION: the history has arrived by DIFF, TRUNC or SNAP, and then NEWLEADER.
 * 4. HISTORY: the history is durable.
 * 5. EPOCH: currentEpoch is durable. The learner sends ACK(NEWLEADER).
 * 6. ACKED: UPTODATE arrives. The learner begins to serve.
 * 7. BROADCAST: the leader may begin a new epoch on the same channel. The stages then repeat from
 *    PROMISING, while this server keeps serving.
 *
 * A message that does not fit the stage closes the channel, and never fails an assertion.
 *
 * An observer has no vote. It receives committed txns by INFORM and acknowledges only NEWLEADER.
 * Like a follower, it flushes a txn before it applies it. A voter needs the *mark* in its store,
 * which says that the store has forgotten no promise. Without the mark, it observes until its
 * leader begins the next epoch. If the members can change, every server earns a mark in that way,
 * and then acknowledges proposals. The leader alone decides whose ACKs count.
 *
 * The leader's silence is counted in half ticks, because a leader sends two heartbeats in a tick,
 * as ZooKeeper's does. That is the 2 in each conversion below; if one of them changes alone,
 * syncLimit and initLimit no longer mean ticks. After about half of syncLimit, a follower *doubts*:
 * it tells the other voters of the silence. It leaves the leader once a quorum doubts, or alone
 * after syncLimit. ../timing.ts derives these times.
 *
 * Invariants, which packages/zab/test/invariants.ts checks after each step of a test ensemble:
 *
 * - From SYNCHRONIZATION on, the promise is durable. Otherwise a restarted learner could help an
 *   older leader to a quorum.
 * - In EPOCH, no write of the history is pending. Otherwise a crash could leave a new currentEpoch
 *   with an old history, which would win an election and drop committed txns.
 * - From ACKED on, the durable currentEpoch is the leader's, and every acknowledged txn is durable.
 * - An incoming snapshot (`replacement`) exists only in SYNCHRONIZATION. At NEWLEADER, it and the
 *   txns after it replace the stored history in one write.
 * - The server serves clients only after this leader's first UPTODATE.
 */
import { assert, epochOf, formatZxid, makeZxid, unreachable, type Zxid } from '@quorate/protocol/internal';
import * as apache from '../apache-policy.js';
import type { DiskCheckContext } from '../disk/disk-watch.js';
import { isFailedSuspect } from '../election/penalties.js';
import { establishedVote, isCallingVote } from '../election/vote.js';
import { foreignReason, isForeign } from '../founding/ensemble-id.js';
import { grantsVote } from '../founding/founding-plan.js';
import type { ChannelId, TimerName } from '../io.js';
import { lastZxidOf, type Run } from '../log.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import type { Message, Notification, Vote } from '../messages.js';
import { clonePlain } from '../plain.js';
import type { Role, RoleHost } from '../role.js';
import { cutOffHalfTicks, doubtHalfTicks, doubtLeadMs, leaderWaitMs, silenceStepMs } from '../timing.js';
import { isBacklogFull } from './backlog.js';
import { beginFollowing, type FollowingState } from './following-state.js';
import { LinkWatch, PROBE_TAG } from './link-watch.js';
import { beginReplacement } from './replacement.js';

/**
 * The least time by which this learner's disk must trail the quorum's commits for that lag to count
 * against it. The unit is the disk check, normally 100 ms. A learner whose lags add up becomes
 * *sick*, and closes its clients' connections (docs/decisions/sick-disks.md).
 *
 * The value is a judgement between 1, which applies to a leader, and the 15 checks after which a
 * write has stalled. With a smaller value, clients would lose their connections for a delay that
 * hurts them less than reconnecting. With a larger one, they would stay on a server that delays
 * each of their writes by that time.
 */
const LAG_CHECKS_MIN = 3;

export class Following implements Role {
  readonly #peer: RoleHost;
  readonly #link: LinkWatch;
  readonly state: FollowingState;

  private constructor(peer: RoleHost, state: FollowingState) {
    this.#peer = peer;
    this.#link = new LinkWatch(peer, state.link);
    this.state = state;
  }

  static begin(peer: RoleHost, elected: Vote): Following {
    peer.state.channelsOpened++;
    return new Following(peer, beginFollowing(elected, peer.state.channelsOpened, !peer.participates));
  }

  clone(peer: RoleHost): Following {
    return new Following(peer, clonePlain(this.state));
  }

  get name(): 'FOLLOWING' | 'OBSERVING' {
    return this.#peer.votes ? 'FOLLOWING' : 'OBSERVING';
  }

  get vote(): Vote {
    return establishedVote(this.state.elected, this.state.epoch);
  }

  get #leader(): Sid {
    return this.state.elected.leader;
  }

  get diskCheckContext(): DiskCheckContext {
    const { serving, stage } = this.state;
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
    const { members, leaderIsApache } = this.state;
    const { sid, votes } = this.#peer;
    return leaderIsApache ? !votes : !members.includes(sid) && this.#othersCanServe;
  }

  /**
   * True if the other voters that the leader has last listed include a quorum with healthy disks.
   */
  get #othersCanServe(): boolean {
    return this.#peer.disk.hasSoundQuorum((sid) => this.state.members.includes(sid));
  }

  enter(): void {
    const { state, participates } = this.#peer;
    this.#peer.setStatus({ state: this.name, leader: this.#leader, epoch: state.currentEpoch, serving: false });
    this.#peer.effects.push({ type: 'openToLeader', to: this.#leader, channel: this.state.channel });
    const { acceptedEpoch, ensembleId } = state;
    this.#send({ type: participates ? 'FOLLOWERINFO' : 'OBSERVERINFO', acceptedEpoch, ensembleId });
    this.#awaitLeader();
    if (this.#peer.votes && isFailedSuspect(this.#peer, this.#leader)) this.#doubtFromStart();
  }

  /**
   * Doubts a leader that has failed this server before, until that leader answers. If the other
   * voters begin an election meanwhile, this server can join it without waiting for a timeout.
   */
  #doubtFromStart(): void {
    this.state.doubters = new Set([this.#peer.sid]);
    this.#peer.setTimer('tick', this.#peer.timing.tickTimeMs / 2);
  }

  #awaitLeader(): void {
    const { timing, state } = this.#peer;
    this.#peer.setTimer('init', leaderWaitMs(timing, state.failedTries));
  }

  leave(): void {
    if (this.state.serving) apache.noteServed(this.#peer.state, this.state);
    this.#peer.cancelTimer('init');
    this.#peer.cancelTimer('tick');
    this.#peer.effects.push({ type: 'closeToLeader', channel: this.state.channel, reason: this.state.rejection });
  }

  onLeaderMessage(channel: ChannelId, message: Message): void {
    if (channel !== this.state.channel) return;
    this.#noteHeard();
    switch (message.type) {
      case 'LEADERINFO':
        this.#onLeaderInfo(message);
        return;
      case 'DIFF':
      case 'TRUNC':
      case 'SNAP':
        this.#onPlan(message);
        return;
      case 'PIECE':
        this.#onPiece(message.bytes, message.last);
        return;
      case 'PROPOSAL':
        this.#link.onTxns(message.run);
        this.#onProposal(message.run);
        return;
      case 'INFORM':
        this.#link.onTxns(message.run);
        this.#onInform(message.run);
        return;
      case 'NEWLEADER':
        this.#onNewLeader(message.epoch);
        return;
      case 'COMMIT':
        this.#onCommit(message.zxid);
        return;
      case 'UPTODATE':
        this.#onUpToDate();
        return;
      case 'PING':
        this.state.hasSeenHeartbeat = true;
        this.state.missesHeartbeat = false;
        // A heartbeat lists the members only if they have changed.
        if (message.payload.length > 0) this.state.members = [...message.payload];
        this.#peer.effects.push({ type: 'heartbeat', round: message.round });
        return;
      case 'SYNC':
        this.#onSync(message.tag);
        return;
      case 'REVALIDATE':
        this.#peer.effects.push({ type: 'revalidate', from: this.#leader, payload: message.payload });
        return;
      case 'HANDOVER':
        this.#onHandOver(message.leader);
        return;
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO':
      case 'ACKEPOCH':
      case 'ACK':
      case 'REQUEST':
      case 'MEND':
      case 'FOUND':
        this.#reject(`${message.type} is not a message that a leader sends`);
        return;
      default:
        unreachable(message);
    }
  }

  /**
   * Counts a part of a long message as a sign that the leader is alive. A serving learner counts
   * only whole messages, because its clients would read stale data while the bytes trickle in.
   */
  onLeaderProgress(channel: ChannelId): void {
    if (channel === this.state.channel && !this.state.serving) this.#noteHeard();
  }

  #noteHeard(): void {
    this.state.silentHalfTicks = 0;
    this.state.doubters = undefined;
  }

  #onLeaderInfo(message: Message & { readonly type: 'LEADERINFO' }): void {
    const { epoch, ensembleId } = message;
    const { state, participates, timing } = this.#peer;
    const { stage } = this.state;
    if (stage !== 'DISCOVERY' && stage !== 'BROADCAST') return this.#rejectOutOfOrder('LEADERINFO');
    if (isForeign(state.ensembleId, ensembleId)) return this.#reject(foreignReason({ type: 'LEADERINFO', ensembleId }, state.ensembleId));
    // A leader whose epoch is below this server's promise has been superseded. An observer's
    // promise is not binding, so it follows any leader that is not older than its history.
    const epochMin = Math.max(participates ? state.acceptedEpoch : state.currentEpoch, this.state.epoch + 1);
    if (epoch < epochMin) return this.#reject(`LEADERINFO offers epoch ${epoch}, but this server needs at least ${epochMin}`);
    if (ensembleId !== '') state.ensembleId = ensembleId;
    apache.noteLeader(this.state, message);
    if (stage === 'DISCOVERY') {
      this.#peer.cancelTimer('init');
      this.#peer.setTimer('tick', timing.tickTimeMs / 2);
    }
    this.state.epoch = epoch;
    this.state.stage = 'PROMISING';
    this.state.hasSyncPlan = false;
    this.state.isFirstPromise = epoch > state.acceptedEpoch;
    // A repaired store looks intact although it has lost data. Remove the mark first, so that the
    // server cannot vote with it.
    if (state.damaged && state.durable.marked) this.#peer.saveMark(undefined);
    this.#advance();
  }

  #onPlan(message: Message & { readonly type: 'DIFF' | 'TRUNC' | 'SNAP' }): void {
    const { log, lastDelivered } = this.#peer.state;
    if (this.state.stage !== 'SYNCHRONIZATION' || this.state.hasSyncPlan) return this.#rejectOutOfOrder(message.type);
    if (this.#hasAbandonedId) return this.#adoptId();
    this.state.hasSyncPlan = true;
    if (message.type === 'SNAP') {
      if (apache.holdsLostTxns(this.#peer.state)) return this.#reject(apache.lostTxnsReason(this.#peer.state));
      this.state.replacement = beginReplacement(message.zxid);
    } else if (message.type === 'TRUNC') {
      apache.noteHistoryEnd(this.#peer.state, this.#leader, message.zxid);
      // A leader that has the committed history never truncates to an unknown zxid, or below a
      // delivered txn.
      if (!log.contains(message.zxid)) return this.#reject(`TRUNC names ${formatZxid(message.zxid)}, which is not in the log`);
      if (message.zxid < lastDelivered) return this.#reject(`TRUNC would drop the delivered txn ${formatZxid(lastDelivered)}`);
      this.#peer.truncate(message.zxid);
    }
  }

  /** True if the mark has the founding id of an earlier leader that never served. */
  get #hasAbandonedId(): boolean {
    const { mark, ensembleId } = this.#peer.state;
    return grantsVote(mark) && isForeign(mark?.ensembleId ?? '', ensembleId);
  }

  /**
   * Saves the leader's founding id, and reconnects. A crash must not leave this leader's txns under
   * the abandoned id. The id cannot be saved sooner: only a leader that sends its history has the
   * promises of a quorum.
   */
  #adoptId(): void {
    this.#peer.saveMark(this.#peer.ownMark);
    this.#peer.becomeFollowing(this.vote);
  }

  #onPiece(bytes: Uint8Array, last: boolean): void {
    const { replacement } = this.state;
    if (replacement === undefined || replacement.complete) return this.#rejectOutOfOrder('PIECE');
    replacement.pieces.push(bytes);
    replacement.complete = last;
  }

  #onProposal(run: Run): void {
    const { hasSyncPlan, epoch, replacement } = this.state;
    const log = replacement?.log ?? this.#peer.state.log;
    if (!hasSyncPlan || replacement?.complete === false) return this.#rejectOutOfOrder('PROPOSAL');
    if (run.payloads.length === 0) return this.#reject('PROPOSAL has no txns');
    if (epochOf(run.zxid) > epoch) return this.#reject(`PROPOSAL ${formatZxid(run.zxid)} is beyond epoch ${epoch}`);
    if (!log.continues(run.zxid)) return this.#reject(`PROPOSAL ${formatZxid(run.zxid)} does not follow ${formatZxid(log.lastZxid)}`);
    if (replacement === undefined) this.#peer.append(run);
    else log.append(run);
  }

  /** Appends and commits a run. An observer receives txns only once they are committed. */
  #onInform(run: Run): void {
    const { log } = this.#peer.state;
    const { stage } = this.state;
    const hasHistory = stage === 'HISTORY' || stage === 'EPOCH' || stage === 'ACKED' || stage === 'BROADCAST';
    if (this.name !== 'OBSERVING') return this.#reject('INFORM is for observers, but this server votes');
    if (!hasHistory) return this.#rejectOutOfOrder('INFORM');
    if (run.payloads.length === 0) return this.#reject('INFORM has no txns');
    if (epochOf(run.zxid) !== this.state.epoch) return this.#reject(`INFORM ${formatZxid(run.zxid)} is not in epoch ${this.state.epoch}`);
    if (!log.continues(run.zxid)) return this.#reject(`INFORM ${formatZxid(run.zxid)} does not follow ${formatZxid(log.lastZxid)}`);
    this.#peer.append(run);
    this.#peer.commit(lastZxidOf(run));
  }

  #onNewLeader(epoch: number): void {
    const { stage, hasSyncPlan, replacement } = this.state;
    if (stage !== 'SYNCHRONIZATION' || !hasSyncPlan || replacement?.complete === false) return this.#rejectOutOfOrder('NEWLEADER');
    if (epoch !== this.state.epoch) return this.#reject(`NEWLEADER names epoch ${epoch}, but LEADERINFO named ${this.state.epoch}`);
    if (replacement !== undefined) {
      const { zxid, pieces, log, lastCommitted } = replacement;
      apache.noteHistoryEnd(this.#peer.state, this.#leader, log.lastZxid);
      if (apache.holdsLostTxns(this.#peer.state)) return this.#reject(apache.lostTxnsReason(this.#peer.state));
      this.state.replacement = undefined;
      this.#peer.replaceHistory({ zxid, pieces }, log.runs(log.base, log.lastZxid));
      this.#peer.commit(lastCommitted);
    }
    this.state.stage = 'HISTORY';
    this.state.pendingHistoryWrites = this.#peer.state.lane.length;
    this.#advance();
  }

  #onCommit(zxid: Zxid): void {
    const { hasSyncPlan, replacement } = this.state;
    const log = replacement?.log ?? this.#peer.state.log;
    if (!hasSyncPlan) return this.#rejectOutOfOrder('COMMIT');
    // Everything below the log's base is already committed. Any other zxid must be in the log.
    if (zxid >= log.base && !log.contains(zxid)) return this.#reject(`COMMIT names ${formatZxid(zxid)}, which is not in the log`);
    if (replacement !== undefined) {
      if (zxid > replacement.lastCommitted) replacement.lastCommitted = zxid;
      return;
    }
    this.#peer.commit(zxid);
    this.#deliver();
    this.#reportVote();
  }

  /**
   * Queues a SYNC reply, which arrives after every COMMIT sent before it. While a new epoch's
   * history is on its way, the reply waits for UPTODATE.
   */
  #onSync(tag: number): void {
    const trip = this.#link.onReply(tag);
    if (trip !== undefined) return this.#setBadLink(this.#peer.state.hasBadLink && trip.overdue > 0 && this.#othersCanServe);
    this.state.syncs.push({ tag, zxid: this.state.stage === 'BROADCAST' ? this.#peer.state.lastCommitted : undefined });
    this.#answerSyncs();
  }

  #onUpToDate(): void {
    if (this.state.stage !== 'ACKED') return this.#rejectOutOfOrder('UPTODATE');
    const { state } = this.#peer;
    assert(state.durable.currentEpoch === this.state.epoch, 'a server serves in the epoch that it has acknowledged');
    this.state.stage = 'BROADCAST';
    this.state.syncs = this.state.syncs.map(({ tag, zxid }) => ({ tag, zxid: zxid ?? state.lastCommitted }));
    // A quorum of other servers established this epoch after this server joined. Any promise that
    // this server has forgotten is now obsolete, so it may vote again.
    if (this.state.serving || apache.marksAtOnce(this.#peer, this.state)) this.#mark();
    this.state.serving = true;
    this.#deliver();
    this.#reportServing();
    if (state.hasBadLink) this.#probeLink();
  }

  #mark(): void {
    const { state, sid } = this.#peer;
    if (!grantsVote(state.mark) && this.#peer.shouldParticipate(sid)) this.#peer.saveMark({ ensembleId: state.ensembleId });
  }

  /** Reports that a durable mark or a new configuration has given or taken this server's vote. */
  #reportVote(): void {
    if (this.state.stage === 'BROADCAST' && this.#peer.votes !== this.#peer.status.votes) this.#reportServing();
  }

  /** Takes over the leadership, or follows the server that has taken it over. */
  #onHandOver(leader: Sid): void {
    const { sid, membership } = this.#peer;
    if (!apache.trustsHandOver(this.state)) return this.#peer.becomeLooking();
    if (this.state.stage !== 'BROADCAST') return this.#rejectOutOfOrder('HANDOVER');
    if (!membership.mayLead(leader)) return this.#reject(`HANDOVER names server ${leader}, which may not lead`);
    if (leader === sid && !this.#peer.votes) return this.#reject('HANDOVER names this server, which has no vote');
    this.#peer.acceptSuccessor(leader);
  }

  onDurable(count: number): void {
    if (this.state.stage === 'HISTORY') this.state.pendingHistoryWrites = Math.max(0, this.state.pendingHistoryWrites - count);
    this.#advance();
    this.#deliver();
  }

  /** Moves to the next stage if the write that it depends on is durable. */
  #advance(): void {
    const { durable, damaged, acceptedEpoch, lane } = this.#peer.state;
    const current = this.state;
    switch (current.stage) {
      case 'PROMISING':
        // Write nothing to a damaged store, not even a promise, until its mark is durably removed.
        if (damaged && durable.marked) return;
        if (current.isFirstPromise && acceptedEpoch < current.epoch) this.#peer.saveAcceptedEpoch(current.epoch);
        if (durable.acceptedEpoch < current.epoch) return;
        // An adopted founding id is durable before this leader's history arrives.
        if (lane.some(({ type }) => type === 'saveMark')) return;
        // ACKEPOCH makes the leader send its history. A learner with a slow disk first completes
        // its pending writes, so that they do not pile up in memory.
        if (lane.length > 0 && this.#peer.disk.isSlow) return;
        // As in ZooKeeper (`Learner.registerWithLeader`), a currentEpoch of −1 says that this epoch
        // was promised before, perhaps to another leader. The leader must not count that promise.
        current.stage = 'SYNCHRONIZATION';
        this.#send({
          type: 'ACKEPOCH',
          currentEpoch: current.isFirstPromise ? this.#peer.state.currentEpoch : -1,
          lastZxid: this.#takeLastZxid(),
        });
        return;
      case 'HISTORY':
        if (current.pendingHistoryWrites > 0) return;
        // Save currentEpoch after the history is durable and before ACK(NEWLEADER): Zab 1.0 phase
        // 2, ZOOKEEPER-4643, 4646.
        current.stage = 'EPOCH';
        this.#peer.saveCurrentEpoch(current.epoch);
        return;
      case 'EPOCH':
        if (durable.currentEpoch !== current.epoch) return;
        current.stage = 'ACKED';
        current.lastAcked = makeZxid(current.epoch, 0);
        this.#send({ type: 'ACK', zxid: current.lastAcked });
        this.#acknowledge();
        return;
      case 'ACKED':
        this.#acknowledge();
        return;
      case 'BROADCAST':
        this.#acknowledge();
        if (apache.marksAtOnce(this.#peer, current)) this.#mark();
        if (apache.mustRejoinToVote(this.#peer, current)) this.#peer.becomeLooking();
        else this.#reportVote();
        return;
      case 'DISCOVERY':
      case 'SYNCHRONIZATION':
        return;
      default:
        unreachable(current.stage);
    }
  }

  /**
   * Returns the last zxid to report in ACKEPOCH. To force a snapshot, a server reports a zxid that
   * no history contains. It does so only in an epoch in which it has already served. That leader is
   * established, so it does not need this server's history to learn what is committed.
   */
  #takeLastZxid(): Zxid {
    const { state } = this.#peer;
    const renews = state.renewsIn === this.state.epoch;
    state.renewsIn = 0;
    return renews ? makeZxid(this.state.epoch + 1, 0) : state.log.lastZxid;
  }

  /** Reconnects to the same leader to get a full snapshot. */
  renew(): void {
    if (this.state.stage !== 'BROADCAST') return;
    this.#peer.state.renewsIn = this.state.epoch;
    this.#peer.becomeFollowing(this.vote);
  }

  /**
   * Acknowledges the durable proposals. Called only after ACK(NEWLEADER) (ZOOKEEPER-4685, 3911).
   */
  #acknowledge(): void {
    const { lastZxid } = this.#peer.state.durable;
    if (!this.#peer.participates) return;
    if (lastZxid <= this.state.lastAcked) return;
    this.state.lastAcked = lastZxid;
    this.#send({ type: 'ACK', zxid: lastZxid });
  }

  #deliver(): void {
    if (!this.state.serving) return;
    this.#peer.deliver();
    this.#answerSyncs();
  }

  #answerSyncs(): void {
    const { syncs } = this.state;
    while (syncs[0]?.zxid !== undefined && syncs[0].zxid <= this.#peer.state.lastDelivered) {
      this.#peer.effects.push({ type: 'synced', tag: syncs[0].tag });
      syncs.shift();
    }
  }

  #reportServing(): void {
    this.#peer.setStatus({ state: this.name, leader: this.#leader, epoch: this.state.epoch, serving: true });
  }

  heartbeat(round: number, payload: Uint8Array): void {
    // After a hand-over, this may be the reply to the former leader's PING. The new leader would
    // reject it.
    if (!this.state.hasSeenHeartbeat) return;
    this.#send({ type: 'PING', round, payload });
  }

  request(payload: Uint8Array): void {
    if (!this.state.serving) return;
    this.#link.onRequest(payload.length);
    this.#send({ type: 'REQUEST', payload });
  }

  revalidate(payload: Uint8Array): void {
    if (this.state.serving) this.#send({ type: 'REVALIDATE', payload });
  }

  sync(tag: number): void {
    if (this.state.serving) this.#send({ type: 'SYNC', tag });
  }

  onTimer(name: TimerName): void {
    if (name === 'init') this.#onNoAnswer();
    else if (name === 'disk') this.#onCheck();
    else if (name === 'tick') this.#onHalfTick();
  }

  #onNoAnswer(): void {
    // Tell the other voters of the doubt now. The back-off before this server's next vote will keep
    // it silent for up to a tick.
    if (this.state.doubters !== undefined) this.#doubt();
    this.#leaveSilentLeader();
  }

  #onCheck(): void {
    if (this.#link.check()) this.#setBadLink(this.#othersCanServe);
    this.#limitBacklog();
  }

  #onHalfTick(): void {
    const { timing, votes, sid } = this.#peer;
    if (this.state.stage === 'DISCOVERY') {
      this.#doubt();
      return this.#peer.setTimer('tick', timing.tickTimeMs / 2);
    }
    const silence = ++this.state.silentHalfTicks;
    if (this.state.hasSeenHeartbeat && apache.mayDoubtLeader(this.state)) {
      const untilDoubt = doubtHalfTicks(timing) - silence;
      const mayHurry = doubtLeadMs(timing) > 0;
      if (votes && untilDoubt <= 0) this.#doubt();
      // The followers' timers are out of step. Half a tick before its own doubt, a follower already
      // counts the doubts of the others, so the quorum need not wait for the latest timer.
      else if (votes && untilDoubt === 1 && mayHurry) this.state.doubters = new Set([sid]);
      // Nobody tells an observer of the next leader, so it has to ask.
      else if (untilDoubt <= 0 && mayHurry && this.state.serving) return this.#leaveSilentLeader();
    }
    if (silence > this.#silentTicksMax * 2) return this.#leaveSilentLeader();
    this.#peer.setTimer('tick', silenceStepMs(timing, silence));
    this.#answerLateHeartbeat();
    if (!this.state.serving) return;
    if (silence >= cutOffHalfTicks(timing)) this.#setBadLink(this.#othersCanServe);
    this.#link.onHalfTick();
    this.#probeLink();
  }

  /**
   * Sends a heartbeat reply unasked if data has arrived in the last half tick, but no heartbeat.
   * The heartbeat is then queued behind that data. Without a reply, the leader would drop this
   * server and expire its sessions. The reply names round 0, which precedes every real round, so it
   * cannot confirm a sync.
   */
  #answerLateHeartbeat(): void {
    const { hasSeenHeartbeat, missesHeartbeat, silentHalfTicks } = this.state;
    if (missesHeartbeat && silentHalfTicks === 1) this.#peer.effects.push({ type: 'heartbeat', round: 0 });
    this.state.missesHeartbeat = hasSeenHeartbeat;
  }

  /**
   * Sends a SYNC to measure the round trip to the leader, if a measurement is due. The link to an
   * Apache leader is not measured, and counts as good.
   */
  #probeLink(): void {
    if (this.state.leaderIsApache) return this.#setBadLink(false);
    if (!this.#link.isProbeDue) return;
    this.#link.onProbeSent();
    this.#send({ type: 'SYNC', tag: PROBE_TAG });
  }

  /**
   * Records whether the link to the leader is too slow or silent. Behind a bad link, this server
   * serves no clients, but keeps following the leader.
   */
  #setBadLink(isBad: boolean): void {
    const { state, status } = this.#peer;
    if (state.hasBadLink === isBad) return;
    state.hasBadLink = isBad;
    this.#peer.setStatus({ ...status, serving: this.state.serving });
  }

  /**
   * Bounds the memory of the txns that wait for a degraded disk, by reconnecting to the leader. The
   * leader sends no txn before ACKEPOCH, which this server holds back until its disk has caught up.
   */
  #limitBacklog(): void {
    const { hasSyncPlan, leaderIsApache } = this.state;
    const isSpare = this.#peer.disk.isSick && (leaderIsApache || this.#isLeftOut);
    if (isSpare && hasSyncPlan && isBacklogFull(this.#peer.state)) this.#peer.becomeFollowing(this.vote);
  }

  /**
   * Tells the other voters that the leader is silent, and keeps following it. A follower sends no
   * other FOLLOWING notification unasked (docs/decisions/election-timeouts.md).
   */
  #doubt(): void {
    const { sid, config } = this.#peer;
    this.state.doubters ??= new Set([sid]);
    for (const voter of config.voters) if (voter !== sid && voter !== this.#leader) this.#peer.notify(voter, this.name, this.vote);
  }

  /**
   * Starts an election and suspects the silent leader. A server whose link works in only one
   * direction could otherwise win every election.
   */
  #leaveSilentLeader(): void {
    this.#peer.state.hasBadLink = false;
    this.#peer.suspect(this.#leader);
    this.#peer.becomeLooking();
  }

  /**
   * The number of ticks for which the leader may be silent. Apache leaders and Quorate 0.1.0
   * leaders send no heartbeats until this server serves. While they send the history, they get
   * initLimit per message. There is no limit while this server writes the history to disk.
   */
  get #silentTicksMax(): number {
    const { syncLimit, initLimit } = this.#peer.timing;
    const { serving, hasSeenHeartbeat, hasSyncPlan, stage } = this.state;
    if (serving || hasSeenHeartbeat || !hasSyncPlan) return syncLimit;
    return stage === 'HISTORY' || stage === 'EPOCH' ? Number.POSITIVE_INFINITY : initLimit;
  }

  onLeaderClosed(channel: ChannelId): void {
    if (channel === this.state.channel)
      this.#peer.becomeLooking(this.state.serving || this.state.hasSeenHeartbeat ? this.#leader : undefined);
  }

  onNotification(from: Sid, notification: Notification): void {
    const { doubters, stage } = this.state;
    // During discovery, a follower's notification may be a late answer to this server's vote.
    const isDoubt = stage !== 'DISCOVERY' || notification.state === 'LOOKING';
    if (doubters !== undefined && from !== this.#leader && isDoubt) {
      doubters.add(from);
      // The leader can commit nothing without these servers, and they can elect another. This
      // server leaves without an answer, which would send the asker back to that leader.
      if (hasQuorum(this.#peer.config, (sid) => doubters.has(sid))) {
        this.#leaveSilentLeader();
        // Without this vote, the election would wait for its repetition.
        if (notification.state === 'LOOKING') this.#peer.role.onNotification(from, notification);
        return;
      }
    }
    if (notification.state === 'LOOKING') this.#peer.notify(from, this.name, this.vote);
    // A leader sends this kind of vote to a member from which it has no channel. So this server's
    // channel may be open only at this end, and the vote is no reason to wait longer.
    if (isCallingVote(notification.vote)) return;
    // The leader is still saving its promise, and can send nothing on the channel before that.
    if (stage === 'DISCOVERY' && from === this.#leader && notification.state === 'LEADING' && notification.isApache !== true)
      this.#awaitLeader();
  }

  /** Closes the channel at once, so that the sender learns that this server does not lead. */
  onLearnerMessage(channel: ChannelId, { type }: Message): void {
    this.#peer.effects.push({
      type: 'closeToLearner',
      channel,
      reason: `${type} is for a leader, but this server follows ${this.#leader}`,
    });
  }

  /** Leaves a leader that broke the protocol or must not be followed, and starts an election. */
  #reject(reason: string): void {
    this.state.rejection = reason;
    this.#peer.becomeLooking();
  }

  #rejectOutOfOrder(type: Message['type']): void {
    this.#reject(`${type} is out of order: this server is in stage ${this.state.stage}`);
  }

  #send(message: Message): void {
    this.#peer.effects.push({ type: 'sendToLeader', channel: this.state.channel, message });
  }

  // Only the leader has learners and takes proposals.

  onLearnerOpened(): void {}
  onLearnerClosed(): void {}
  propose(): void {}
  answerRevalidate(): void {}
  onRoom(): void {}
  onSnapshotRead(): void {}
  onLogRead(): void {}
  onPaused(): void {}
  handOver(): void {}
}
