/**
 * A learner's failure detector. It decides when to leave a leader that is silent.
 *
 * The leader's silence is counted in half ticks, because a leader sends two heartbeats in a tick,
 * as ZooKeeper's does. That is the 2 in each conversion below; if one of them changes alone,
 * syncLimit and initLimit no longer mean ticks. After about half of syncLimit, a follower *doubts*:
 * it tells the other voters of the silence. It leaves the leader once a quorum doubts, or alone
 * after syncLimit. ../timing.ts derives these times.
 */
import * as apache from '../apache-policy.js';
import { isFailedSuspect } from '../election/penalties.js';
import { isCallingVote } from '../election/vote.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import type { Notification } from '../messages.js';
import type { RoleHost } from '../role.js';
import { doubtHalfTicks, doubtLeadMs, leaderWaitMs, silenceStepMs } from '../timing.js';
import type { LeaderWatchState, LearnerView } from './following-state.js';

export class LeaderWatch {
  readonly #peer: RoleHost;
  readonly #learner: LearnerView;
  readonly #leader: Sid;
  readonly #state: LeaderWatchState;

  constructor(peer: RoleHost, learner: LearnerView, state: LeaderWatchState) {
    this.#peer = peer;
    this.#learner = learner;
    this.#leader = learner.vote.leader;
    this.#state = state;
  }

  begin(): void {
    this.#awaitLeader();
    if (this.#peer.votes && isFailedSuspect(this.#peer, this.#leader)) this.#doubtFromStart();
  }

  end(): void {
    this.#peer.cancelTimer('init');
    this.#peer.cancelTimer('tick');
  }

  #awaitLeader(): void {
    const { timing, state } = this.#peer;
    this.#peer.setTimer('init', this.#learner.state.inquiry?.waitMs ?? leaderWaitMs(timing, state.failedTries));
  }

  /**
   * Doubts a leader that has failed this server before, until that leader answers (rule 5). If the
   * other voters begin an election meanwhile, this server can join it without waiting for a
   * timeout.
   */
  #doubtFromStart(): void {
    this.#state.doubters = new Set([this.#peer.sid]);
    this.#peer.setTimer('tick', this.#peer.timing.tickTimeMs / 2);
  }

  onFirstAnswer(): void {
    this.#peer.cancelTimer('init');
    this.#peer.setTimer('tick', this.#peer.timing.tickTimeMs / 2);
  }

  onNoAnswer(): void {
    // Tell the other voters of the doubt now. The back-off before this server's next vote will keep
    // it silent for up to a tick.
    if (this.#state.doubters !== undefined) this.#doubt();
    this.#leaveSilentLeader();
  }

  noteHeard(): void {
    this.#state.silentHalfTicks = 0;
    this.#state.doubters = undefined;
  }

  noteHeartbeat(): void {
    this.#state.hasSeenHeartbeat = true;
    this.#state.missesHeartbeat = false;
  }

  onHalfTick(): void {
    const { timing, votes, sid } = this.#peer;
    if (this.#learner.state.stage === 'DISCOVERY') {
      this.#doubt();
      return this.#peer.setTimer('tick', timing.tickTimeMs / 2);
    }
    const silence = ++this.#state.silentHalfTicks;
    if (this.#state.hasSeenHeartbeat && apache.mayDoubtLeader(this.#learner.state)) {
      const untilDoubt = doubtHalfTicks(timing) - silence;
      const mayHurry = doubtLeadMs(timing) > 0;
      if (votes && untilDoubt <= 0) this.#doubt();
      // The followers' timers are out of step. Half a tick before its own doubt, a follower already
      // counts the doubts of the others, so the quorum need not wait for the latest timer.
      else if (votes && untilDoubt === 1 && mayHurry) this.#state.doubters = new Set([sid]);
      // Nobody tells an observer of the next leader, so it has to ask.
      else if (untilDoubt <= 0 && mayHurry && this.#learner.state.serving) return this.#leaveSilentLeader();
    }
    // Rule 22: after so long a silence, this server leaves even if no other voter doubts.
    if (silence > this.#silentTicksMax * 2) return this.#leaveSilentLeader();
    this.#peer.setTimer('tick', silenceStepMs(timing, silence));
    this.#answerLateHeartbeat();
  }

  /**
   * The number of ticks for which the leader may be silent. Apache's leaders send no heartbeats
   * until this server serves. While they send the history, they get initLimit per message. There is
   * no limit while this server writes the history to disk.
   */
  get #silentTicksMax(): number {
    const { syncLimit, initLimit } = this.#peer.timing;
    const { serving, hasSyncPlan, stage } = this.#learner.state;
    if (serving || this.#state.hasSeenHeartbeat || !hasSyncPlan) return syncLimit;
    return stage === 'HISTORY' || stage === 'EPOCH' ? Number.POSITIVE_INFINITY : initLimit;
  }

  /**
   * Sends a heartbeat reply unasked if data has arrived in the last half tick, but no heartbeat
   * (rule 33). The heartbeat is then queued behind that data. Without a reply, the leader would
   * drop this server and expire its sessions. The reply names round 0, which precedes every real
   * round, so it cannot confirm a sync.
   */
  #answerLateHeartbeat(): void {
    const { hasSeenHeartbeat, missesHeartbeat, silentHalfTicks } = this.#state;
    if (missesHeartbeat && silentHalfTicks === 1) this.#peer.effects.push({ type: 'heartbeat', round: 0 });
    this.#state.missesHeartbeat = hasSeenHeartbeat;
  }

  /**
   * Tells the other voters that the leader is silent, and keeps following it. A follower sends no
   * other FOLLOWING notification unasked (docs/decisions/elections.md#timeouts).
   */
  #doubt(): void {
    const { sid, config } = this.#peer;
    const { name, vote } = this.#learner;
    this.#state.doubters ??= new Set([sid]);
    for (const voter of config.voters) if (voter !== sid && voter !== this.#leader) this.#peer.notify(voter, name, vote);
  }

  /** Counts the doubts of other voters, and tells a LOOKING server whom this one follows. */
  onNotification(from: Sid, notification: Notification): void {
    const { doubters } = this.#state;
    const { stage } = this.#learner.state;
    // During discovery, a follower's notification may be a late answer to this server's vote.
    const isDoubt = stage !== 'DISCOVERY' || notification.state === 'LOOKING';
    if (doubters !== undefined && from !== this.#leader && isDoubt) {
      doubters.add(from);
      // The leader can commit nothing without these servers, and they can elect another. This
      // server leaves without an answer, which would send the asker back to that leader (rule 44).
      if (hasQuorum(this.#peer.config, (sid) => doubters.has(sid))) {
        this.#leaveSilentLeader();
        // Without this vote, the election would wait for its repetition.
        if (notification.state === 'LOOKING') this.#peer.role.onNotification(from, notification);
        return;
      }
    }
    if (notification.state === 'LOOKING') this.#peer.notify(from, this.#learner.name, this.#learner.vote);
    // A leader sends this kind of vote to a member from which it has no channel. So this server's
    // channel may be open only at this end, and the vote is no reason to wait longer.
    if (isCallingVote(notification.vote)) return;
    if (this.#learner.state.inquiry !== undefined) return;
    // The leader is still saving its promise, and can send nothing on the channel before that.
    if (stage === 'DISCOVERY' && from === this.#leader && notification.state === 'LEADING' && notification.isApache !== true)
      this.#awaitLeader();
  }

  #leaveSilentLeader(): void {
    this.#peer.state.hasBadLink = false;
    this.#peer.suspect(this.#leader);
    this.#peer.becomeLooking();
  }
}
