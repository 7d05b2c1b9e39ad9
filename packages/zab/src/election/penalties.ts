/**
 * The exceptions to "the best vote wins". Fast leader election is deterministic, so a server that
 * can win but cannot lead would win for ever. A penalty lets another server win. Each server keeps
 * its own penalties, and tells nobody. A mistake here can keep an ensemble without a leader, but
 * cannot lose data (docs/decisions/elections.md#leader-flapping).
 *
 * "We" are this server, and S is another. A *timeout* is a firing of the timer at which we resend
 * our vote. Its delay doubles from a tenth of a tick to one tick, so four usually take 1.5 ticks.
 * Suspicions and standing back also age by each tick after two without a timeout. What has a (Q)
 * does not apply while we know of an Apache server. `candidates.ts` says who can be elected at all.
 *
 * ------------+---------+---
 * S is a      | begins  | S was our leader, and never answered or fell silent. Or S is unheard.
 * suspect     | changes | We adopt no vote for S, and do not wait for its vote. We ignore its vote
 *             |         | for a candidate that we have not heard. We still join S if it leads a
 *             |         | quorum without us, so that we return soon after a repair. During a change
 *             |         | of members, we yield to a quorum of votes for S.
 *             | ends    | If S reports FOLLOWING, or we serve. Otherwise after 4 timeouts, plus one
 *             |         | for each election since we served, up to syncLimit more. A new suspicion
 *             |         | renews all others.
 *             | fault   | A leader whose links work in only one direction.
 * ------------+---------+---
 * S is a      | begins  | S is a suspect, and has won an election that did not make us serve.
 * failed      | changes | We do not join S if we have promised its epoch and never got its history.
 * suspect (Q) |         | If we do join, we doubt S until it answers (../learner/leader-watch.ts).
 *             | ends    | With the suspicion.
 *             | fault   | Followers that leave and return in turn, and never meet in an election.
 * ------------+---------+---
 * S is passed | begins  | S was our leader, and its channel closed after a heartbeat or UPTODATE.
 * over        | changes | We do not wait for its vote. Until our first resend, we adopt no vote for
 *             |         | S (Q). S is spared the latter if it has failed twice, with another's
 *             |         | failure in between, and we have not seen it restart.
 *             | ends    | With this election.
 *             | fault   | A leader with a stalled disk or a bad link, or in a crash loop.
 * ------------+---------+---
 * S is        | begins  | After 4 timeouts we vote for S, but know it only from others' votes.
 * unheard (Q) | changes | Outside finalizeWait, S becomes a suspect, and we begin a new round.
 *             | ends    | With the suspicion.
 *             | fault   | A mute candidate, whose vote the others keep passing on.
 * ------------+---------+---
 * S has       | begins  | A quorum votes for S, but S itself does not.
 * withdrawn   | changes | We do not elect S (Q). If S sends empty votes, or has been silent for 6
 *             |         | timeouts, our next timeout outside finalizeWait begins a new round.
 *             | ends    | When S votes for itself, or with the round.
 *             | fault   | A candidate that has crashed, lost its store, or chosen another.
 * ------------+---------+---
 * S is stale  | begins  | S is an Apache server with an older history than ours, and we may lead.
 *             | changes | We adopt no vote for S. Whenever Apache servers leave us no candidate for
 *             |         | 3 resends, we stand to pass on our history (../apache-policy.ts).
 *             | ends    | When S has our history.
 *             | fault   | An Apache leader that stalls for initLimit if a follower is ahead of it.
 * ------------+---------+---
 * We stand    | begins  | (a) We were elected, but no quorum joined us; or a follower came and left
 * back (Q)    |         | while we were looking. (b) We have handed over. (c) After 4 timeouts we
 *             |         | have heard somebody, but no quorum. Never during a founding.
 *             | changes | Our vote for ourselves names no history, so it loses. We adopt only votes
 *             |         | for another server that has our whole history.
 *             | ends    | (a, b) After 4 timeouts, or if we serve. (a) lasts syncLimit timeouts
 *             |         | more among five or more voters, or from our second failure since we
 *             |         | served. (c) When we have heard a quorum. None ends during finalizeWait.
 *             | fault   | A half connected or stopping server that ties up the voters that hear it.
 * ------------+---------+---
 * We abstain  | begins  | At the start of an election our disk is slow, and either it is writing or
 *             |         | the others may be a sound quorum. A write that stalls later restarts the
 *             |         | election. A sole voter never abstains.
 *             | changes | We neither stand nor vote: like an observer, we send the empty vote.
 *             | ends    | When that no longer holds. Or when our writes are done, and the election
 *             |         | is 4 timeouts old.
 *             | fault   | A server with a hung disk, which wins but cannot promise an epoch.
 *
 * Suspicions and standing back outlast an election, in `PeerState.suspects` and `.setbacks`. Only
 * this file changes those. Invariants, which packages/zab/test/invariants.ts checks:
 *
 * - Neither has more than 4 + syncLimit timeouts left.
 * - A server that serves has neither, and no failures. So one outage does not influence the next.
 */
import * as apache from '../apache-policy.js';
import { STALL_CHECKS } from '../disk/checks.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import { emptyVote, type Notification, type Vote } from '../messages.js';
import { noSetbacks, type Setbacks } from '../peer-state.js';
import type { RoleHost } from '../role.js';
import { type AttendanceState, beginAttendance, hasWithdrawn } from './attendance.js';
import { hasElectionQuorum, ownVote } from './candidates.js';
import { hasOlderHistory, weakestVote } from './vote.js';

/**
 * The number of timeouts within which every connected voter is heard. They take 0.1 + 0.2 + 0.4 +
 * 0.8 ticks, which outlasts the longest back-off of one tick. With fewer, a healthy candidate could
 * count as unheard, and a penalty could end before another server is elected. Each further one adds
 * a tick to an outage in which the penalized server is needed.
 *
 * A known gap: after a failed election, this server's own back-off counts as the first timeout, and
 * four can then take only 0.8 ticks. A penalty that begins during an election can also lose its
 * first timeout at once.
 */
const TIMEOUTS_TO_HEAR = 4;

/**
 * The number of the quota's ticks that may end between two timeouts. These are at most a tick
 * apart, or two if a changed vote restarts the timer once. With fewer, an ordinary election would
 * shorten the penalties. Each further one adds a tick to an election that a penalty blocks.
 */
const TICKS_BETWEEN_TIMEOUTS_MAX = 2;

/**
 * The smallest ensemble that keeps a majority beside two faulty voters: 2f + 1, with f = 2. With a
 * larger value, two half connected servers of five could win in turn, until each had failed twice.
 * With a smaller one, three servers would wait longer for a failed leader that alone can lead.
 */
const VOTERS_FOR_TWO_FAULTS = 5;

// Across elections

/** Counts an election whose winner never brought this server into service. */
export function noteFailure({ state: { setbacks } }: RoleHost, leader: Sid): void {
  setbacks.failures.set(leader, (setbacks.failures.get(leader) ?? 0) + 1);
  setbacks.hasFailedInARow = setbacks.lastFailed === leader;
  setbacks.lastFailed = leader;
}

/** Notes a notification, in any role. */
export function noteSender({ state }: RoleHost, from: Sid, notification: Notification): void {
  state.setbacks.heardAt.set(from, state.failedTries);
  // A follower has received the votes of others, and its own arrives here. So its links work.
  if (notification.state === 'FOLLOWING') state.suspects.delete(from);
}

/** Makes a server a suspect, so that it is not elected again at once (rule 5). */
export function suspect({ state: { suspects, failedTries }, timing }: RoleHost, sid: Sid): void {
  // A voter that needs more than syncLimit counts as gone anyway.
  const timeouts = TIMEOUTS_TO_HEAR + Math.min(failedTries, timing.syncLimit);
  // Renew the other suspicions too, or two faulty servers would be elected in turn.
  for (const each of [...suspects.keys(), sid]) suspects.set(each, timeouts);
}

export function isFailedSuspect(peer: RoleHost, leader: Sid): boolean {
  const { state } = peer;
  return state.suspects.has(leader) && state.setbacks.failures.has(leader) && apache.mayRefuseBestVote(peer);
}

/**
 * Stands back for a failure (rule 56). Call it before `noteFailure`, or a first one counts as a
 * second.
 */
export function standBack({ config, sid, state, timing }: RoleHost): void {
  // Two faulty servers would be elected in turn, unless the penalty of each lasts until the other's
  // attempt to lead has failed too.
  const mayAlternate = config.voters.length >= VOTERS_FOR_TWO_FAULTS;
  // A second failure suggests that the shortest penalty was too short. Over slow links, it can end
  // before the followers have given up on this server.
  const hasFailedBefore = state.setbacks.failures.has(sid);
  state.setbacks.standsBackFor = TIMEOUTS_TO_HEAR + (mayAlternate || hasFailedBefore ? timing.syncLimit : 0);
}

/** Stands back after a hand-over, for the one election after a failed successor (rule 56). */
export function standBackBriefly({ state }: RoleHost): void {
  state.setbacks.standsBackFor = TIMEOUTS_TO_HEAR;
}

/** Shortens the penalties by one timeout. A leader's vain wait for its followers counts as one. */
export function ageSetbacks({ state: { suspects, setbacks } }: RoleHost): void {
  if (setbacks.standsBackFor > 0) setbacks.standsBackFor--;
  for (const [sid, left] of suspects) {
    if (left > 1) suspects.set(sid, left - 1);
    else suspects.delete(sid);
  }
}

export function forgetSetbacks({ state }: RoleHost): void {
  state.suspects.clear();
  state.setbacks = noSetbacks();
}

// Within one election

export interface PenaltiesState {
  abstains: boolean;
  standsBack: boolean;
  /** The leader whose closed channel caused this election. It has probably crashed. */
  readonly lostLeader: Sid | undefined;
  passedOver: Sid | undefined;
  /** The number of the quota's ticks that have ended since the last timeout. */
  ticksSinceTimeout: number;
  /** The number of timeouts in this election, and when each other server was last heard. */
  readonly attendance: AttendanceState;
}

/** The part of `Looking` that a penalty uses when it begins or ends. */
export interface Election {
  readonly state: { readonly vote: Vote; readonly finalizing: boolean; readonly resends: number };
  readonly hasRound: boolean;
  hasQuorumFor(vote: Vote): boolean;
  beginNextRound(): void;
  resetBackOff(): void;
  resetVote(): void;
  decide(): void;
}

export function beginPenalties(peer: RoleHost, lostLeader: Sid | undefined): PenaltiesState {
  peer.state.offersHistory = false;
  const attendance = beginAttendance();
  const standsBack = shouldStandBack(peer, attendance);
  const passedOver = lostLeader !== undefined && failsInTurn(peer.state.setbacks, lostLeader) ? undefined : lostLeader;
  return { abstains: shouldAbstain(peer), standsBack, lostLeader, passedOver, ticksSinceTimeout: 0, attendance };
}

export class Penalties {
  readonly #peer: RoleHost;
  readonly #state: PenaltiesState;

  constructor(peer: RoleHost, state: PenaltiesState) {
    this.#peer = peer;
    this.#state = state;
  }

  // The election's questions

  /** True for a voter that does not abstain. */
  get mayVote(): boolean {
    return this.#peer.votes && !this.#state.abstains;
  }

  /** The vote with which this server begins a round. */
  get initialVote(): Vote {
    if (this.#state.abstains) return emptyVote(this.#peer.sid);
    return this.#state.standsBack ? weakestVote(this.#peer.sid) : ownVote(this.#peer);
  }

  /** Returns false if a suspect votes for a candidate that this server has never heard. */
  mayCount(from: Sid, { state, vote: { leader } }: Notification): boolean {
    if (state !== 'LOOKING' || !this.#peer.state.suspects.has(from)) return true;
    return leader === this.#peer.sid || this.#state.attendance.heard.has(leader);
  }

  /** Returns true if this server may change to a better vote (rules 5 and 56). */
  mayAdopt(vote: Vote, resends: number): boolean {
    if (apache.isStaleCandidate(this.#peer, vote)) return false;
    if (vote.leader === this.#state.passedOver && resends === 0 && apache.mayRefuseBestVote(this.#peer)) return false;
    if (this.#state.standsBack && (vote.leader === this.#peer.sid || hasOlderHistory(vote, ownVote(this.#peer)))) return false;
    return !this.#peer.state.suspects.has(vote.leader);
  }

  /** Returns false if a quorum lacks its candidate, which would accept no followers (rule 1). */
  mayElect(candidate: Sid, supporters: ReadonlySet<Sid>): boolean {
    return supporters.has(candidate) || !this.mayVote || !apache.mayRefuseBestVote(this.#peer);
  }

  /** Returns true if a server has probably crashed, so nobody waits for its vote (rule 43). */
  isGone(sid: Sid): boolean {
    return sid === this.#state.lostLeader || this.#peer.state.suspects.has(sid);
  }

  /** Returns true if this server may join a leader that `others` follow (rule 5). */
  mayJoin({ leader, peerEpoch }: Vote, others: ReadonlySet<Sid>): boolean {
    if (!isFailedSuspect(this.#peer, leader)) return true;
    const { acceptedEpoch, currentEpoch } = this.#peer.state;
    // The other followers may be waiting for that history too.
    const hasAwaitedHistory = acceptedEpoch >= peerEpoch && currentEpoch < acceptedEpoch;
    return !hasAwaitedHistory && hasElectionQuorum(this.#peer, leader, others);
  }

  // The events that begin and end a penalty

  /**
   * Passes over a leader that is back in the first round, and so has restarted. This is only a
   * hint: a transport may replace that vote with a newer one.
   */
  noteRound(from: Sid, electionEpoch: number): void {
    if (from === this.#state.lostLeader && electionEpoch === 1) this.#state.passedOver = from;
  }

  onHeard(election: Election): void {
    if (this.#state.standsBack) this.#reviewCandidacy(election);
  }

  /** Stands back, because this server seems to miss the votes that elect it. */
  onFollowerGaveUp(election: Election): void {
    standBack(this.#peer);
    this.#reviewCandidacy(election);
  }

  /** Returns true if a new vote has taken the place of the resend. */
  onTimeout(election: Election): boolean {
    this.#state.ticksSinceTimeout = 0;
    this.#state.attendance.timeouts++;
    if (this.#age(election) || this.#dropUnheardCandidate(election)) return true;
    this.#dropWithdrawnCandidate(election);
    this.#offerHistory(election);
    return false;
  }

  /**
   * Shortens the penalties once a tick while there is no timeout. Each new round restarts that
   * timer, and the others may fail in quick rounds just because this server stands back.
   */
  onTick(election: Election): void {
    if (++this.#state.ticksSinceTimeout > TICKS_BETWEEN_TIMEOUTS_MAX) this.#age(election);
  }

  /** Withdraws the vote if a write has stalled, and casts it if it seems needed (rule 49). */
  onDiskCheck(election: Election): void {
    const { disk, state } = this.#peer;
    if (!this.#state.abstains) {
      if (disk.age >= STALL_CHECKS && shouldAbstain(this.#peer)) this.#peer.becomeLooking();
      return;
    }
    const isNeeded = state.lane.length === 0 && this.#state.attendance.timeouts >= TIMEOUTS_TO_HEAR;
    if (shouldAbstain(this.#peer) && !isNeeded) return;
    this.#state.abstains = false;
    election.resetBackOff();
    election.beginNextRound();
    election.decide();
  }

  /** Shortens the penalties. Returns true if that has begun a new round. */
  #age(election: Election): boolean {
    ageSetbacks(this.#peer);
    const isNewRound = this.#reviewCandidacy(election);
    if (isNewRound) election.decide();
    return isNewRound;
  }

  /** Begins or ceases to stand back. Returns true if that has begun a new round. */
  #reviewCandidacy(election: Election): boolean {
    const standsBack = shouldStandBack(this.#peer, this.#state.attendance);
    if (standsBack === this.#state.standsBack) return false;
    // A candidate is about to lead. A new round could leave it without its quorum.
    if (!standsBack && election.state.finalizing) return false;
    this.#state.standsBack = standsBack;
    if (!this.mayVote) return false;
    election.beginNextRound();
    return true;
  }

  /** Returns true if this server has sent a new vote. */
  #dropUnheardCandidate(election: Election): boolean {
    const { vote, finalizing } = election.state;
    const { heard, timeouts } = this.#state.attendance;
    if (!this.mayVote || finalizing || !apache.mayRefuseBestVote(this.#peer) || timeouts < TIMEOUTS_TO_HEAR) return false;
    if (vote.leader === this.#peer.sid || heard.has(vote.leader)) return false;
    this.#peer.suspect(vote.leader);
    election.beginNextRound();
    return election.hasRound;
  }

  #dropWithdrawnCandidate(election: Election): void {
    const { vote, finalizing } = election.state;
    if (!this.mayVote || finalizing || !hasWithdrawn(this.#state.attendance, vote.leader)) return;
    if (election.hasQuorumFor(vote)) election.beginNextRound();
  }

  /** Stands for election among Apache servers, if they need this server's history. */
  #offerHistory(election: Election): void {
    if (!apache.shouldOfferHistory(this.#peer, election.state.vote, election.state.resends)) return;
    apache.offerHistory(this.#peer, this.#state.attendance.heard);
    election.resetVote();
  }
}

/** Returns true if this server could win an election, and then stall on its disk (rule 49). */
function shouldAbstain({ votes, disk, config }: RoleHost): boolean {
  return votes && disk.isSlow && config.voters.length > 1 && (disk.age > 0 || disk.hasSoundQuorum());
}

/** Returns true if this server has lately given up leading, or hears only a minority (rule 56). */
function shouldStandBack(peer: RoleHost, { heard, timeouts }: AttendanceState): boolean {
  const { config, sid, state } = peer;
  const hearsMinority = timeouts >= TIMEOUTS_TO_HEAR && heard.size > 0 && !hasQuorum(config, (voter) => voter === sid || heard.has(voter));
  if (state.setbacks.standsBackFor === 0 && !hearsMinority) return false;
  // Founders accept no leader but the one with the greatest history.
  return state.founding === undefined && apache.mayRefuseBestVote(peer) && ownVote(peer).peerEpoch >= 0;
}

/**
 * Returns true if `leader` has just failed again, and another server has failed in between. Passing
 * over can be the cause of that. A leader that begins to send its history takes a new currentEpoch.
 * If it is passed over, it joins the next leader with a newer history, and so deposes it. While a
 * third voter needs long to catch up, the two would do that to each other for ever. Two failures in
 * a row suggest a crash loop instead.
 */
function failsInTurn({ failures, hasFailedInARow }: Setbacks, leader: Sid): boolean {
  return !hasFailedInARow && (failures.get(leader) ?? 0) > 1;
}
