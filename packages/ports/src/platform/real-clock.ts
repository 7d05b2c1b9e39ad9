import type { Clock, Timer } from '../clock.js';
import { createNativeCrc32 } from './native-crc32.js';
import { nextTick } from './next-tick.js';
import { Pacer } from './pacer.js';
import { time } from './platform.js';
import { memoryLimits, memoryUsage } from './process-memory.js';
import { withRuntime } from './runtime.js';

const pacer = new Pacer({
  now: time.monotonicNow,
  setTimer: (delayMs, task) => time.setTimeout(task, delayMs),
  inNextTurn: macrotask,
  nextTick,
});

/** The time of the platform. */
export const realClock: Clock = withRuntime(createRealClock(), { pacer, memoryLimits, memoryUsage, nativeCrc32: createNativeCrc32() });

/**
 * The longest delay of a platform's timer (2^31 − 1 ms). A longer one would fire at once, so it is
 * divided into several timers.
 */
const LEG_MS = 2_147_483_647;

/**
 * The time for which deferred tasks may follow one another, in milliseconds. Then the platform gets
 * its turn for sockets and timers.
 */
const TURN_MS_MAX = 4;

/** The number of tasks that run between two reads of the clock. */
const TASKS_PER_LOOK = 4;

/** Queues microtasks. Node's `queueMicrotask` costs several times as much. */
const RESOLVED = Promise.resolve();

/** A task in the queue. A linked list allocates less than an array, for the few tasks of a turn. */
interface Deferred {
  readonly task: () => void;
  next: Deferred | undefined;
}

function createRealClock(): Clock {
  let oldest: Deferred | undefined;
  let newest: Deferred | undefined;
  let scheduled = false;
  let turnStart = 0;
  let turnOpen = false;
  /** The last reading of the clock, by anybody. A task that works in slices reads it itself. */
  let lastNow = 0;

  const now = (): number => (lastNow = time.monotonicNow());

  const openTurn = (): void => {
    if (turnOpen) return;
    turnOpen = true;
    turnStart = now();
    macrotask(closeTurn);
  };

  const closeTurn = (): void => {
    turnOpen = false;
  };

  let looks = 0;
  /**
   * Returns true if the turn has lasted too long. It does not look at the time at every call,
   * because that costs more than most tasks do.
   */
  const isLate = (): boolean => {
    looks++;
    return (looks % TASKS_PER_LOOK === 0 ? now() : lastNow) - turnStart > TURN_MS_MAX;
  };

  /**
   * Runs the deferred tasks, microtask after microtask. Yields to the platform once the turn has
   * lasted too long.
   */
  const drain = (): void => {
    openTurn();
    const last = newest;
    let deferred: Deferred;
    try {
      // One batch can have as many tasks as there are connections.
      do {
        deferred = oldest as Deferred;
        const { task, next } = deferred;
        oldest = next;
        // A dead link in the old generation would keep all later ones alive.
        deferred.next = undefined;
        if (next === undefined) newest = undefined;
        task();
      } while (deferred !== last && !isLate());
    } catch (error) {
      // The error is an uncaught exception, as that of a timer is, and not a rejection.
      time.queueMicrotask(() => {
        throw error;
      });
    }
    if (oldest !== undefined) schedule();
    else scheduled = false;
  };

  const drainAfterSlice = (): void => pacer.afterSlice(drain);

  const schedule = (): void => {
    scheduled = true;
    if (turnOpen && isLate()) return macrotask(drain);
    openTurn();
    void RESOLVED.then(drainAfterSlice);
  };

  return {
    now,
    wallNow: time.wallNow,
    setTimer: (delayMs, task) => new RealTimer(delayMs, task),
    defer(task) {
      const deferred: Deferred = { task, next: undefined };
      if (newest === undefined) oldest = deferred;
      else newest.next = deferred;
      newest = deferred;
      if (!scheduled) schedule();
    },
  };
}

/** Runs a task in a later turn of the event loop, after all pending callbacks of promises. */
export function macrotask(task: () => void): void {
  if (time.setImmediate) time.setImmediate(task);
  else time.setTimeout(task, 0);
}

/** Runs a task after the paced tasks of this turn, and before any socket or timer. Needs Node. */
export function atEndOfTurn(task: () => void): void {
  pacer.atEndOfTurn(task);
}

class RealTimer implements Timer {
  #handle: unknown;
  #leftMs: number;
  readonly #task: () => void;
  #isBackground = false;

  constructor(delayMs: number, task: () => void) {
    this.#leftMs = Math.max(0, delayMs);
    this.#task = task;
    this.#arm();
  }

  cancel(): void {
    time.clearTimeout(this.#handle);
  }

  unref(): void {
    this.#isBackground = true;
    unrefHandle(this.#handle);
  }

  #arm(): void {
    const legMs = Math.min(this.#leftMs, LEG_MS);
    this.#leftMs -= legMs;
    this.#handle = time.setTimeout(() => (this.#leftMs > 0 ? this.#arm() : this.#task()), legMs);
    if (this.#isBackground) unrefHandle(this.#handle);
  }
}

/**
 * Lets the process end although a timer is pending. Browsers keep no process alive for a timer, and
 * their timers are numbers.
 */
function unrefHandle(handle: unknown): void {
  (handle as { unref?(): void }).unref?.();
}
