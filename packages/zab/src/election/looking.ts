/**
 * LOOKING: fast leader election (class `FastLeaderElection`). One object lives for one election,
 * which ends when this server begins to lead or to follow.
 *
 * A server first votes for itself. It adopts and passes on every better vote: one with a newer
 * history, or with the same history and a greater sid. Votes are counted within a *round*
 * (`electionEpoch`), and a voter joins any later round that it hears of. Because voters pass a vote
 * on to each other, only a new round can take that vote back.
 *
 * A round ends when a quorum votes for the same server, and either every voter that seems alive has
 * voted or no better vote arrives within finalizeWait. If a leader is already established, a server
 * learns of it from the votes of its followers and joins it.
 *
 * Unlike in ZooKeeper, the best vote does not always win (docs/decisions/election-timeouts.md):
 *
 * - A server does not adopt a vote for a *suspect*: a leader that has been silent towards it.
 * - A candidate that has failed to lead *stands back*: it prefers any other with its whole history.
 * - A server with a slow disk *abstains*. Like a non-voter, it sends the *empty vote*, whose
 *   peerEpoch is negative and which loses to every other vote.
 *
 * These exceptions are timed in *resend timeouts*: the firings of the timer `election`, whose
 * delay doubles from a tenth of a tick to one tick. ../timing.ts derives all delays. A quota
 * (../quota.ts) bounds the votes and dials in a tick; a server that may not dial keeps looking.
 *
 * Safety does not depend on who wins, because discovery decides whether the elected server may
 * lead. A mistake in the voting shows as an election that is slow or never ends. But the leader
 * relies on this file's checks of early learners: their ensemble, and one channel for each.
 *
 * Invariants, which packages/zab/test/invariants.ts checks after each step of a test ensemble:
 *
 * - The timer `election` is always pending, so a lost vote is sent again within a tick.
 * - The timer `finalize` is pending exactly while `finalizing` is true.
 * - Among Quorate's servers, `finalizing` is true only while a quorum agrees with this server's
 *   vote.
 * - A voter counts only votes of its current round. Unless it abstains, its own current vote is one
 *   of them.
 * - `decided` has only votes of servers that follow or lead.
 * - Each server has introduced itself on at most one channel in `early`, because the leader's role
 *   takes these channels over unchecked.
 */

import { assert } from '@quorate/protocol';
import * as apache from '../apache-policy.js';
import { STALL_CHECKS } from '../disk/checks.js';
import { foreignReason, isForeign } from '../founding/ensemble-id.js';
import { Founding } from '../founding/founding.js';
import { isBelowFounders } from '../founding/founding-plan.js';
import type { ChannelId, TimerName } from '../io.js';
import type { Sid } from '../membership/config.js';
import { Mending } from '../mending/mending.js';
import { emptyVote, type Message, type Notification, type Vote } from '../messages.js';
import { clonePlain } from '../plain.js';
import { mayDial } from '../quota.js';
import type { EarlyLearner, Role, RoleHost } from '../role.js';
import { ageSetbacks, failsInTurn, standBack } from '../setbacks.js';
import { backOffMs, finalizeWaitMs, foundersWaitMs } from '../timing.js';
import {
  type AttendanceState,
  beginAttendance,
  hasWithdrawn,
  type NoLeaderReasons,
  noLeaderReasonsOf,
  noteHeard,
  TIMEOUTS_TO_HEAR,
  withFailedElections,
} from './attendance.js';
import {
  canElect,
  hasElectionQuorum,
  isCandidate,
  isFailedSuspect,
  isPowerless,
  ownVote,
  shouldAbstain,
  shouldStandBack,
} from './candidates.js';
import { compareVotes, hasOlderHistory, sameLeadership, sameVote, weakestVote } from './vote.js';

/**
 * The number of resend timeouts for which a server with a slow disk abstains, before it concludes
 * that the others need its vote. The first four take 0.1 + 0.2 + 0.4 + 0.8 ticks. That is the least
 * number that outlasts the longest back-off of another voter, which is one tick. If this
 * server begins with a back-off itself, that counts as a timeout, and the four can be shorter.
 *
 * With fewer, the slow server could stand and win before a healthy one has voted. Each further
 * timeout adds a tick to every election that has no quorum without the slow server.
 */
const TIMEOUTS_TO_ABSTAIN = 4;

/**
 * The number of the quota's ticks that may end between two resend timeouts. These are at most a
 * tick apart, or two if a changed vote restarts the timer once. With fewer, an ordinary election
 * would shorten the penalties. Each further one adds a tick to an election that a penalty blocks.
 */
const TICKS_BETWEEN_TIMEOUTS_MAX = 2;

interface LookingState {
  /** The vote for the candidate that this server supports at present. */
  vote: Vote;
  /** True while this server neither stands nor votes, because its disk is slow. */
  abstains: boolean;
  /** True while this server prefers any other candidate that has its whole history. */
  standsBack: boolean;
  /** The latest vote of each server in this round, whatever its state. */
  readonly received: Map<Sid, Notification>;
  /** The latest vote of each server that follows or leads, in any round. */
  readonly decided: Map<Sid, Notification>;
  /** Learners that connected before this server learned that it was elected. */
  readonly early: Map<ChannelId, EarlyLearner>;
  /** True while a quorum agrees and this server waits for a better vote. */
  finalizing: boolean;
  /** The number of times the vote was sent again after its first time. It sets the back-off. */
  resends: number;
  /** The number of the quota's ticks that have ended since the last resend timeout. */
  ticksSinceTimeout: number;
  /** False during the back-off after a failed election, until the vote is first sent. */
  announced: boolean;
  /** The leader whose closed channel caused this election. It has probably crashed. */
  readonly lostLeader: Sid | undefined;
  /**
   * The server for which this one does not vote before its first resend. It is the lost leader,
   * unless that `failsInTurn` and is not known to have restarted.
   */
  passedOver: Sid | undefined;
  /** The number of timeouts in this election, and when each other server was last heard. */
  readonly attendance: AttendanceState;
}

export class Looking implements Role {
  readonly name = 'LOOKING';
  readonly diskCheckContext = undefined;
  readonly #peer: RoleHost;
  readonly #mending: Mending;
  readonly #founding: Founding;
  readonly state: LookingState;

  private constructor(peer: RoleHost, state: LookingState) {
    this.#peer = peer;
    this.#mending = new Mending(peer);
    this.#founding = new Founding(peer);
    this.state = state;
  }

  static begin(peer: RoleHost, lostLeader: Sid | undefined): Looking {
    peer.state.offersHistory = false;
    const abstains = shouldAbstain(peer);
    const attendance = beginAttendance();
    const standsBack = shouldStandBack(peer, attendance);
    return new Looking(peer, {
      vote: initialVote(peer, { abstains, standsBack }),
      abstains,
      standsBack,
      received: new Map(),
      decided: new Map(),
      early: new Map(),
      finalizing: false,
      resends: 0,
      ticksSinceTimeout: 0,
      announced: false,
      lostLeader,
      passedOver: lostLeader !== undefined && failsInTurn(peer.state.setbacks, lostLeader) ? undefined : lostLeader,
      attendance,
    });
  }

  clone(peer: RoleHost): Looking {
    return new Looking(peer, clonePlain(this.state));
  }

  get vote(): Vote {
    return this.state.vote;
  }

  enter(): void {
    const { state, timing } = this.#peer;
    state.electionEpoch++;
    this.#peer.setStatus({ state: 'LOOKING', leader: undefined, epoch: state.currentEpoch, serving: false });
    this.#countOwn();
    // The first election starts at once. Retries back off, so that servers which cannot agree do
    // not spin.
    if (state.failedTries > 0) this.#peer.setTimer('election', backOffMs(timing, state.failedTries - 1));
    else this.#announce();
    state.failedTries++;
    this.#mending.begin();
    this.#decide();
    this.#founding.begin();
  }

  leave(): void {
    this.#peer.cancelTimer('election');
    if (this.state.finalizing) this.#peer.cancelTimer('finalize');
    this.#mending.end();
    this.#founding.end();
    for (const channel of this.state.early.keys()) this.#peer.effects.push({ type: 'closeToLearner', channel });
  }

  onNotification(from: Sid, notification: Notification): void {
    const { config, membership, sid } = this.#peer;
    const { state, vote } = notification;
    // Tell the sender about a configuration that it has missed, even if this server has no vote.
    if (membership.isAheadOf(notification.configs)) this.#peer.notify(from, 'LOOKING', this.#publicVote);
    if (!this.state.attendance.heard.has(from)) this.#founding.onAppeared(from);
    noteHeard(this.state.attendance, config, from, notification);
    if (apache.isNamedSuccessor(from, notification) && this.#votes && isCandidate(this.#peer, from) && mayDial(this.#peer, from))
      return this.#peer.becomeFollowing(vote);
    // This message may have revealed that its sender is an Apache server. That can disqualify the
    // candidate for which this server is voting.
    const own = this.state.vote;
    if (own.peerEpoch >= 0 && !isCandidate(this.#peer, own.leader)) return this.#peer.becomeLooking();
    if (this.state.standsBack) this.#reviewCandidacy();
    const hadDecided = state === 'LOOKING' && this.state.decided.delete(from);
    // Others may still vote for this server although it has lost its store.
    if (vote.leader === sid && !this.#votes) return;
    if (state === 'LOOKING' && this.#isUnheardChoiceOfSuspect(from, vote)) {
      this.state.received.delete(from);
      return this.#decide();
    }
    if (!membership.electors.includes(from) || !canElect(this.#peer, vote)) this.#answerVoteless(from, notification);
    else if (state === 'LOOKING') this.#onLooking(from, notification, hadDecided);
    else if (state !== 'OBSERVING') this.#onDecided(from, notification);
  }

  /** Returns true if a suspect votes for a candidate that this server has never heard. */
  #isUnheardChoiceOfSuspect(from: Sid, { leader }: Vote): boolean {
    const { sid, state } = this.#peer;
    return state.suspects.has(from) && leader !== sid && !this.state.attendance.heard.has(leader);
  }

  /** The vote to send. A non-voter only asks who leads, so it sends a vote that cannot win. */
  get #publicVote(): Vote {
    return this.#votes ? this.state.vote : this.#ownVote;
  }

  get #ownVote(): Vote {
    return initialVote(this.#peer, this.state);
  }

  /** The reasons why no leader is found; undefined while it is too early to say. */
  get noLeaderReasons(): NoLeaderReasons | undefined {
    const { standing, state } = this.#peer;
    const { attendance } = this.state;
    const reasons = noLeaderReasonsOf(attendance, this.#peer, { own: standing, others: state.founding?.standings ?? new Map() });
    return withFailedElections(reasons, this.#peer, attendance.timeouts);
  }

  get #votes(): boolean {
    return this.#peer.votes && !this.state.abstains;
  }

  /**
   * True if this server keeps its own election round. An observer adopts the round of the last
   * server that it heard. So does a founder that cannot be the first leader, until it has a
   * candidate.
   */
  get #hasRound(): boolean {
    const { founding, currentEpoch, log } = this.#peer.state;
    return this.#votes && (this.state.vote.peerEpoch >= 0 || !isBelowFounders(founding, { currentEpoch, lastZxid: log.lastZxid }));
  }

  /**
   * Answers a LOOKING server whose vote does not count: an observer, or a voter with an empty vote.
   * This server answers only if its own vote counts. Any other answer would tell the sender
   * nothing (class `FastLeaderElection.WorkerReceiver`).
   */
  #answerVoteless(from: Sid, { state, electionEpoch }: Notification): void {
    const { vote } = this.state;
    if (state !== 'LOOKING' || !this.#votes || vote.peerEpoch < 0) return;
    // The round of a voter without weight counts, although its vote does not.
    if (isPowerless(this.#peer, from) && electionEpoch > this.#peer.state.electionEpoch) this.#beginRound(electionEpoch);
    else this.#peer.notify(from, 'LOOKING', vote);
  }

  /** Handles the vote of another LOOKING server. */
  #onLooking(from: Sid, notification: Notification, hadDecided: boolean): void {
    const { state } = this.#peer;
    // A leader that is back in the first round has restarted. It may be in a crash loop.
    // This is only a hint: a transport may replace that vote with a newer one.
    if (from === this.state.lostLeader && notification.electionEpoch === 1) this.state.passedOver = from;
    if (notification.electionEpoch < state.electionEpoch && this.#hasRound) {
      this.#peer.notify(from, 'LOOKING', this.state.vote);
      return;
    }
    if (notification.electionEpoch !== state.electionEpoch) {
      this.#beginRound(notification.electionEpoch, notification.vote);
    } else if (this.#isBetter(notification.vote, this.state.vote)) {
      this.#unfinalize();
      this.state.vote = notification.vote;
      this.#announceIfVoting();
    } else if (this.#hasMissedOwnVote(from, notification.vote, hadDecided)) {
      this.#peer.notify(from, 'LOOKING', this.state.vote);
    }
    this.#countOwn();
    this.state.received.set(from, notification);
    this.#decide();
  }

  /**
   * Returns true if a server enters this round late, with another vote. It ignored our vote while
   * it still followed, and would wait up to a tick for the next repetition.
   */
  #hasMissedOwnVote(sid: Sid, vote: Vote, hadDecided: boolean): boolean {
    const { resends, received } = this.state;
    return this.#votes && (hadDecided || resends > 0) && !received.has(sid) && !sameVote(vote, this.state.vote);
  }

  #isBetter(vote: Vote, than: Vote): boolean {
    if (apache.isStaleCandidate(this.#peer, vote)) return false;
    // A leader that has just given up may have a stalled disk or a bad link. Try the others first.
    if (vote.leader === this.state.passedOver && this.state.resends === 0 && apache.mayRefuseBestVote(this.#peer)) return false;
    if (this.state.standsBack && (vote.leader === this.#peer.sid || hasOlderHistory(vote, ownVote(this.#peer)))) return false;
    return compareVotes(vote, than) > 0 && !this.#peer.state.suspects.has(vote.leader);
  }

  /** Starts a new round with the better of `vote` and this server's initial vote. */
  #beginRound(electionEpoch: number, vote?: Vote): void {
    this.#peer.state.electionEpoch = electionEpoch;
    this.state.received.clear();
    this.#unfinalize();
    const own = this.#ownVote;
    this.state.vote = vote !== undefined && this.#isBetter(vote, own) ? vote : own;
    this.#countOwn();
    this.#announceIfVoting();
  }

  /**
   * Announces a changed vote, unless this server has no round of its own. The answers would move it
   * from one round to another for ever.
   */
  #announceIfVoting(): void {
    if (this.#hasRound) this.#announce();
  }

  /**
   * Handles the vote of a FOLLOWING or LEADING server. This server joins the leader that the vote
   * names, if that leader has a quorum.
   */
  #onDecided(from: Sid, notification: Notification): void {
    const { state } = this.#peer;
    this.state.decided.set(from, notification);
    if (notification.electionEpoch === state.electionEpoch) this.state.received.set(from, notification);
    if (!this.#isLeaderConfirmed(notification)) return this.#decide();
    if (!mayDial(this.#peer, notification.vote.leader)) return this.#decide();
    state.electionEpoch = notification.electionEpoch;
    this.state.vote = notification.vote;
    this.#conclude();
  }

  /** Returns true if this vote's leader reports LEADING, and is known to have a quorum. */
  #isLeaderConfirmed({ electionEpoch, vote }: Notification): boolean {
    const { sid, state } = this.#peer;
    const { leader } = vote;
    const isInRound = electionEpoch === state.electionEpoch;
    // Votes from another round may predate this server's restart. It leads only if it is elected in
    // its current round.
    if (leader === sid && !isInRound) return false;
    if (leader !== sid && this.state.decided.get(leader)?.state !== 'LEADING') return false;
    const supporters = new Set<Sid>();
    for (const [from, notification] of this.state.decided) if (sameLeadership(notification.vote, vote)) supporters.add(from);
    if (isFailedSuspect(this.#peer, leader)) return this.#mayReturnTo(vote, supporters);
    // This server's own candidate reports LEADING, so it has counted a quorum. This server need not
    // count that quorum again, and may be unable to hear all of its members.
    if (leader !== sid && isInRound && this.#votes && leader === this.state.vote.leader) return true;
    // This server counts too, if it would vote for that leader in this round.
    const maySupport = this.#votes && (isInRound || apache.isSupportedInAnyRound(this.#peer, leader));
    const own = this.state.vote;
    if (maySupport && (leader === own.leader || this.#isBetter(vote, own))) supporters.add(sid);
    return hasElectionQuorum(this.#peer, leader, supporters);
  }

  /**
   * Returns true if this server should try again to follow a suspect that it has failed to follow
   * before. The other servers must be a quorum for the suspect.
   *
   * Even then, this server stays away if it has promised the suspect's epoch and never received the
   * history. The other followers may be waiting for that history too. If they all left and came
   * back in turn, they would never meet in an election.
   */
  #mayReturnTo({ leader, peerEpoch }: Vote, others: ReadonlySet<Sid>): boolean {
    const { acceptedEpoch, currentEpoch } = this.#peer.state;
    const hasAwaitedHistory = acceptedEpoch >= peerEpoch && currentEpoch < acceptedEpoch;
    return !hasAwaitedHistory && hasElectionQuorum(this.#peer, leader, others);
  }

  /** Ends the round if the votes allow it. */
  #decide(): void {
    const { membership, timing } = this.#peer;
    if (this.#isFollowed()) return this.#lead();
    if (this.#peer.participates && !this.#votes) this.#adoptElected();
    const supporters = this.#supportersOf(this.state.vote);
    // The quorum may be gone: a member has chosen another leader, or its older vote arrived late.
    if (!hasElectionQuorum(this.#peer, this.state.vote.leader, supporters)) return this.#unfinalize();
    // If the candidate's own vote is missing, the candidate is unreachable or supports another
    // server. It would not accept followers.
    if (this.#votes && !supporters.has(this.state.vote.leader) && apache.mayRefuseBestVote(this.#peer)) return this.#unfinalize();
    if (!mayDial(this.#peer, this.state.vote.leader)) return this.#unfinalize();
    if (membership.electors.every((voter) => this.state.received.has(voter) || this.#isGone(voter))) {
      this.#conclude();
      return;
    }
    if (this.state.finalizing) return;
    this.state.finalizing = true;
    this.#peer.setTimer('finalize', this.#awaitsFounders ? foundersWaitMs(timing) : finalizeWaitMs(timing));
  }

  /**
   * True during the first election of a new ensemble, in which a quorum waits longer for the other
   * founding voters. A founder that misses this election has no vote at first. After syncLimit
   * resends, a missing founder counts as gone.
   */
  get #awaitsFounders(): boolean {
    const { state, timing } = this.#peer;
    return state.founding?.greatest !== undefined && state.failedTries === 1 && this.state.resends <= timing.syncLimit;
  }

  #supportersOf(vote: Vote): Set<Sid> {
    const supporters = new Set<Sid>();
    for (const [from, notification] of this.state.received) if (sameVote(notification.vote, vote)) supporters.add(from);
    return supporters;
  }

  /**
   * Adopts the voters' choice, even a suspect. A pending reconfiguration in the candidate's log may
   * make this server a voter. The candidate is silent until a quorum of the new voters is
   * connected. If these took turns at suspecting it for that silence, the election would
   * never end.
   */
  #adoptElected(): void {
    for (const { vote } of this.state.received.values())
      if (hasElectionQuorum(this.#peer, vote.leader, this.#supportersOf(vote))) this.state.vote = vote;
  }

  /**
   * Follows the other voters' choice during a reconfiguration, and returns true if it does. Their
   * candidate may need this server for a quorum of the new voters. While the candidate waits for
   * that quorum it is silent, and the other voters would suspect the candidate.
   */
  #yieldToElected(): boolean {
    const { vote, announced } = this.state;
    if (!this.#votes || !announced || this.#peer.membership.all.length === 1) return false;
    this.#adoptElected();
    if (sameVote(vote, this.state.vote)) return false;
    this.#conclude();
    return true;
  }

  /**
   * Returns true for a former leader whose channel has closed, or which is suspected. It has
   * probably crashed, so a round ends without waiting for its vote.
   */
  #isGone(sid: Sid): boolean {
    return sid === this.state.lostLeader || this.#peer.state.suspects.has(sid);
  }

  /**
   * Returns true if a quorum has elected this server, in any round, and waits for LEADERINFO. Votes
   * can be delayed or lost. A waiting follower's open channel proves its vote just as well.
   */
  #isFollowed(): boolean {
    const { sid } = this.#peer;
    if (this.state.early.size === 0 || this.#ownVote.peerEpoch < 0) return false;
    const followers = new Set([sid]);
    for (const { from, info } of this.state.early.values()) if (info?.type === 'FOLLOWERINFO') followers.add(from);
    return hasElectionQuorum(this.#peer, sid, followers);
  }

  #conclude(): void {
    const vote = this.state.vote;
    // This server is writing back the txns that its damaged store had lost, and takes no role
    // meanwhile. Afterwards a voter restarts its election, and any other server decides again at
    // the next notification.
    if (this.#peer.state.mending?.ordered === true) return this.#unfinalize();
    if (vote.leader === this.#peer.sid) this.#lead();
    else this.#peer.becomeFollowing(vote);
  }

  #lead(): void {
    const early = new Map(this.state.early);
    this.state.early.clear();
    this.#peer.becomeLeading(ownVote(this.#peer), early);
  }

  #unfinalize(): void {
    if (!this.state.finalizing) return;
    this.state.finalizing = false;
    this.#peer.cancelTimer('finalize');
  }

  onTimer(name: TimerName): void {
    this.#mending.onTimer(name);
    this.#founding.onTimer(name);
    if (name === 'finalize') {
      assert(this.state.finalizing, 'the timer runs only while a quorum agrees');
      this.#conclude();
      return;
    }
    if (name === 'disk') return this.#reviewAbstention();
    if (name === 'quota') return this.#ageWithoutTimeouts();
    if (name !== 'election') return;
    this.state.ticksSinceTimeout = 0;
    if (this.#yieldToElected()) return;
    ageSetbacks(this.#peer);
    this.state.attendance.timeouts++;
    if (this.#reviewCandidacy()) return this.#decide();
    if (this.#dropUnheardCandidate()) return;
    // Only a new round makes the voters forget a vote that they pass on to each other.
    if (this.#awaitsWithdrawnCandidate) this.#beginRound(this.#peer.state.electionEpoch + 1);
    // Resend the vote. It may have been lost, and servers that have decided speak only if asked.
    this.#offerHistory();
    if (this.state.announced) this.state.resends++;
    this.#announce();
  }

  /**
   * Shortens the penalties once a tick while the resend timer never fires. Each new round restarts
   * that timer, and the others may fail in quick rounds just because this server stands back.
   */
  #ageWithoutTimeouts(): void {
    if (++this.state.ticksSinceTimeout <= TICKS_BETWEEN_TIMEOUTS_MAX) return;
    ageSetbacks(this.#peer);
    if (this.#reviewCandidacy()) this.#decide();
  }

  /**
   * Withdraws or renews this server's candidacy, if the reasons to stand back have changed. Returns
   * true if it has begun a new round with a new vote.
   */
  #reviewCandidacy(): boolean {
    const { state } = this.#peer;
    const standsBack = shouldStandBack(this.#peer, this.state.attendance);
    if (standsBack === this.state.standsBack) return false;
    // A quorum agrees on a candidate, which is about to lead. If this server began a new round now,
    // that leader could be left without its quorum.
    if (!standsBack && this.state.finalizing) return false;
    this.state.standsBack = standsBack;
    if (!this.#votes) return false;
    // Only a new round makes the others forget the former vote.
    this.#beginRound(state.electionEpoch + 1);
    return true;
  }

  /**
   * Withdraws this server's vote if a write has stalled, and casts it if the others seem to need
   * it. A server with an unfinished write could not even promise an epoch.
   */
  #reviewAbstention(): void {
    const { disk, state } = this.#peer;
    if (!this.state.abstains) {
      if (disk.age >= STALL_CHECKS && shouldAbstain(this.#peer)) this.#peer.becomeLooking();
      return;
    }
    const isNeeded = state.lane.length === 0 && this.state.attendance.timeouts >= TIMEOUTS_TO_ABSTAIN;
    if (shouldAbstain(this.#peer) && !isNeeded) return;
    this.state.abstains = false;
    this.state.resends = 0;
    this.#beginRound(state.electionEpoch + 1);
    this.#decide();
  }

  /**
   * Starts a new round if this server votes for a candidate that it has never heard. The
   * candidate may be mute, while others pass on its vote. Returns true if it has sent a new vote.
   *
   * It first waits for `TIMEOUTS_TO_HEAR` timeouts, about a tick and a half. With fewer, it would
   * suspect a healthy candidate that backs off. With more, a mute one delays the election longer.
   */
  #dropUnheardCandidate(): boolean {
    const { sid, state } = this.#peer;
    const { vote, attendance, finalizing } = this.state;
    if (!this.#votes || finalizing || !apache.mayRefuseBestVote(this.#peer) || attendance.timeouts < TIMEOUTS_TO_HEAR) return false;
    if (vote.leader === sid || attendance.heard.has(vote.leader)) return false;
    this.#peer.suspect(vote.leader);
    this.#beginRound(state.electionEpoch + 1);
    return this.#hasRound;
  }

  /** True if a quorum agrees on a candidate whose own vote will not come. */
  get #awaitsWithdrawnCandidate(): boolean {
    const { vote, attendance, finalizing } = this.state;
    if (!this.#votes || finalizing || !hasWithdrawn(attendance, vote.leader)) return false;
    return hasElectionQuorum(this.#peer, vote.leader, this.#supportersOf(vote));
  }

  /** Stands for election among Apache servers, if they need this server's history. */
  #offerHistory(): void {
    if (!apache.shouldOfferHistory(this.#peer, this.state.vote, this.state.resends)) return;
    apache.offerHistory(this.#peer, this.state.attendance.heard);
    this.state.vote = this.#ownVote;
    this.#countOwn();
  }

  /** Restarts the election if a completed write has given this server its vote. */
  onDurable(): void {
    if (this.#peer.votes !== this.#peer.status.votes) this.#peer.becomeLooking();
  }

  #announce(): void {
    this.state.announced = true;
    const vote = this.#publicVote;
    for (const voter of this.#peer.membership.electors) if (voter !== this.#peer.sid) this.#peer.notify(voter, 'LOOKING', vote);
    this.#peer.setTimer('election', backOffMs(this.#peer.timing, this.state.resends));
  }

  /** Counts this server's vote, if it has one. */
  #countOwn(): void {
    if (!this.#votes) return;
    const { sid, state } = this.#peer;
    this.state.received.set(sid, { state: 'LOOKING', electionEpoch: state.electionEpoch, vote: this.state.vote });
  }

  // Learners may connect before this server knows that it was elected.

  onLearnerOpened(from: Sid, channel: ChannelId): void {
    if (this.#votes) this.state.early.set(channel, { from, info: undefined });
  }

  onLearnerMessage(channel: ChannelId, message: Message): void {
    const learner = this.state.early.get(channel);
    if (learner !== undefined && (message.type === 'FOLLOWERINFO' || message.type === 'OBSERVERINFO') && learner.info === undefined) {
      const { ensembleId } = this.#peer.state;
      if (isForeign(ensembleId, message.ensembleId)) return this.#dismiss(channel, foreignReason(message, ensembleId));
      if (apache.mayBeNamed(this.#peer) && !isCandidate(this.#peer, this.#peer.sid)) return this.#dismiss(channel);
      this.#dismissOlder(learner.from);
      learner.info = message;
      this.#decide();
      return;
    }
    this.#dismiss(channel, `${message.type} is for a leader, but this server is still looking for one`);
  }

  /** Closes a server's previous channel, as a leader would. */
  #dismissOlder(sid: Sid): void {
    for (const [channel, { from, info }] of this.state.early) if (from === sid && info !== undefined) this.#dismiss(channel);
  }

  #dismiss(channel: ChannelId, reason?: string): void {
    this.state.early.delete(channel);
    this.#peer.effects.push({ type: 'closeToLearner', channel, reason });
  }

  /**
   * Forgets the channel of an early learner. If that was a voter, it has elected this server and
   * has given up waiting for it. This server seems to miss votes, so it stands back.
   */
  onLearnerClosed(channel: ChannelId): void {
    const hasFollowed = this.state.early.get(channel)?.info?.type === 'FOLLOWERINFO';
    this.state.early.delete(channel);
    if (!hasFollowed) return;
    standBack(this.#peer);
    this.#reviewCandidacy();
  }

  // Answers to MEND arrive on an outgoing channel, so they look like messages from a leader.

  onLeaderMessage(channel: ChannelId, message: Message): void {
    this.#mending.onMessage(channel, message);
    this.#founding.onMessage(channel, message);
  }

  onLeaderProgress(channel: ChannelId): void {
    this.#mending.onProgress(channel);
  }

  onLeaderClosed(channel: ChannelId): void {
    this.#mending.onClosed(channel);
    this.#founding.onClosed(channel);
  }

  // There is no leader, so whatever was under way for a former role is dropped.

  propose(): void {}
  request(): void {}
  revalidate(): void {}
  answerRevalidate(): void {}
  heartbeat(): void {}
  sync(): void {}
  onRoom(): void {}
  onSnapshotRead(): void {}
  onLogRead(): void {}
  onPaused(): void {}
  handOver(): void {}
}

/** Returns the vote with which a server begins a round. */
function initialVote(peer: RoleHost, { abstains, standsBack }: Pick<LookingState, 'abstains' | 'standsBack'>): Vote {
  if (abstains) return emptyVote(peer.sid);
  return standsBack ? weakestVote(peer.sid) : ownVote(peer);
}
