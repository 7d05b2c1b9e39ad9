/**
 * Decides what becomes of a task whose data the schema of a worker refuses.
 *
 * A rejected task gives up its key, so during a deployment the next task would overtake one in a
 * new format. A task with a key is therefore postponed instead, again and again for an hour. The
 * machine has no field for that hour, so its beginning is in the text of the task's error.
 *
 * The machine offers a postponed task to the least busy worker, which among idle ones is always the
 * oldest. It offers an interrupted task to the newest. So each round tries both.
 */
import type { Clock } from '@quorate/ports';
import type { Failure } from '@quorate/recipes/internal';
import { dateOf, msOfText } from '../../dates.js';
import type { QueueState, StoredTask } from './machine/state.js';
import type { RunArguments } from './machine/worker-commands.js';

/** The time for which a refused task keeps its key. */
const HOLD_MS = 3_600_000;

/** The pause between two rounds of a task, unless `#pauseMs` spreads them out. */
const PAUSE_MS = 5_000;

/** The least time between the rounds of any two tasks. Each round costs up to three writes. */
const SPACING_MS = 20;

/** The starts of the queue's rate for each round. A round uses up to two of them. */
const STARTS_PER_ROUND = 8;

/** The number of keys in `#overdue`. A forgotten key only waits another hour. */
const OVERDUE_KEYS_MAX = 10_000;

/** The beginning of the error of a held task. A full queue keeps at least 50 characters. */
const MARK = /^refused since (\d{4}-[\d-]+T[\d:.]+Z): /;

export type RefusalStep =
  | { readonly type: 'reject' }
  | { readonly type: 'passOn' }
  | { readonly type: 'hold'; readonly failure: Failure; readonly pauseMs: number; readonly isFirst: boolean };

/** Returns the time since which a task is held; undefined if its last error was no refusal. */
export function refusedSinceMs({ error = '' }: Failure = {}): number | undefined {
  const sinceMs = msOfText(MARK.exec(error)?.[1] ?? '');
  return Number.isNaN(sinceMs) ? undefined : sinceMs;
}

export class Refusals {
  readonly #clock: Clock;
  /**
   * The keys whose hour has run out, each with the queue's newest task of that moment. Tasks up to
   * that one are not held, or a key with fifty invalid tasks would wait for fifty hours.
   */
  readonly #overdue = new Map<string, number>();
  /** The time of the latest round that this worker has planned. */
  #plannedMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  stepAfter(state: QueueState, { member, token }: RunArguments, failure: Failure): RefusalStep {
    const task = state.running.get(state.members.get(member)?.runs.get(token)?.sequence ?? -1);
    const key = task?.extras?.key;
    if (task === undefined || key === undefined || task.sequence <= (this.#overdue.get(key) ?? -1)) return { type: 'reject' };
    const earlierMs = refusedSinceMs(task.extras?.failure);
    const sinceMs = earlierMs ?? task.atMs;
    const leftMs = sinceMs + HOLD_MS - task.atMs;
    if (leftMs <= 0) {
      if (this.#overdue.size === OVERDUE_KEYS_MAX) this.#overdue.clear();
      this.#overdue.set(key, state.lastSequence);
      return { type: 'reject' };
    }
    if (mayPassOn(state, member, task)) return { type: 'passOn' };
    const error = `refused since ${dateOf(sinceMs).toISOString()}: ${failure.error}`;
    return { type: 'hold', failure: { error }, pauseMs: this.#pauseMs(state, leftMs), isFirst: earlierMs === undefined };
  }

  /** Plans the next round, so that many held tasks take little of the writes and of the rate. */
  #pauseMs({ limit }: QueueState, leftMs: number): number {
    const nowMs = this.#clock.now();
    const spacingMs = Math.max(SPACING_MS, (STARTS_PER_ROUND * limit.perMs) / limit.count);
    const pauseMs = Math.min(leftMs, Math.max(PAUSE_MS, Math.max(nowMs, this.#plannedMs) + spacingMs - nowMs));
    this.#plannedMs = Math.max(this.#plannedMs, nowMs + pauseMs);
    return Math.ceil(pauseMs);
  }
}

/** Returns true if there is a newer worker, and the task was not passed on in this round. */
function mayPassOn({ members }: QueueState, member: string, { extras }: StoredTask): boolean {
  return (extras?.interruptions ?? 0) === 0 && [...members.keys()].at(-1) !== member;
}
