/**
 * Resumes the application's code piece by piece, so that the event loop turns in between.
 *
 * One answer of a server may settle hundreds of promises. Their callbacks would all run before any
 * socket or timer, and together could outlast the session, although each is short. So the next task
 * runs only when all callbacks of promises have ended, and only while the slice has time left.
 *
 * The tasks of a slice count as one turn for those who gather the calls of a turn into a batch.
 */

/** The time after which a slice takes no further task. A shorter one splits batches of calls. */
const SLICE_MS = 16;

/** After a turn this long, the tasks rest. A ping and its answer need several turns. */
const LONG_TURN_MS = 200;
const REST_MS = 5;

const RESOLVED = Promise.resolve();

type Task = () => void;

/** The event loop of Node, or a simulated one. Browsers lack `nextTick`, and cannot pace. */
export interface EventLoop {
  now(): number;
  setTimer(delayMs: number, task: Task): void;
  /** Runs a task after the sockets have had their turn, as `setImmediate` does. */
  inNextTurn(task: Task): void;
  /** Runs a task before any socket or timer, as `process.nextTick` does. */
  nextTick(task: Task): void;
}

export class Pacer {
  readonly loop: EventLoop;
  /** The waiting tasks: the older ones in reverse order, and the newer ones. */
  #older: Task[] = [];
  #newer: Task[] = [];
  /** The tasks that wait for the end of the slice; undefined between two slices. */
  #held: Task[] | undefined;
  /** The end of the time for slices in this turn of the event loop, once one has begun. */
  #deadlineMs: number | undefined;
  #isOverdue = false;

  constructor(loop: EventLoop) {
    this.loop = loop;
  }

  /** Runs a task after those that were added before it. */
  add(task: Task): void {
    this.#newer.push(task);
    this.#beginSlice();
  }

  /** Runs a task at the end of the slice, or at once if none is under way. */
  readonly afterSlice = (task: Task): void => {
    if (this.#held === undefined) task();
    else this.#held.push(task);
  };

  /** Runs a task after the paced tasks of this turn, and before any socket or timer. */
  readonly atEndOfTurn = (task: Task): void => this.loop.nextTick(() => this.afterSlice(task));

  get #hasTasks(): boolean {
    return this.#older.length + this.#newer.length > 0;
  }

  #beginSlice(): void {
    if (this.#held !== undefined || this.#isOverdue || !this.#hasTasks) return;
    this.#held = [];
    void RESOLVED.then(this.#stepAfterPromises);
  }

  /** Node runs a tick that a microtask has asked for when no microtask is left. */
  readonly #stepAfterPromises = (): void => this.loop.nextTick(this.#step);

  readonly #step = (): void => {
    if (!this.#hasTasks) return this.#endSlice();
    const nowMs = this.loop.now();
    if (this.#deadlineMs === undefined) {
      this.#deadlineMs = nowMs + SLICE_MS;
      this.loop.inNextTurn(this.#onNextTurn);
    }
    this.#isOverdue = nowMs > this.#deadlineMs;
    if (this.#isOverdue) return this.#endSlice();
    if (this.#older.length === 0) [this.#older, this.#newer] = [this.#newer.reverse(), this.#older];
    // The next step is asked for first, because the task may throw.
    void RESOLVED.then(this.#stepAfterPromises);
    (this.#older.pop() as Task)();
  };

  #endSlice(): void {
    for (const task of this.#held ?? []) this.loop.nextTick(task);
    this.#held = undefined;
  }

  readonly #onNextTurn = (): void => {
    if (this.loop.now() > (this.#deadlineMs as number) + LONG_TURN_MS) this.loop.setTimer(REST_MS, this.#renew);
    else this.#renew();
  };

  readonly #renew = (): void => {
    this.#deadlineMs = undefined;
    this.#isOverdue = false;
    this.#beginSlice();
  };
}
