/**
 * Checks elections (ZooKeeper's `FastLeaderElection`; docs/internals/zab.md, rules 1 and 3).
 *
 * - ElectionQuorum: a server settles on a leader only after hearing from a quorum. A violation is
 *   not unsafe, because discovery then fails, but it wastes an election.
 * - VoteHonesty: a server votes only if the store on its disk is undamaged and marked.
 */
import {
  type ChannelId,
  type Config,
  compareVotes,
  hasQuorum,
  isForeign,
  isSlowNotice,
  type Notification,
  type Sid,
  type Status,
} from '@quorate/zab/internal';
import { isEligible } from './config-timeline.js';
import { describeQuorum } from './describe-quorum.js';
import type { ReferenceHistory } from './reference-history.js';

/** The notifications that a LOOKING server has sent and received. */
class Election {
  /** The latest notification from each server, by round. */
  readonly heard = new Map<number, Map<Sid, Notification>>();
  /** The latest notification from each server that follows or leads. */
  readonly decided = new Map<Sid, Notification>();
  /** The servers that already follow this server, by channel. */
  readonly followers = new Map<ChannelId, Sid>();
  /** The latest notification that this server sent. */
  said: Notification | undefined;
  /** True if this server changed its vote after its finalizeWait began. */
  voteChanged = false;
  /** True if this server had a vote when the election began. */
  readonly votes: boolean;

  constructor(votes: boolean) {
    this.votes = votes;
  }
}

export class ElectionChecker {
  readonly #reference: ReferenceHistory;
  readonly #elections = new Map<Sid, Election>();
  /** The rounds in which each server may have made its decision. */
  readonly #rounds = new Map<Sid, ReadonlySet<number>>();
  /** The last vote that each server announced, in this election or an earlier one. */
  readonly #lastSaid = new Map<Sid, Notification>();
  /** The servers that have reported a slow disk since their start, and so may abstain. */
  readonly #slow = new Set<Sid>();
  /** The `neverLead` with which each server was started. */
  readonly #neverLead = new Map<Sid, readonly Sid[] | undefined>();

  constructor(reference: ReferenceHistory) {
    this.#reference = reference;
  }

  onStart(sid: Sid, { neverLead }: Config): void {
    this.#neverLead.set(sid, neverLead);
  }

  onNotification(sid: Sid, from: Sid, notification: Notification): void {
    const election = this.#elections.get(sid);
    const { leader, peerEpoch } = notification.vote;
    if (election === undefined || peerEpoch < 0 || notification.state === 'OBSERVING') return;
    // A server ignores other ensembles, and so also a founder that has begun a second founding.
    if (isForeign(election.said?.configs?.ensembleId ?? '', notification.configs?.ensembleId ?? '')) return;
    const { configs } = this.#reference.server(sid);
    if (!configs.some(({ voters }) => voters.includes(from))) return;
    if (notification.state === 'LOOKING') election.decided.delete(from);
    // A server ignores a vote for itself if it has lost its store, or abstains for its slow disk.
    const abstains = this.#slow.has(sid) && election.said?.vote.peerEpoch === -1;
    if (leader === sid && (abstains || !this.#reference.votes(sid))) return;
    // A vote counts only if its candidate may lead in a configuration that this server knows.
    if (this.#reference.changes.length > 0 && !configs.some((config) => isEligible(config, leader))) return;
    if (this.#neverLead.get(sid)?.includes(leader) === true) return;
    const round = election.heard.get(notification.electionEpoch) ?? new Map<Sid, Notification>();
    election.heard.set(notification.electionEpoch, round.set(from, notification));
    if (notification.state !== 'LOOKING') election.decided.set(from, notification);
  }

  onFollower(sid: Sid, channel: ChannelId, follower: Sid): void {
    this.#elections.get(sid)?.followers.set(channel, follower);
  }

  onFollowerGone(sid: Sid, channel: ChannelId): void {
    this.#elections.get(sid)?.followers.delete(channel);
  }

  onSaid(sid: Sid, notification: Notification): void {
    const election = this.#elections.get(sid);
    if (isSlowNotice(sid, notification)) this.#slow.add(sid);
    if (notification.state === 'FOLLOWING' || notification.state === 'LEADING') this.#checkRound(sid, notification.electionEpoch);
    if (election === undefined || notification.state !== 'LOOKING') return;
    const { said } = election;
    const counts = notification.vote.peerEpoch >= 0;
    if (counts && !this.#reference.votes(sid))
      this.#reference.fail('VoteHonesty', `server ${sid} voted in an election although its store is new, wiped or damaged`, 25);
    if (
      counts &&
      said !== undefined &&
      (said.electionEpoch !== notification.electionEpoch || said.vote.leader !== notification.vote.leader)
    )
      election.voteChanged = true;
    election.said = notification;
    this.#lastSaid.set(sid, notification);
  }

  /** Notes that finalizeWait begins: a quorum agrees, but a better vote may still arrive. */
  onWaits(sid: Sid): void {
    const election = this.#elections.get(sid);
    if (election !== undefined) election.voteChanged = false;
  }

  /** Checks that the vote did not change during the finalizeWait that has just ended. */
  onWaited(sid: Sid): void {
    if (this.#elections.get(sid)?.voteChanged === true)
      this.#fail(`server ${sid} changed its vote while waiting for late votes (finalizeWait), but did not restart the wait`, 1);
  }

  onStatus(sid: Sid, { state, leader, votes }: Status): void {
    const election = this.#elections.get(sid);
    if (state === 'LOOKING') {
      // The end of a sickness changes the status, but begins no election.
      if (election?.votes !== votes) this.#elections.set(sid, new Election(votes));
      this.#rounds.delete(sid);
    } else if (election !== undefined) {
      this.#elections.delete(sid);
      if (leader === sid && votes && this.#isFollowed(election, sid)) return;
      // A server that abstains finds its leader as an observer does.
      if (leader !== sid && this.#slow.has(sid) && this.#isElected(election, sid, leader as Sid, false)) return;
      const joined = this.#isJoined(election, sid, leader as Sid, votes);
      // A server that briefly joined a leader of an earlier round is back in the round that it had
      // announced, and its vote still stands.
      election.said ??= this.#lastSaid.get(sid);
      const elected = this.#isElected(election, sid, leader as Sid, votes);
      if (votes)
        this.#rounds.set(sid, new Set([...(elected ? saidRound(election) : []), ...(joined ? roundsWith(election, leader as Sid) : [])]));
      if (!elected && !joined) this.#reportMissingQuorum(election, sid, leader as Sid);
    }
  }

  onDown(sid: Sid): void {
    this.#slow.delete(sid);
    this.#lastSaid.delete(sid);
    this.#elections.delete(sid);
    this.#rounds.delete(sid);
  }

  #reportMissingQuorum({ heard, decided, said }: Election, sid: Sid, leader: Sid): void {
    const { config } = this.#reference.server(sid);
    const joins = [...decided.values()].some(({ vote }) => vote.leader === leader);
    const latest = new Map(joins ? decided : heard.get(said?.electionEpoch ?? -1));
    if (said !== undefined) latest.set(sid, said);
    const supports = (voter: Sid): boolean => latest.get(voter)?.vote.leader === leader;
    const how = hasQuorum(config, supports)
      ? 'on votes that do not count: they differ in round or epoch, or that server never said that it leads'
      : `with the votes of ${describeQuorum(config, config.voters.filter(supports))}`;
    this.#fail(`server ${sid} accepted server ${leader} as the leader ${how}`, joins ? 3 : 1);
  }

  /** Checks that a server announces the round of its decision, since votes count by round. */
  #checkRound(sid: Sid, round: number): void {
    const rounds = this.#rounds.get(sid);
    if (rounds?.has(round) === false)
      this.#fail(
        `server ${sid} announced that it chose its leader in election round ${round}, but it did so in round ${[...rounds].join(' or ')}`,
      );
  }

  /** Returns true if a quorum already follows this server, whatever rounds it decided in. */
  #isFollowed({ followers }: Election, sid: Sid): boolean {
    const all = new Set([sid, ...followers.values()]);
    return hasQuorum(this.#reference.server(sid).config, (voter) => all.has(voter));
  }

  /**
   * Returns true if a quorum votes for the leader in one round. For a voter, that must be the round
   * that it announced last.
   */
  #isElected({ heard, said }: Election, sid: Sid, leader: Sid, votes: boolean): boolean {
    for (const [round, notifications] of heard) {
      if (votes && said?.electionEpoch !== round) continue;
      const supports = (voter: Sid): boolean =>
        voter === sid ? votes && said?.vote.leader === leader : notifications.get(voter)?.vote.leader === leader;
      if (hasQuorum(this.#reference.server(sid).config, supports)) return true;
    }
    return false;
  }

  /**
   * Returns true if the leader itself says that it leads, and either a quorum follows it or this
   * server voted for it in that round. The leader's own quorum is checked when it decides.
   */
  #isJoined({ decided, said }: Election, sid: Sid, leader: Sid, votes: boolean): boolean {
    if (leader !== sid && decided.get(leader)?.state !== 'LEADING') return false;
    for (const { vote, electionEpoch } of decided.values()) {
      if (vote.leader !== leader) continue;
      const isInRound = votes && said?.electionEpoch === electionEpoch;
      if (leader !== sid && isInRound && said.vote.leader === leader) return true;
      // While it backs off after a failed attempt, a server has not announced its round yet.
      if (leader === sid && !isInRound && said !== undefined) continue;
      const supports = (voter: Sid): boolean => {
        if (voter === sid && said === undefined) return votes;
        // This server counts too if it would adopt the vote in this round.
        if (voter === sid) return isInRound && (said.vote.leader === leader || compareVotes(vote, said.vote) > 0);
        const notification = decided.get(voter);
        return notification?.vote.leader === leader && notification.vote.peerEpoch === vote.peerEpoch;
      };
      if (hasQuorum(this.#reference.server(sid).config, supports)) return true;
    }
    return false;
  }

  #fail(message: string, rule?: number): void {
    this.#reference.fail('ElectionQuorum', message, rule);
  }
}

/** Returns the round that the server announced last, if any. */
function saidRound({ said }: Election): number[] {
  return said === undefined ? [] : [said.electionEpoch];
}

/** Returns the rounds of the servers that have decided for this leader. */
function roundsWith({ decided }: Election, leader: Sid): number[] {
  return [...decided.values()].filter(({ vote }) => vote.leader === leader).map(({ electionEpoch }) => electionEpoch);
}
