/**
 * Everything that the log determines besides the user's state. It is plain data, so the default
 * codec stores it.
 */
import { CRC32_START, type Steps } from '@quorate/protocol/internal';
import type { Format } from '../values/tokens.js';
import { assignEffects, type Effects, lengthOf, noEffects } from './effects.js';
import { type Outcome, sizeOfOutcome } from './outcome.js';
import { type HelloRecord, type Offer, Term, type Terms } from './records.js';
import { missingCommands, noTimers, rewindTimers, type Timers, triggerMonitors } from './timers.js';
import { CROWDED_LIFETIME_MS, dropOldIds, forgetIds, ID_WINDOW_MS, noIds, rewindIds, sizeOfIds, type UsedIds } from './used-ids.js';

/** The silence after which a session ends, unless it holds something. Its replica opens another. */
export const SESSION_IDLE_MS = 600_000;

/** The limits on the outcomes that are kept for ids. They may be exceeded by a tenth. */
const ANSWERS_MAX = 100_000;
const ANSWER_BYTES_MAX = 32 * 1024 * 1024;

export interface Ledger {
  /** The seed of the commands' random numbers. */
  readonly seed: number;
  /** The number of commands that have run, including those that threw. */
  index: number;
  timeMs: number;
  /** The remainder of a CRC-32 over their outcomes. In format 2, a new session restarts it. */
  results: number;
  /** The number of the open round. A round is the commands between two comparisons. */
  round: number;
  /** The `index` at which the open round began. */
  roundIndex: number;
  /** The last comparison of the state, with the size that it found. */
  measured: { readonly index: number; timeMs: number; bytes: number };
  /** The size of the entries since then. */
  unmeasuredBytes: number;
  /** The number of the newest session. Numbers are never used again. */
  lastSession: number;
  readonly sessions: Map<number, Session>;
  readonly ids: UsedIds;
  /** The outcomes of the newest commands with ids, the oldest first. */
  readonly answers: Map<string, Answer>;
  answerBytes: number;
  /** Undefined in format 1. */
  terms: Terms | undefined;
  /** True from format 3 on: stranded timers are kept, and `migrate` may change all that waits. */
  keepsPending: boolean;
  readonly timers: Timers;
  readonly effects: Effects;
  /** The number of positions that migrations have given to effects. */
  readonly movedEffects: number;
}

/** One run of one replica. Its commands are numbered from 1, and applied in that order. */
export interface Session {
  readonly replica: string;
  readonly nonce: number;
  /** The newest version of the machine that the replica has. */
  readonly version: number;
  lastSeenMs: number;
  /** The number of commands whose outcomes the replica is known to have. */
  answered: number;
  /** The outcomes of the later commands, for a replica that skips them by a snapshot. */
  readonly outcomes: Outcome[];
  /**
   * The terms that the replica has offered, and for release 0.10.0 `lastSession` at that time. A
   * snapshot of format 1 may lack them, so they may guide a proposal, but never a rule of the log.
   */
  offer?: { readonly terms: Offer; readonly lastSession: number };
  /** The newest beat. */
  beat?: { readonly number: number; readonly goneAfterMs: number };
  /** A number that grows with each beat, and whenever the replica is counted as gone. */
  pulse?: number;
}

interface Answer {
  readonly name: string;
  timeMs: number;
  readonly outcome: Outcome;
}

export function newLedger(seed: number, timeMs: number): Ledger {
  return {
    seed,
    index: 0,
    timeMs,
    results: CRC32_START,
    round: 1,
    roundIndex: 0,
    measured: { index: 0, timeMs, bytes: 0 },
    unmeasuredBytes: 0,
    lastSession: 0,
    sessions: new Map(),
    ids: noIds(),
    answers: new Map(),
    answerBytes: 0,
    terms: undefined,
    keepsPending: false,
    timers: noTimers(),
    effects: noEffects(),
    movedEffects: 0,
  };
}

export function formatOf(ledger: Ledger | undefined): Format {
  if (ledger?.terms === undefined) return 1;
  return ledger.keepsPending ? 3 : 2;
}

/** Returns the id by which commands know the replica of a session. */
export function idOfReplica({ sessions }: Ledger, session: number): string {
  return `${sessions.get(session)?.replica}#${session}`;
}

/** Returns the commands that the version in force lacks, although timers wait for them. */
export function strandedCommands({ timers, terms }: Ledger): string[] {
  return missingCommands(timers, terms?.[Term.COMMANDS] ?? []);
}

export function idLifetimeOf({ terms }: Ledger): number {
  return terms?.[Term.ID_LIFETIME_MS] ?? Number.POSITIVE_INFINITY;
}

/** Returns the lifetime of ids in a machine that is full of them. */
export function crowdedLifetimeOf(ledger: Ledger): number {
  return Math.min(idLifetimeOf(ledger), CROWDED_LIFETIME_MS);
}

/** Returns true if a command must not run, because it may emit while effectsMax is reached. */
export function mustWaitForEffects({ terms, effects }: Ledger, command: string): boolean {
  return terms !== undefined && effects.count >= terms[Term.EFFECTS_MAX] && effects.emitters.has(command);
}

/** Opens the session that a replica asks for, unless it is open, and notes the replica's offer. */
export function greet(ledger: Ledger, [, , version, replica, nonce, terms]: HelloRecord): void {
  const namesakes = [...ledger.sessions].filter(([, session]) => session.replica === replica);
  let session = namesakes.find(([, each]) => each.nonce === nonce)?.[1];
  if (session === undefined) {
    // The record may be a late copy. So a session that holds something is ended by the next one.
    for (const [number] of namesakes) if (!holds(ledger, number)) endSession(ledger, number);
    expire(ledger);
    session = { replica, nonce, version, lastSeenMs: ledger.timeMs, answered: 0, outcomes: [] };
    ledger.sessions.set(++ledger.lastSession, session);
    // The replica may have replayed the log with repaired code, which has given other results.
    if (ledger.terms !== undefined) ledger.results = CRC32_START;
  }
  if (terms !== undefined) session.offer = { terms, lastSession: ledger.lastSession };
}

/** Returns true if something waits for this session: a monitor, or an effect that it handles. */
export function holds({ timers, effects }: Ledger, session: number): boolean {
  if (timers.monitors.has(session)) return true;
  if (effects.count > 0) for (const queue of effects.queues.values()) if (queue.owner === session && lengthOf(queue) > 0) return true;
  return false;
}

/** Makes the monitors of a session due, and frees its effects for other replicas. */
export function release(ledger: Ledger, session: number): void {
  triggerMonitors(ledger.timers, session, ledger.timeMs);
  assignEffects(ledger.effects, session, []);
}

export function endSession(ledger: Ledger, session: number): void {
  release(ledger, session);
  ledger.sessions.delete(session);
}

/** Drops expired ids, and takes their room off the measured size. */
export function* forget(ledger: Ledger, { lifetimeMs, slotsMax }: { lifetimeMs: number; slotsMax: number }): Steps {
  if (lifetimeMs === Number.POSITIVE_INFINITY) return;
  const before = sizeOfIds(ledger.ids);
  yield* forgetIds(ledger.ids, { nowMs: ledger.timeMs, lifetimeMs }, slotsMax);
  ledger.measured.bytes = Math.max(0, ledger.measured.bytes - before + sizeOfIds(ledger.ids));
}

/** Takes the time back, and with it all that lies after the new time. */
export function* rewind(ledger: Ledger, timeMs: number): Steps {
  ledger.timeMs = timeMs;
  ledger.measured.timeMs = Math.min(ledger.measured.timeMs, timeMs);
  for (const session of ledger.sessions.values()) session.lastSeenMs = Math.min(session.lastSeenMs, timeMs);
  for (const answer of ledger.answers.values()) answer.timeMs = Math.min(answer.timeMs, timeMs);
  rewindTimers(ledger.timers, timeMs);
  yield* rewindIds(ledger.ids, timeMs);
}

export function keepAnswer(ledger: Ledger, id: string, name: string, outcome: Outcome): void {
  // An id whose lifetime is over may still have an answer.
  if (ledger.answers.has(id)) dropAnswer(ledger, id);
  ledger.answers.set(id, { name, timeMs: ledger.timeMs, outcome });
  ledger.answerBytes += id.length + sizeOfOutcome(outcome);
  // Finding the first entry of a Map passes over the deleted ones, so many are dropped at once.
  if (ledger.answers.size > 1.1 * ANSWERS_MAX || ledger.answerBytes > 1.1 * ANSWER_BYTES_MAX) dropOldAnswers(ledger);
}

/** Drops the sessions, ids and answers whose time is over. */
export function expire(ledger: Ledger): void {
  for (const [number, { lastSeenMs }] of ledger.sessions)
    if (ledger.timeMs - lastSeenMs > SESSION_IDLE_MS && !holds(ledger, number)) endSession(ledger, number);
  dropOldIds(ledger.ids, ledger.timeMs);
  dropOldAnswers(ledger);
}

function dropOldAnswers(ledger: Ledger): void {
  const { answers } = ledger;
  for (const [id, { timeMs }] of answers) {
    if (answers.size <= ANSWERS_MAX && ledger.answerBytes <= ANSWER_BYTES_MAX && ledger.timeMs - timeMs <= ID_WINDOW_MS) return;
    dropAnswer(ledger, id);
  }
}

function dropAnswer(ledger: Ledger, id: string): void {
  ledger.answerBytes -= id.length + sizeOfOutcome((ledger.answers.get(id) as Answer).outcome);
  ledger.answers.delete(id);
}
