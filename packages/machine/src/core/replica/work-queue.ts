/**
 * A cooperative scheduler for the work on a replica's two copies of the state (state-copies.ts).
 * The *live* copy answers calls. The *trailing* copy repeats each entry in the background, and is
 * used for digests and snapshots.
 *
 * Each copy has a *lane*, a FIFO queue of jobs. A job is a generator, and a *step* runs it to its
 * next `yield`. A *turn* gives the live lane and then the trailing lane a time *slice*, and yields
 * to the event loop. So a long job holds up neither the other lane nor the process.
 *
 * Invariants, checked after each step in packages/machine/test/invariants/work-queue.test.ts:
 *
 * 1. A lane finishes each job before it begins the next, so entries apply in the order of the log.
 * 2. A lane's `backlogBytes` is the total size of its unfinished jobs.
 * 3. While a lane has a job, a turn is scheduled, or a timer will schedule one.
 * 4. A lane with a job takes at least one step in each turn. Only the trailing lane may be left
 *    out, by its throttle (`pauses`), and never in a direct call of `work` or while a live job is
 *    unfinished. Either may be waiting for the trailing copy, and would spin.
 * 5. After its first step in a turn, a lane begins no step beyond the end of its slice.
 * 6. After `stop`, no step runs.
 *
 * The constants trade latency against throughput, and none affects the replicated state. Their
 * exact values are judgements. `npm run bench` shows the effect of a change on machines.
 */
import type { Clock, Timer } from '@quorate/ports';
import type { Steps } from '@quorate/protocol/internal';

/**
 * The slice of the live lane, long enough to apply a usual batch of commands in one turn. A shorter
 * slice answers only a part of the batch, whose callers then send small batches of their own: 1 ms
 * halves the throughput through a client. A longer slice delays all other work of the process. Four
 * steps cover 128 KiB of entries. Fewer steps split batches too, and more delay other work.
 */
const LIVE_SLICE: Slice = { ms: 8, steps: 4 };

/**
 * The slice of the trailing lane. A call needs about eight turns of the event loop, and may wait
 * for this slice in each, so a longer one raises the tail latency during a snapshot. With less time
 * or fewer steps, snapshots and digests take longer.
 */
const TRAILING_SLICE: Slice = { ms: 1, steps: 16 };

/**
 * The total size of finished entries that counts as one step, so that small entries share a turn.
 * It scales the `steps` of both slices: a smaller value splits batches, and a larger one leaves it
 * to the clock alone to end a turn.
 */
const STEP_BYTES = 32 * 1024;

/**
 * The backlog for which a lane gets one more slice in each turn, so that it catches up beside a
 * busy application. With a smaller value, ordinary bursts make turns long. With a larger one, more
 * entries pile up in memory before the lane speeds up.
 */
const BACKLOG_BYTES_PER_SLICE = 8 * 1024 * 1024;

/**
 * The most slices that a lane gets in a turn, which is 128 ms for the live lane. A larger value
 * blocks the event loop, and so the heartbeats, for longer. A smaller one slows the catching up.
 */
const SLICES_MAX = 16;

/**
 * The longest pause of the trailing lane after it has overrun its slice. It is of the order of one
 * step during garbage collection, which takes tens of milliseconds. With shorter pauses, a call
 * meets several such steps. With longer ones, slow commands leave the trailing copy further behind.
 */
const PAUSE_MS_MAX = 50;

/** The limits of a lane in one turn. The first one reached ends the slice. */
interface Slice {
  /** The time limit. A step is never interrupted, so it may overrun this limit. */
  readonly ms: number;
  /** The limit on steps, which ends a slice even under a virtual clock that stands still. */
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
  /** The total size of the log entries whose jobs are unfinished. */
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

  /**
   * Runs one step of the first job, and returns its cost against `Slice.steps`. The cost is 1, or a
   * fraction for the last step of a small job. The lane must not be idle.
   */
  step(): number {
    const job = this.#first as Job;
    if (job.steps.next().done !== true || this.#isStopped) return 1;
    this.#first = job.next;
    if (job.next === undefined) this.#last = undefined;
    this.backlogBytes -= job.bytes;
    // Each job is charged 128 bytes extra, so 256 empty jobs make a step. Without a charge, any
    // number of them could run in one turn. A much larger charge would split batches.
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
  /** Called if a job or `onTurnEnd` throws. The owner must call `stop`, or the next job runs. */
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
  /** The time until which the trailing lane is throttled. */
  #pauseEndMs = Number.NEGATIVE_INFINITY;
  #pause: Timer | undefined;
  /**
   * True if the trailing lane is throttled: after each slice, it pauses for as long as it has
   * overrun that slice. While the garbage collector marks, every step is slow, and a call would
   * otherwise wait for one such step in each of its turns. The replica sets this once it is open.
   */
  pauses = false;

  constructor(clock: Clock, events: WorkEvents) {
    this.#clock = clock;
    this.#events = events;
  }

  /** Returns true if the lane that is working has used up its time. */
  readonly isTurnOver = (): boolean => this.overrunMs >= 0;

  /** The time by which the working lane has overrun its slice; negative while it has time left. */
  get overrunMs(): number {
    return this.#clock.now() - this.#sliceEndMs;
  }

  /** Asks for a turn, even if there is no job. */
  readonly schedule = (): void => {
    if (this.#isScheduled || this.#isStopped) return;
    this.#isScheduled = true;
    this.#clock.defer(this.#runTurn);
  };

  /**
   * Runs a slice of each lane now. Direct calls ignore the trailing lane's throttle, because their
   * caller, such as the reader of a snapshot, is waiting for the trailing copy.
   *
   * @param keepsPause true to obey the throttle, as a scheduled turn does.
   */
  work({ keepsPause = false } = {}): void {
    try {
      const startMs = this.#clock.now();
      this.#runLane(this.live, LIVE_SLICE, startMs);
      if (this.trailing.isIdle) return;
      const nowMs = this.#clock.now();
      // An unfinished live job may be waiting for the trailing copy, so it lifts the throttle.
      if (keepsPause && this.live.isIdle && nowMs < this.#pauseEndMs) return;
      // The trailing lane gets the time that the live lane has just used, plus its own slice. It
      // repeats the same commands, and could otherwise never catch up.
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
    // Only throttled work is left. Calls can pass until the timer fires.
    this.#pause ??= this.#clock.setTimer(Math.max(0, Math.ceil(pauseMs)), () => {
      this.#pause = undefined;
      this.schedule();
    });
  };

  /** @param fromMs the time from which the slice counts. */
  #runLane(lane: Lane, slice: Slice, fromMs: number): void {
    const slices = Math.min(SLICES_MAX, 1 + Math.floor(lane.backlogBytes / BACKLOG_BYTES_PER_SLICE));
    this.#sliceEndMs = fromMs + slices * slice.ms;
    for (let steps = 0; !lane.isIdle && steps < slices * slice.steps && (steps === 0 || !this.isTurnOver());) steps += lane.step();
  }
}

function* once(task: () => void): Steps {
  task();
  yield* [];
}
