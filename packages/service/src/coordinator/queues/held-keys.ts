/**
 * Keeps the later tasks of a key behind a rejected one. The machine frees the key of a rejected
 * task, so during a deployment the next task would overtake one in a new format. Each worker
 * therefore postpones such a task instead of starting it. When its pause ends, the key is free for
 * a moment, and the machine serves the claims of rejected tasks first (rejected-search.ts).
 */
import type { Clock } from '@quorate/ports';
import type { QueueState, StoredTask } from './machine/state.js';

/** The time for which a rejected task holds up its key. */
const HOLD_MS = 3_600_000;

/**
 * The time for which a rejected task decides about its key. If it has held up the key, no other
 * task does so in the second hour, or fifty invalid tasks would cost fifty hours.
 */
const DECIDES_MS = 2 * HOLD_MS;

/** The bounds of a pause, which grows with the wait. A claim often comes at once. */
const PAUSE_MS_MIN = 100;
const PAUSE_MS_MAX = 5_000;

/**
 * The least time between the ends of any two pauses, because each costs writes. So at most 200
 * pauses of a worker end in a second.
 */
const SPACING_MS = 5;

/** The starts that the queue's rate allows for each pause, of which the pause uses up one. */
const STARTS_PER_PAUSE = 4;

/** The number of outdated entries that the index may have in any case. */
const OUTDATED_MAX = 1_000;

export interface Hold {
  readonly behind: StoredTask;
  readonly pauseMs: number;
}

/** The place up to which the rejected tasks are indexed. */
interface Cursor {
  readonly of: QueueState['rejected'];
  /** An iterator of a `Map` also sees the entries that are added later, until it has ended. */
  tasks: Iterator<StoredTask, undefined>;
  /** The ordinal of the last task that it has passed. */
  through: number;
  count: number;
}

export class HeldKeys {
  readonly #clock: Clock;
  /** The rejected tasks of each key, the oldest first. Some may have left that state. */
  readonly #byKey = new Map<string, Set<StoredTask>>();
  /** The rejected tasks behind which this worker has held one. The state does not record that. */
  readonly #blockers = new WeakSet<StoredTask>();
  #cursor: Cursor | undefined;
  /** The time at which the last spaced pause of this worker ends. */
  #plannedMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns the reason and the pause, if a task that was just assigned must not start yet. */
  holdOf(state: QueueState, task: StoredTask): Hold | undefined {
    const key = task.extras?.key;
    if (key === undefined || state.rejected.size === 0) return undefined;
    this.#index(state);
    const tasks = this.#byKey.get(key);
    for (const behind of tasks ?? []) {
      const ageMs = task.atMs - behind.atMs;
      const decidesMs = this.#blockers.has(behind) ? DECIDES_MS : HOLD_MS;
      if (ageMs >= decidesMs || state.rejected.get(behind.sequence) !== behind) {
        tasks?.delete(behind);
        continue;
      }
      if (ageMs >= HOLD_MS || isAhead(task, behind)) return undefined;
      this.#blockers.add(behind);
      return { behind, pauseMs: this.#pauseMs(state, ageMs) };
    }
    return undefined;
  }

  /** Adds the tasks that were rejected since the last call. */
  #index({ rejected, lastRejected }: QueueState): void {
    if (this.#cursor?.of !== rejected || this.#cursor.count > 2 * rejected.size + OUTDATED_MAX) {
      this.#byKey.clear();
      this.#cursor = { of: rejected, tasks: rejected.values(), through: 0, count: 0 };
    }
    const cursor = this.#cursor;
    while (cursor.through < lastRejected) {
      const task = cursor.tasks.next().value;
      if (task === undefined) {
        // The newest has gone again, so the iterator has ended.
        cursor.tasks = rejected.values();
        cursor.through = lastRejected;
      } else if (task.ordinal > cursor.through) {
        this.#add(task);
        cursor.through = task.ordinal;
        cursor.count++;
      }
    }
  }

  #add(task: StoredTask): void {
    const key = task.extras?.key;
    if (key === undefined) return;
    const tasks = this.#byKey.get(key) ?? new Set();
    // A task that is rejected again goes to the end.
    tasks.delete(task);
    this.#byKey.set(key, tasks.add(task));
  }

  /** Plans a pause, so that many held keys take little of the writes and of the rate. */
  #pauseMs({ limit, members }: QueueState, ageMs: number): number {
    const nowMs = this.#clock.now();
    // All workers share the rate, and each plans by itself.
    const spacingMs = Math.max(SPACING_MS, (members.size * STARTS_PER_PAUSE * limit.perMs) / limit.count);
    this.#plannedMs = Math.min(Math.max(nowMs, this.#plannedMs + spacingMs), nowMs + HOLD_MS);
    const ownMs = Math.min(Math.max(ageMs, PAUSE_MS_MIN), PAUSE_MS_MAX);
    return Math.ceil(Math.min(Math.max(ownMs, this.#plannedMs - nowMs), HOLD_MS - ageMs));
  }
}

/**
 * Returns true if a task comes before a rejected one. That one was at the front of the line, so
 * only a task that was rejected too can do so.
 */
function isAhead(task: StoredTask, rejected: StoredTask): boolean {
  return task.extras?.rejectedBy !== undefined && task.sequence < rejected.sequence;
}
