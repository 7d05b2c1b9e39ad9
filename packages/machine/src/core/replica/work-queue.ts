/**
 * The work on the two copies of the state. Each copy has a lane of jobs, in the order of the log. A
 * turn gives each lane a short time, and then yields to the event loop. So a long job in one lane
 * holds up neither the other lane nor the process.
 */
import type { Clock, Timer } from '@quorate/ports';
import type { Steps } from '@quorate/protocol/internal';

/**
 * The share of each lane in a turn. A step is never interrupted, and the number of steps ends a
 * turn under a clock that stands still. Short turns of the live copy would split up its batches.
 */
const LIVE_SLICE: Slice = { ms: 8, steps: 4 };
const TRAILING_SLICE: Slice = { ms: 1, steps: 16 };
/** The size of waiting entries that counts as one step. */
const STEP_BYTES = 32 * 1024;
/** A lane gets one more slice in each turn for every so many bytes of waiting entries. */
const BACKLOG_BYTES_PER_SLICE = 8 * 1024 * 1024;
const SLICES_MAX = 16;
/** The longest pause of the trailing copy after a step that has exceeded its slice. */
const PAUSE_MS_MAX = 50;

interface Slice {
  readonly ms: number;
  readonly steps: number;
}

interface Job {
  readonly steps: Steps;
  readonly bytes: number;
  next: Job | undefined;
}

export class Lane {
  readonly #wake: () => void;
  #first: Job | undefined;
  #last: Job | undefined;
  #isStopped = false;
  /** The size of the entries that wait. */
  backlogBytes = 0;

  constructor(wake: () => void) {
    this.#wake = wake;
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
    this.#wake();
  }

  /** Adds a job of one step. */
  addTask(task: () => void): void {
    this.add(once(task));
  }

  /** Takes a step of the first job, and returns its cost in steps. */
  step(): number {
    const job = this.#first as Job;
    if (job.steps.next().done !== true || this.#isStopped) return 1;
    this.#first = job.next;
    if (job.next === undefined) this.#last = undefined;
    this.backlogBytes -= job.bytes;
    return Math.min(1, (job.bytes + 128) / STEP_BYTES);
  }

  stop(): void {
    this.#isStopped = true;
    this.#first = this.#last = undefined;
    this.backlogBytes = 0;
  }
}

interface WorkEvents {
  /** Called at the end of each turn. */
  onTurnEnd(): void;
  /** Called if a job or `onTurnEnd` throws. */
  onFailure(error: unknown): void;
}

export class WorkQueue {
  readonly live = new Lane(() => this.schedule());
  readonly trailing = new Lane(() => this.schedule());
  readonly #clock: Clock;
  readonly #events: WorkEvents;
  #isScheduled = false;
  #isStopped = false;
  #sliceEndMs = 0;
  #pauseEndMs = Number.NEGATIVE_INFINITY;
  #pause: Timer | undefined;
  /**
   * True if the trailing copy pauses after each slice, for as long as it has exceeded it. A call
   * needs many turns of the loop, and while the garbage collector marks, every step is slow.
   */
  pauses = false;

  constructor(clock: Clock, events: WorkEvents) {
    this.#clock = clock;
    this.#events = events;
  }

  /** Returns true if the lane that is working has used up its time. */
  readonly isTurnOver = (): boolean => this.overrunMs >= 0;

  /** The time by which the lane that is working has exceeded its slice. */
  get overrunMs(): number {
    return this.#clock.now() - this.#sliceEndMs;
  }

  /** Asks for a turn, even if there is no job. */
  readonly schedule = (): void => {
    if (this.#isScheduled || this.#isStopped) return;
    this.#isScheduled = true;
    this.#clock.defer(this.#runTurn);
  };

  /** Does the work of a turn at once. A caller that waits for the trailing copy keeps no pause. */
  work({ keepsPause = false } = {}): void {
    try {
      const startMs = this.#clock.now();
      this.#runLane(this.live, LIVE_SLICE, startMs);
      if (this.trailing.isIdle) return;
      const nowMs = this.#clock.now();
      // A live job that goes on may be waiting for the trailing copy too.
      if (keepsPause && this.live.isIdle && nowMs < this.#pauseEndMs) return;
      // The trailing copy gets more time than the live one, or it could never catch up.
      this.#runLane(this.trailing, TRAILING_SLICE, nowMs + (nowMs - startMs));
      if (this.pauses) this.#pauseEndMs = this.#clock.now() + Math.min(this.overrunMs, PAUSE_MS_MAX);
    } catch (error) {
      this.#events.onFailure(error);
    }
  }

  stop(): void {
    this.#isStopped = true;
    this.#pause?.cancel();
    this.live.stop();
    this.trailing.stop();
  }

  readonly #runTurn = (): void => {
    this.work({ keepsPause: true });
    this.#isScheduled = false;
    try {
      if (!this.#isStopped) this.#events.onTurnEnd();
    } catch (error) {
      this.#events.onFailure(error);
    }
    if (this.live.isIdle && this.trailing.isIdle) return;
    const pauseMs = this.#pauseEndMs - this.#clock.now();
    if (!this.live.isIdle || !this.pauses || (pauseMs <= 0 && !this.isTurnOver())) return this.schedule();
    this.#pause ??= this.#clock.setTimer(Math.max(0, Math.ceil(pauseMs)), () => {
      this.#pause = undefined;
      this.schedule();
    });
  };

  /** @param fromMs the time from which the slice counts. */
  #runLane(lane: Lane, slice: Slice, fromMs: number): void {
    const slices = Math.min(SLICES_MAX, 1 + Math.floor(lane.backlogBytes / BACKLOG_BYTES_PER_SLICE));
    this.#sliceEndMs = fromMs + slices * slice.ms;
    for (let steps = 0; !lane.isIdle && steps < slices * slice.steps && (steps === 0 || !this.isTurnOver()); ) steps += lane.step();
  }
}

function* once(task: () => void): Steps {
  task();
  yield* [];
}
