/**
 * Compares this replica's digests with the votes in the log, round by round.
 *
 * The digests of a majority of the replicas are right. Without a majority, those with the most
 * votes are right, and among equals the first in the log. That is decided once all have voted, or
 * after `VOTES_WAIT_MS`. A replica that is not right stops.
 *
 * Votes stay in the log, so a repaired command would contradict them at every replay. A replica
 * therefore ignores the votes of another correction of the machine.
 */
import type { Clock, Timer } from '@quorate/ports';
import { MachineError } from './machine-error.js';
import type { OrderedLog } from './ordered-log.js';
import { Type, type VoteRecord } from './records.js';
import type { RoundEnd } from './replicated-state.js';

/** The time for which a replica that differs from a vote waits for more votes. */
const VOTES_WAIT_MS = 3_000;
/** The number of undecided rounds that are kept. The digests of later ones cover older ones. */
const ROUNDS_MAX = 64;
/** The number of commands of a round that a vote describes one by one. */
const TRAIL_COMMANDS_MAX = 65_536;
/** The number of replicas that send a trail. Any majority of up to five includes one of them. */
const TRAIL_SENDERS = 3;

const ADVICE =
  'A command must use only its state, arguments and context, and changed commands need a new version. ' +
  'Before you delete any data, read "Divergence" in docs/machines/reference.md of Quorate';

/** The commands of a round that this replica has run. It may have restored the earlier ones. */
interface Trail {
  readonly names: string[];
  /** The low 16 bits of the digest after each command. */
  readonly digests: number[];
}

interface Round extends RoundEnd {
  readonly firstIndex: number;
  /** The number of the round's commands before the trail. */
  readonly skipped: number;
  readonly trail: Trail;
  /** The votes by session, in the order of the log. */
  readonly votes: Map<number, Vote>;
  /** The session under which this replica has last sent its vote. */
  sentIn: number | undefined;
  timer: Timer | undefined;
}

interface Vote {
  readonly replica: string;
  readonly record: VoteRecord;
}

export class Comparison {
  readonly #log: OrderedLog;
  readonly #clock: Clock;
  readonly #correction: number;
  readonly #onDiverged: (error: MachineError) => void;
  readonly #rounds = new Map<number, Round>();
  #trail: Trail = { names: [], digests: [] };
  #firstIndex = 1;
  #skipped = 0;

  constructor(log: OrderedLog, clock: Clock, correction: number, onDiverged: (error: MachineError) => void) {
    this.#correction = correction;
    this.#log = log;
    this.#clock = clock;
    this.#onDiverged = onDiverged;
  }

  /** Forgets all rounds, and continues one that began after `roundIndex` and is at `index`. */
  reset({ roundIndex = 0, index = 0 } = {}): void {
    for (const round of this.#rounds.values()) this.#drop(round);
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
    this.#rounds.set(end.round, { ...end, ...own, votes: new Map(), sentIn: undefined, timer: undefined });
    this.#begin(end.index, 0);
    const old = this.#rounds.get(end.round - ROUNDS_MAX);
    if (old !== undefined && old.timer === undefined) this.#drop(old);
  }

  onVote(session: number, replica: string, record: VoteRecord): void {
    const round = this.#rounds.get(record[1]);
    if (round === undefined || record[5] !== this.#correction) return;
    round.votes.set(session, { replica, record });
    const { replicas } = this.#log;
    const leading = leadingVotes(round);
    const haveAllVoted = replicas.every((name) => [...round.votes.values()].some((vote) => vote.replica === name));
    // A former replica may have been outvoted among more replicas than there are now. So its vote
    // makes no majority against this one.
    const counted = leading.filter((vote) => replicas.includes(vote.replica) || agrees(round, vote.record));
    if (haveAllVoted || new Set(counted.map((vote) => vote.replica)).size * 2 > replicas.length) this.#decide(round);
    else if (!agrees(round, record)) round.timer ??= this.#clock.setTimer(VOTES_WAIT_MS, () => this.#decide(round));
  }

  /** Returns the votes that this replica has not sent under this session. */
  takeVotes(session: number): VoteRecord[] {
    const votes: VoteRecord[] = [];
    for (const round of this.#rounds.values()) {
      if (round.sentIn === session || round.votes.has(session)) continue;
      round.sentIn = session;
      votes.push([Type.VOTE, round.round, round.results, round.state?.digest ?? null, this.#trailBytes(round), this.#correction]);
    }
    return votes;
  }

  /** Returns true if a vote of this session is still missing from the log. */
  owesVote(session: number): boolean {
    for (const { votes } of this.#rounds.values()) if (!votes.has(session)) return true;
    return false;
  }

  /** Lets `takeVotes` return the missing votes again. */
  repeatVotes(): void {
    for (const round of this.#rounds.values()) round.sentIn = undefined;
  }

  #begin(afterIndex: number, skipped: number): void {
    this.#trail = { names: [], digests: [] };
    this.#firstIndex = afterIndex + 1;
    this.#skipped = skipped;
  }

  #trailBytes({ skipped, trail: { digests } }: Round): Uint8Array | null {
    const { replicas, replica, entryBytesMax } = this.#log;
    if (skipped > 0 || !replicas.slice(0, TRAIL_SENDERS).includes(replica)) return null;
    const count = Math.min(digests.length, Math.floor(entryBytesMax / 4));
    const view = new DataView(new ArrayBuffer(2 * count));
    for (let at = 0; at < count; at++) view.setUint16(2 * at, digests[at] as number);
    return new Uint8Array(view.buffer);
  }

  #decide(round: Round): void {
    this.#drop(round);
    const right = leadingVotes(round);
    const { record } = right[0] as Vote;
    if (agrees(round, record)) return;
    const others = right.map(({ replica }) => (replica === this.#log.replica ? 'its own earlier run' : `replica ${replica}`)).join(' and ');
    const place = record[2] === round.results ? placeOfState(round) : placeOfResult(round, right);
    this.#onDiverged(new MachineError('DIVERGED', `replica ${this.#log.replica} has diverged from ${others}: ${place}. ${ADVICE}`));
  }

  #drop(round: Round): void {
    round.timer?.cancel();
    this.#rounds.delete(round.round);
  }
}

function agrees({ results, state }: Round, vote: VoteRecord): boolean {
  return vote[2] === results && vote[3] === (state?.digest ?? null);
}

/** Returns the largest group of equal votes, and among equally large ones the first. */
function leadingVotes({ votes }: Round): readonly Vote[] {
  const groups = new Map<string, Vote[]>();
  for (const vote of votes.values()) {
    const key = `${vote.record[2]} ${vote.record[3]}`;
    groups.set(key, [...(groups.get(key) ?? []), vote]);
  }
  return [...groups.values()].reduce((best, group) => (group.length > best.length ? group : best));
}

function placeOfState({ index, state }: Round): string {
  const since = state?.sinceIndex ?? 0;
  return `the snapshot of its state after command ${index} differs${since > 0 ? `, and the one before was taken after command ${since}` : ''}`;
}

function placeOfResult({ firstIndex, index, skipped, trail }: Round, right: readonly Vote[]): string {
  const bytes = right.find(({ record }) => record[4] !== null)?.record[4] ?? new Uint8Array(0);
  const theirs = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const at = trail.digests.findIndex(
    (digest, step) => 2 * (skipped + step) < bytes.length && theirs.getUint16(2 * (skipped + step)) !== digest,
  );
  if (at === -1) return `the result of a command up to number ${index} differs`;
  return `the result of command ${firstIndex + skipped + at} (${trail.names[at]}) differs`;
}
