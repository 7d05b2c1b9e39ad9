/**
 * LOOKING: fast leader election (class `FastLeaderElection`).
 *
 * A round ends when a quorum of its votes is for one server, and either every voter has voted or no better
 * vote has come for finalizeWait. A server that finds an established leader joins it by the votes of the
 * servers that follow that leader.
 */
import { assert } from '@quorate/protocol';
import { type AttendanceState, beginAttendance, type Hindrance, hindranceOf, noteHeard } from './attendance.js';
import { canElect, elect, isAheadOf, isCandidate, isPowerless, ownVote } from './candidates.js';
import type { Sid } from './config.js';
import { Founding, isBelowFounders } from './founding.js';
import type { ChannelId, TimerName } from './io.js';
import { Mending } from './mending.js';
import type { Message, Notification, Vote } from './messages.js';
import type { EarlyLearner, Peer } from './peer.js';
import { clonePlain } from './plain.js';
import type { Role } from './role.js';
import { backOffMs, finalizeWaitMs } from './timing.js';
import { compareVotes, sameLeadership, sameVote } from './vote.js';

/** How often a server repeats its vote, for somewhat more than a tick, before it offers its history. */
const RESENDS_BEFORE_OFFER = 3;

interface LookingState {
  vote: Vote;
  /** The latest vote of each server in this round, whatever its state. */
  readonly received: Map<Sid, Notification>;
  /** The latest vote of each server that follows or leads, in any round. */
  readonly decided: Map<Sid, Notification>;
  /** Learners that have elected this server before it has heard of that. */
  readonly early: Map<ChannelId, EarlyLearner>;
  /** Whether a quorum agrees, and this server still waits for a better vote. */
  finalizing: boolean;
  /** How often the vote was sent again; paces the next time. */
  resends: number;
  /** False during the pause that follows a try that led nowhere. */
  announced: boolean;
  readonly attendance: AttendanceState;
}

export class Looking implements Role {
  readonly name = 'LOOKING';
  readonly #peer: Peer;
  readonly #mending: Mending;
  readonly #founding: Founding;
  readonly state: LookingState;

  private constructor(peer: Peer, state: LookingState) {
    this.#peer = peer;
    this.#mending = new Mending(peer);
    this.#founding = new Founding(peer);
    this.state = state;
  }

  static begin(peer: Peer): Looking {
    peer.state.offersHistory = false;
    return new Looking(peer, {
      vote: ownVote(peer),
      received: new Map(),
      decided: new Map(),
      early: new Map(),
      finalizing: false,
      resends: 0,
      announced: false,
      attendance: beginAttendance(),
    });
  }

  clone(peer: Peer): Looking {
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
    // The first try is made at once; further ones are paced, so that servers which cannot agree do not spin.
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
    const { config, sid } = this.#peer;
    const { state, vote } = notification;
    noteHeard(this.state.attendance, config, from, notification);
    // This may be the first message of a server of Apache's. It cannot follow every server for which
    // this one may have voted before.
    const own = this.state.vote;
    if (own.peerEpoch >= 0 && !isCandidate(this.#peer, own.leader)) return this.#peer.becomeLooking();
    // Others may still vote for this server although it has lost its store.
    if (vote.leader === sid && !this.#votes) return;
    if (!config.voters.includes(from) || !canElect(this.#peer, vote)) this.#answerVoteless(from, notification);
    else if (state === 'LOOKING') this.#onLooking(from, notification);
    else if (state !== 'OBSERVING') this.#onDecided(from, notification);
  }

  /** Why no leader is found; undefined as long as that is too early to say. */
  get hindrance(): Hindrance | undefined {
    const { standing, state } = this.#peer;
    return hindranceOf(this.state.attendance, this.#peer, { own: standing, others: state.founding?.standings ?? new Map() });
  }

  get #votes(): boolean {
    return this.#peer.votes;
  }

  /**
   * Whether this server has a round of its own. An observer has none: it is in the round of the server
   * that it heard last. So is a founder that must not lead first.
   */
  get #hasRound(): boolean {
    const { founding, currentEpoch, log } = this.#peer.state;
    return this.#votes && !isBelowFounders(founding, { currentEpoch, lastZxid: log.lastZxid });
  }

  /**
   * Answers a server that looks for a leader without a vote that counts: an observer, or a voter that
   * may not lead and has heard of no better one. Only a server that has such a vote answers, so that
   * no two servers answer each other for ever (class `FastLeaderElection.WorkerReceiver`).
   */
  #answerVoteless(from: Sid, { state, electionEpoch }: Notification): void {
    const { vote } = this.state;
    if (state !== 'LOOKING' || !this.#votes || vote.peerEpoch < 0) return;
    // The round of a voter without weight counts, although its vote does not.
    if (isPowerless(this.#peer, from) && electionEpoch > this.#peer.state.electionEpoch) this.#beginRound(electionEpoch);
    else this.#peer.notify(from, 'LOOKING', vote);
  }

  /** Takes the vote of another server that looks for a leader. */
  #onLooking(from: Sid, notification: Notification): void {
    const { state } = this.#peer;
    this.state.decided.delete(from);
    if (notification.electionEpoch < state.electionEpoch && this.#hasRound) {
      this.#peer.notify(from, 'LOOKING', this.state.vote);
      return;
    }
    if (notification.electionEpoch !== state.electionEpoch) {
      this.#beginRound(notification.electionEpoch, notification.vote);
    } else if (this.#isBetter(notification.vote, this.state.vote)) {
      this.#unfinalize();
      this.state.vote = notification.vote;
      this.#tell();
    } else if (this.#hasMissedOwnVote(from, notification.vote)) {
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
  #hasMissedOwnVote(sid: Sid, vote: Vote): boolean {
    const { resends, received } = this.state;
    return this.#votes && resends > 0 && !received.has(sid) && !sameVote(vote, this.state.vote);
  }

  #isBetter(vote: Vote, than: Vote): boolean {
    // Once elected, a server of Apache's that is behind a follower would wait for its whole initLimit.
    if (isAheadOf(this.#peer, vote)) return false;
    return compareVotes(vote, than) > 0 && !this.#peer.state.suspects.has(vote.leader);
  }

  /** Counts anew, with the better of two votes. */
  #beginRound(electionEpoch: number, vote?: Vote): void {
    this.#peer.state.electionEpoch = electionEpoch;
    this.state.received.clear();
    this.#unfinalize();
    const own = ownVote(this.#peer);
    this.state.vote = vote !== undefined && this.#isBetter(vote, own) ? vote : own;
    this.#countOwn();
    this.#tell();
  }

  /** Tells the others of a new vote. An observer tells nothing: its vote does not count. */
  #tell(): void {
    if (this.#votes) this.#announce();
  }

  /** Takes the vote of a server that follows or leads, and joins its leader if a quorum is with that one. */
  #onDecided(from: Sid, notification: Notification): void {
    const { state } = this.#peer;
    this.state.decided.set(from, notification);
    if (notification.electionEpoch === state.electionEpoch) this.state.received.set(from, notification);
    if (!this.#isLedByAll(notification)) return this.#decide();
    state.electionEpoch = notification.electionEpoch;
    this.state.vote = notification.vote;
    this.#conclude();
  }

  /** Returns whether a quorum is with the leader of this vote, and the leader itself says that it leads. */
  #isLedByAll({ electionEpoch, vote }: Notification): boolean {
    const { sid, state } = this.#peer;
    const { leader } = vote;
    const isInRound = electionEpoch === state.electionEpoch;
    // Servers may have elected this one before it lost what it knew. It leads only in its own round.
    if (leader === sid && !isInRound) return false;
    if (leader !== sid && this.state.decided.get(leader)?.state !== 'LEADING') return false;
    const supporters = new Set<Sid>();
    for (const [from, word] of this.state.decided) if (sameLeadership(word.vote, vote)) supporters.add(from);
    // This server counts too, if it would vote for that leader in this round. An Apache leader
    // gets that support in any round: it waits its whole initLimit before it votes again.
    const maySupport = this.#votes && (isInRound || state.apaches.has(leader));
    const own = this.state.vote;
    if (maySupport && (leader === own.leader || this.#isBetter(vote, own))) supporters.add(sid);
    return elect(this.#peer, leader, supporters);
  }

  /** Ends the round if the votes allow it. */
  #decide(): void {
    const { config, timing } = this.#peer;
    if (this.#isFollowed()) return this.#lead();
    const supporters = new Set<Sid>();
    for (const [from, word] of this.state.received) if (sameVote(word.vote, this.state.vote)) supporters.add(from);
    // A server of the quorum may have elected another leader, or an older vote of it may have come late.
    if (!elect(this.#peer, this.state.vote.leader, supporters)) return this.#unfinalize();
    if (config.voters.every((voter) => this.state.received.has(voter))) {
      this.#conclude();
      return;
    }
    if (this.state.finalizing) return;
    this.state.finalizing = true;
    this.#peer.setTimer('finalize', finalizeWaitMs(timing));
  }

  /**
   * Whether a quorum has elected this server, in any round, and waits for its first message. Votes may come late or
   * be lost. The channel of a learner that waits says the same, and stays until the learner leaves.
   */
  #isFollowed(): boolean {
    const { sid } = this.#peer;
    if (this.state.early.size === 0 || ownVote(this.#peer).peerEpoch < 0) return false;
    const followers = new Set([sid]);
    for (const { from, info } of this.state.early.values()) if (info?.type === 'FOLLOWERINFO') followers.add(from);
    return elect(this.#peer, sid, followers);
  }

  #conclude(): void {
    const vote = this.state.vote;
    // A store that is being mended has its vote back in a moment, and then it looks again.
    if (this.#peer.state.mending?.ordered === true) return;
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
    if (name !== 'election') return;
    this.#relent();
    this.state.attendance.calls++;
    // Votes may have been lost, and those who have decided answer only when asked.
    this.#offerHistory();
    if (this.state.announced) this.state.resends++;
    this.#announce();
  }

  /** Stands for election among servers of Apache's, once a better leader has had time to come. */
  #offerHistory(): void {
    const { sid, state } = this.#peer;
    const hasLeader = this.state.vote.peerEpoch >= 0 && this.state.vote.leader !== sid;
    if (state.apaches.size === 0 || state.offersHistory || hasLeader || this.state.resends < RESENDS_BEFORE_OFFER) return;
    state.offersHistory = true;
    this.state.vote = ownVote(this.#peer);
    this.#countOwn();
  }

  /** Shortens all suspicions, because a suspected server may be the only one that can lead. */
  #relent(): void {
    const { suspects } = this.#peer.state;
    for (const [sid, left] of suspects) {
      if (left > 1) suspects.set(sid, left - 1);
      else suspects.delete(sid);
    }
  }

  /** Begins again if this server has got its vote meanwhile. */
  onDurable(): void {
    if (this.#peer.votes !== this.#peer.status.votes) this.#peer.becomeLooking();
  }

  #announce(): void {
    this.state.announced = true;
    // A server without a vote only asks. It sends a vote that cannot elect anybody.
    const vote = this.#votes ? this.state.vote : ownVote(this.#peer);
    for (const voter of this.#peer.config.voters) if (voter !== this.#peer.sid) this.#peer.notify(voter, 'LOOKING', vote);
    this.#peer.setTimer('election', backOffMs(this.#peer.timing, this.state.resends));
  }

  /** Counts the own vote like any other, if this server has one. */
  #countOwn(): void {
    if (!this.#votes) return;
    const { sid, state } = this.#peer;
    this.state.received.set(sid, { state: 'LOOKING', electionEpoch: state.electionEpoch, vote: this.state.vote });
  }

  // Learners may decide for this server before it does.

  onLearnerOpened(from: Sid, channel: ChannelId): void {
    if (this.#votes) this.state.early.set(channel, { from, info: undefined });
  }

  onLearnerMessage(channel: ChannelId, message: Message): void {
    const learner = this.state.early.get(channel);
    if (learner !== undefined && (message.type === 'FOLLOWERINFO' || message.type === 'OBSERVERINFO') && learner.info === undefined) {
      this.#dismissOlder(learner.from);
      learner.info = message;
      this.#decide();
      return;
    }
    this.#dismiss(channel);
  }

  /** Closes the channel on which a server has followed before, as a leader does. */
  #dismissOlder(sid: Sid): void {
    for (const [channel, { from, info }] of this.state.early) if (from === sid && info !== undefined) this.#dismiss(channel);
  }

  #dismiss(channel: ChannelId): void {
    this.state.early.delete(channel);
    this.#peer.effects.push({ type: 'closeToLearner', channel });
  }

  onLearnerClosed(channel: ChannelId): void {
    this.state.early.delete(channel);
  }

  // A server that is asked for missing txns is no leader, but its answers come like those of one.

  onLeaderMessage(channel: ChannelId, message: Message): void {
    this.#mending.onMessage(channel, message);
    this.#founding.onMessage(channel, message);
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
