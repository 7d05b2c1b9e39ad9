/**
 * Everything that the log determines besides the user's state. It is plain data, so the default
 * codec stores it.
 */
import { CRC32_START } from '@quorate/protocol/internal';
import { type Outcome, sizeOfOutcome } from './outcome.js';
import { dropOldIds, ID_WINDOW_MS, noIds, type UsedIds } from './used-ids.js';

/** The time without an entry after which a session ends. Its replica then opens another. */
const SESSION_IDLE_MS = 600_000;

/** The limits on the outcomes that are kept for ids. They may be exceeded by a tenth. */
const ANSWERS_MAX = 100_000;
const ANSWER_BYTES_MAX = 32 * 1024 * 1024;

export interface Ledger {
  /** The seed of the commands' random numbers. */
  readonly seed: number;
  /** The number of commands that have run, including those that threw. */
  index: number;
  timeMs: number;
  /** The remainder of a CRC-32 over the outcomes of all these commands. */
  results: number;
  /** The number of the open round. A round is the commands between two comparisons. */
  round: number;
  /** The `index` at which the open round began. */
  roundIndex: number;
  /** The last comparison of the state, with the size that it found. */
  measured: { readonly index: number; readonly timeMs: number; readonly bytes: number };
  /** The size of the entries since then. */
  unmeasuredBytes: number;
  /** The number of the newest session. Numbers are never used again. */
  lastSession: number;
  readonly sessions: Map<number, Session>;
  readonly ids: UsedIds;
  /** The outcomes of the newest commands with ids, the oldest first. */
  readonly answers: Map<string, Answer>;
  answerBytes: number;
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
}

interface Answer {
  readonly name: string;
  readonly timeMs: number;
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
  };
}

export function keepAnswer(ledger: Ledger, id: string, name: string, outcome: Outcome): void {
  ledger.answers.set(id, { name, timeMs: ledger.timeMs, outcome });
  ledger.answerBytes += id.length + sizeOfOutcome(outcome);
  // Finding the first entry of a Map passes over the deleted ones, so many are dropped at once.
  if (ledger.answers.size > 1.1 * ANSWERS_MAX || ledger.answerBytes > 1.1 * ANSWER_BYTES_MAX) dropOldAnswers(ledger);
}

/** Drops the sessions, ids and answers whose time is over. */
export function expire(ledger: Ledger): void {
  for (const [number, { lastSeenMs }] of ledger.sessions) if (ledger.timeMs - lastSeenMs > SESSION_IDLE_MS) ledger.sessions.delete(number);
  dropOldIds(ledger.ids, ledger.timeMs);
  dropOldAnswers(ledger);
}

function dropOldAnswers(ledger: Ledger): void {
  const { answers } = ledger;
  for (const [id, { timeMs, outcome }] of answers) {
    if (answers.size <= ANSWERS_MAX && ledger.answerBytes <= ANSWER_BYTES_MAX && ledger.timeMs - timeMs <= ID_WINDOW_MS) return;
    answers.delete(id);
    ledger.answerBytes -= id.length + sizeOfOutcome(outcome);
  }
}
