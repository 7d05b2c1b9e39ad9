/**
 * Compares this replica's digests with the votes in the log, round by round.
 *
 * The digests of a majority of the replicas are right. Without a majority, those with the most
 * votes are right, and among equals the first in the log. That is decided once all have voted, or
 * after `VOTES_WAIT_MS`. A replica that is not right stops.
 *
 * Every replica reads every vote. So only the first few replicas always vote. Another one votes if
 * it sees a vote that differs from its digests, or sees none in time. One dissent makes all vote.
 *
 * Votes stay in the log, and a replica that starts meets them again. It is judged by one of those
 * rounds only, the last that compared the state. If all replicas have stopped over a bad value,
 * that round has no votes, so repaired code is free. Votes of another correction of the machine are
 * ignored, and so are those from before it got a codec.
 */
import type { Clock, Timer } from '@quorate/ports';
import { MachineError } from '../machine-error.js';
import type { OrderedLog } from '../ordered-log.js';
import { Type, type VoteRecord } from '../state/records.js';
import type { RoundEnd } from '../state/replicated-state.js';
import { SEE_RECOVERY } from './troubles.js';

/** The time for which a replica that differs from a vote waits for more votes. */
const VOTES_WAIT_MS = 3_000;
/** The number of undecided rounds that are kept. The digests of later ones cover older ones. */
const ROUNDS_MAX = 64;
/** The number of commands of a round that a vote describes one by one. */
const TRAIL_COMMANDS_MAX = 65_536;
/** The number of replicas that always vote, with a trail. Any majority of five includes one. */
const FIRST_VOTERS = 3;
/** The number of rounds after which one without a dissent gives up its trail. */
const TRAIL_ROUNDS = 8;

/** The commands of a round that this replica has run. It may have restored the earlier ones. */
interface Trail {
  readonly names: string[];
  /** The low 16 bits of the digest after each command. */
  readonly digests: number[];
}

interface Round extends RoundEnd {
  /** True if it had ended before this replica came. The replica has no vote in it. */
  readonly isPast: boolean;
  readonly firstIndex: number;
  /** The number of the round's commands before the trail. */
  readonly skipped: number;
  trail: Trail;
  /** The votes by session, in the order of the log. */
  readonly votes: Map<number, Vote>;
  /** The session under which this replica has last sent its vote. */
  sentIn: number | undefined;
  /** True if this replica is to vote. */
  isAsked: boolean;
  /** The wait for the first vote, in a replica that is not asked. */
  silence: Timer | undefined;
  /** The wait for more votes, after one against this replica. */
  timer: Timer | undefined;
}

interface Vote {
  readonly replica: string;
  readonly results: number;
  readonly state: number | null;
  readonly trail: Uint8Array | null;
}

interface ComparisonHost {
  afterBacklog(task: () => void): void;
  onDiverged(error: MachineError): void;
  /** Reports that the replay has differed from the votes, although it has passed the judgement. */
  onOtherReplay(place: string): void;
}

export class Comparison {
  readonly #log: OrderedLog;
  readonly #clock: Clock;
  readonly #correction: number;
  readonly #host: ComparisonHost;
  readonly #rounds = new Map<number, Round>();
  /** True if no vote has judged the state with which this replica has started. */
  isUnjudged = false;
  #isReplaying = true;
  #newest: Round | undefined;
  /** The last past round that has compared the state. */
  #judge: Round | undefined;
  /** The first place at which the replay has differed from the votes. */
  #difference: string | undefined;
  #trail: Trail = { names: [], digests: [] };
  #firstIndex = 1;
  #skipped = 0;

  constructor(log: OrderedLog, clock: Clock, correction: number, host: ComparisonHost) {
    this.#correction = correction;
    this.#log = log;
    this.#clock = clock;
    this.#host = host;
  }

  /** True while the votes that judge the replay are against this replica, but do not suffice. */
  get isInDoubt(): boolean {
    return this.#judge?.timer !== undefined;
  }

  /** Judges the replay. Later rounds are those in which this replica takes part. */
  endReplay(): void {
    this.#isReplaying = false;
    const judge = this.#judge;
    this.isUnjudged = (judge?.votes.size ?? 0) === 0;
    for (const round of this.#rounds.values()) if (round !== judge) this.#dropPast(round);
    if (judge !== undefined) this.#noteDifference(judge);
    if (judge !== undefined && !agreesWithLeaders(judge)) this.#consider(judge);
    else if (this.#difference !== undefined) this.#host.onOtherReplay(this.#difference);
  }

  /** Forgets all rounds, and continues one that began after `roundIndex` and is at `index`. */
  reset({ roundIndex = 0, index = 0 } = {}): void {
    for (const round of this.#rounds.values()) this.#drop(round);
    this.#difference = undefined;
    this.#begin(roundIndex, index - roundIndex);
  }

  onCommand(name: string, results: number): void {
    const { names, digests } = this.#trail;
    if (names.length === TRAIL_COMMANDS_MAX) return;
    names.push(name);
    digests.push(results & 0xffff);
  }

  onRoundEnd(end: RoundEnd): void {
    const own = { firstIndex: this.#firstIndex, skipped: this.#skipped, trail: this.#trail };
    const voting = { isAsked: this.#isFirstVoter, sentIn: undefined, silence: undefined, timer: undefined };
    const round: Round = { ...end, ...own, ...voting, isPast: this.#isReplaying, votes: new Map() };
    if (!round.isPast && !round.isAsked) this.#awaitFirstVote(round);
    const aged = this.#rounds.get(end.round - TRAIL_ROUNDS);
    if (aged?.isPast === false && aged.votes.size > 1 && aged.timer === undefined) aged.trail = { names: [], digests: [] };
    this.#newest = round;
    this.#rounds.set(end.round, round);
    this.#begin(end.index, 0);
    if (round.isPast && end.state !== null) this.#judge = round;
    if (end.state !== null) this.isUnjudged = false;
    for (const old of this.#rounds.values()) {
      if (old.round > end.round - ROUNDS_MAX) break;
      if (old.timer !== undefined) continue;
      if (!this.#isReplaying) this.#drop(old);
      else if (old !== this.#judge) this.#dropPast(old);
    }
  }

  onVote(session: number, replica: string, [, number, results, state, trail, correction, hasCodec]: VoteRecord): void {
    const round = this.#rounds.get(number);
    if (round === undefined || correction !== this.#correction || (hasCodec ?? false) !== round.hasCodec) return;
    const vote = { replica, results, state, trail };
    round.votes.set(session, vote);
    round.silence?.cancel();
    round.isAsked ||= !agrees(round, vote);
    if (!this.#isReplaying) this.#consider(round);
  }

  /** Lets this replica vote in the newest round, although nobody needs that vote. */
  volunteer(): void {
    if (this.#newest !== undefined) this.#newest.isAsked = true;
  }

  /** Returns the votes that this replica has not sent under this session. */
  takeVotes(session: number): VoteRecord[] {
    const votes: VoteRecord[] = [];
    for (const round of this.#rounds.values()) {
      if (round.isPast || !round.isAsked || round.sentIn === session || round.votes.has(session)) continue;
      round.sentIn = session;
      const state = round.state?.digest ?? null;
      votes.push([Type.VOTE, round.round, round.results, state, this.#trailBytes(round), this.#correction, round.hasCodec]);
    }
    return votes;
  }

  /** Returns true if a vote of this session is still missing from the log. */
  owesVote(session: number): boolean {
    for (const { isPast, isAsked, votes } of this.#rounds.values()) if (!isPast && isAsked && !votes.has(session)) return true;
    return false;
  }

  /** Lets `takeVotes` return the missing votes again. */
  repeatVotes(): void {
    for (const round of this.#rounds.values()) round.sentIn = undefined;
  }

  get #isFirstVoter(): boolean {
    return this.#log.replicas.slice(0, FIRST_VOTERS).includes(this.#log.replica);
  }

  #awaitFirstVote(round: Round): void {
    const stepIn = (): void => void (round.isAsked ||= round.votes.size === 0);
    round.silence = this.#clock.setTimer(VOTES_WAIT_MS, () => this.#host.afterBacklog(stepIn));
    round.silence.unref?.();
  }

  #begin(afterIndex: number, skipped: number): void {
    this.#trail = { names: [], digests: [] };
    this.#firstIndex = afterIndex + 1;
    this.#skipped = skipped;
  }

  #trailBytes({ skipped, trail: { digests } }: Round): Uint8Array | null {
    const { entryBytesMax } = this.#log;
    if (skipped > 0 || !this.#isFirstVoter) return null;
    const count = Math.min(digests.length, Math.floor(entryBytesMax / 4));
    const view = new DataView(new ArrayBuffer(2 * count));
    for (let at = 0; at < count; at++) view.setUint16(2 * at, digests[at] as number);
    return new Uint8Array(view.buffer);
  }

  /** Decides a round if its votes suffice. Otherwise a vote against this replica starts a wait. */
  #consider(round: Round): void {
    const { replicas } = this.#log;
    const votes = [...round.votes.values()];
    const haveAllVoted = replicas.every((name) => votes.some((vote) => vote.replica === name));
    // A former replica may have been outvoted among more replicas than there are now. So its vote
    // makes no majority against this one.
    const counted = leadingVotes(round).filter((vote) => replicas.includes(vote.replica) || agrees(round, vote));
    if (haveAllVoted || new Set(counted.map((vote) => vote.replica)).size * 2 > replicas.length) this.#decide(round);
    else if (votes.some((vote) => !agrees(round, vote)))
      round.timer ??= this.#clock.setTimer(VOTES_WAIT_MS, () => this.#host.afterBacklog(() => this.#decide(round)));
  }

  #decide(round: Round): void {
    if (this.#rounds.get(round.round) !== round) return;
    this.#drop(round);
    if (agreesWithLeaders(round)) return;
    const { replica } = this.#log;
    const right = leadingVotes(round);
    const others = right.map((vote) => (vote.replica === replica ? 'its own earlier run' : `replica ${vote.replica}`)).join(' and ');
    const place = (round.isPast ? this.#difference : undefined) ?? placeOf(round, right);
    const advice = [
      'If the code has changed by mistake, deploy the earlier code: a change needs a new version',
      `If a command is not deterministic, or was repaired, set correction: ${this.#correction + 1} in the definition and restart all replicas`,
      'If this replica then diverges again, it needs the state of the others. If a majority runs without it, start it with an empty directory',
      'Otherwise you may lose the latest commands: stop all replicas, and copy the newest directory that has not diverged to the others',
      SEE_RECOVERY,
    ];
    this.#host.onDiverged(new MachineError('DIVERGED', `replica ${replica} has diverged from ${others}: ${place}. ${advice.join('. ')}`));
  }

  #noteDifference(round: Round): void {
    if (this.#difference !== undefined || round.votes.size === 0) return;
    const right = leadingVotes(round);
    const vote = right[0] as Vote;
    if (vote.results !== round.results || !agrees(round, vote)) this.#difference = placeOf(round, right);
  }

  #dropPast(round: Round): void {
    this.#noteDifference(round);
    this.#drop(round);
  }

  #drop(round: Round): void {
    round.timer?.cancel();
    round.silence?.cancel();
    this.#rounds.delete(round.round);
    if (round === this.#judge) this.#judge = undefined;
  }
}

/** The results of the past do not count, because only the state lasts. */
function agrees({ isPast, results, state }: Round, vote: Vote): boolean {
  return (isPast || vote.results === results) && vote.state === (state?.digest ?? null);
}

function agreesWithLeaders(round: Round): boolean {
  return round.votes.size === 0 || agrees(round, leadingVotes(round)[0] as Vote);
}

function placeOf(round: Round, right: readonly Vote[]): string {
  return (right[0] as Vote).results === round.results ? placeOfState(round) : placeOfResult(round, right);
}

/** Returns the largest group of equal votes, and among equally large ones the first. */
function leadingVotes({ votes }: Round): readonly Vote[] {
  const groups = new Map<string, Vote[]>();
  for (const vote of votes.values()) {
    const key = `${vote.results} ${vote.state}`;
    groups.set(key, [...(groups.get(key) ?? []), vote]);
  }
  return [...groups.values()].reduce((best, group) => (group.length > best.length ? group : best));
}

function placeOfState({ index, state }: Round): string {
  const since = state?.sinceIndex ?? 0;
  return `the snapshot of its state after command ${index} differs${since > 0 ? `, and the one before was taken after command ${since}` : ''}`;
}

function placeOfResult({ firstIndex, index, skipped, trail }: Round, right: readonly Vote[]): string {
  const bytes = right.find((vote) => vote.trail !== null)?.trail ?? new Uint8Array(0);
  const theirs = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const at = trail.digests.findIndex(
    (digest, step) => 2 * (skipped + step) < bytes.length && theirs.getUint16(2 * (skipped + step)) !== digest,
  );
  if (at === -1) return `the result of a command up to number ${index} differs`;
  return `the result of command ${firstIndex + skipped + at} (${trail.names[at]}) differs`;
}
