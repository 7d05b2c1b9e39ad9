/**
 * The work on the state, in the order of the log: entries, restores, snapshots and reads. A turn
 * takes a few steps and then yields to the event loop. While a snapshot is being made, later
 * entries wait here. So the state stands still without being copied.
 */
import type { Clock } from '@quorate/ports';
import type { Steps } from '@quorate/protocol/internal';

/** The number of steps in a turn. */
const TURN_STEPS = 4;
/** The size of waiting entries that counts as one step. */
const STEP_BYTES = 32 * 1024;
/** The size of waiting entries above which a turn no longer yields. */
const BACKLOG_BYTES_MAX = 128 * 1024 * 1024;

interface Job {
  readonly steps: Steps;
  readonly bytes: number;
  next: Job | undefined;
}

interface WorkEvents {
  /** Called at the end of each turn. */
  onTurnEnd(): void;
  /** Called if a job or `onTurnEnd` throws. */
  onFailure(error: unknown): void;
}

export class WorkQueue {
  readonly #clock: Clock;
  readonly #events: WorkEvents;
  #first: Job | undefined;
  #last: Job | undefined;
  #isScheduled = false;
  #isStopped = false;
  /** The size of the entries that wait. */
  backlogBytes = 0;

  constructor(clock: Clock, events: WorkEvents) {
    this.#clock = clock;
    this.#events = events;
  }

  get isIdle(): boolean {
    return this.#first === undefined;
  }

  add(steps: Steps, bytes = 0): void {
    if (this.#isStopped) return;
    const job: Job = { steps, bytes, next: undefined };
    if (this.#last === undefined) this.#first = job;
    else this.#last.next = job;
    this.#last = job;
    this.backlogBytes += bytes;
    this.schedule();
  }

  /** Asks for a turn, even if there is no job. */
  schedule(): void {
    if (this.#isScheduled || this.#isStopped) return;
    this.#isScheduled = true;
    this.#clock.defer(this.#runTurn);
  }

  /** Works at once until the condition holds, or nothing is left. */
  runUntil(condition: () => boolean): void {
    try {
      while (this.#first !== undefined && !condition()) this.#step(this.#first);
    } catch (error) {
      this.#events.onFailure(error);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#first = this.#last = undefined;
    this.backlogBytes = 0;
  }

  readonly #runTurn = (): void => {
    this.#isScheduled = false;
    try {
      let steps = 0;
      while (this.#first !== undefined && (steps < TURN_STEPS || this.backlogBytes > BACKLOG_BYTES_MAX)) steps += this.#step(this.#first);
      if (!this.#isStopped) this.#events.onTurnEnd();
    } catch (error) {
      this.#events.onFailure(error);
    }
    if (this.#first !== undefined) this.schedule();
  };

  /** Takes a step of the first job, and returns its cost in steps. */
  #step(job: Job): number {
    if (job.steps.next().done !== true || this.#isStopped) return 1;
    this.#first = job.next;
    if (job.next === undefined) this.#last = undefined;
    this.backlogBytes -= job.bytes;
    return Math.min(1, (job.bytes + 128) / STEP_BYTES);
  }
}
