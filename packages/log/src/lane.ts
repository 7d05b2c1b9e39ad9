/**
 * The writes to the log (*orders*). They run one at a time, so a crash always leaves a prefix of
 * them. Appends that arrive during a flush are written and flushed together afterwards. Volatile
 * appends are only written, and the next order of another kind flushes them.
 *
 * Each record says how much of the log was flushed before it, so a busy log needs no notes. A note
 * follows the batch that ends a pause, which is often the only one, and the last batch before the
 * next pause.
 */
import type { Clock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import type { Completion, Run } from '@quorate/zab';
import { BATCH_BYTES_MAX } from './limits.js';
import { recordBytes } from './record.js';
import { type Batch, batchOf, type Durability } from './segment-writer.js';
import { finish, type Steps } from './steps.js';
import type { Tasks } from './tasks.js';

interface Append {
  readonly run: Run;
  readonly isVolatile: boolean;
  readonly done: Completion;
}

export type Order = Append | { readonly run: undefined; readonly steps: () => Steps<void> | Iterable<never>; readonly done: Completion };

interface Waiting {
  /** The number of orders that must have completed. */
  readonly count: number;
  readonly done: () => void;
}

interface LaneHost {
  readonly clock: Pick<Clock, 'defer'>;
  readonly tasks: Tasks;
  /** Writes a batch. */
  append(batch: Batch, durability: Durability): Steps<void>;
  /** Returns the steps that flush what is written; undefined if no segment is open. */
  flush(): Steps<void> | undefined;
  /** Returns the steps that note what is flushed; undefined if no note is due. */
  note(): Steps<void> | undefined;
}

export class Lane {
  readonly #host: LaneHost;
  readonly #orders: Order[] = [];
  /** Starts or resumes the work on orders; undefined while that is under way. */
  #wake: (() => void) | undefined = () => this.#host.tasks.run(this.#performOrders(), () => {});
  /** The number of orders since the start. */
  ordered = 0;
  completed = 0;
  /** The reads that wait until a number of orders have completed, in the order of these numbers. */
  readonly #waiting: Waiting[] = [];

  constructor(host: LaneHost) {
    this.#host = host;
  }

  /** Returns the number of the last order that is not an append above `zxid`. */
  countThrough(zxid: Zxid): number {
    return this.completed + 1 + this.#orders.findLastIndex(({ run }) => run === undefined || run.zxid <= zxid);
  }

  /** Waits until this number of orders have completed. */
  *untilCompleted(count: number): Steps<void> {
    if (this.completed < count) yield* finish((done) => this.#waiting.push({ count, done }));
  }

  /** Completes all open orders with the error. */
  fail(error: Error): void {
    for (const { done } of this.#orders.splice(0)) this.#host.tasks.later(() => done(error));
  }

  add(order: Order): void {
    if (this.#host.tasks.refuses(order.done)) return;
    this.ordered++;
    this.#orders.push(order);
    // Everything that is ordered in one turn is written together.
    if (this.#wake !== undefined) this.#host.clock.defer(this.#wake);
    this.#wake = undefined;
  }

  /** Runs until the store closes or fails. */
  *#performOrders(): Steps<never> {
    const nextTurn = (resume: () => void): void => this.#host.clock.defer(resume);
    const nextOrder = (resume: () => void): void => {
      this.#wake = resume;
    };
    let wasIdle = true;
    for (;;) {
      if (this.#orders.length === 0) yield nextOrder;
      const appends = this.#countAppends();
      yield* appends === 0 ? this.#performSteps() : this.#append(appends, wasIdle);
      this.#complete(Math.max(1, appends));
      // The callbacks of those orders may add more.
      if (this.#orders.length === 0) yield nextTurn;
      wasIdle = this.#orders.length === 0;
      const note = wasIdle ? this.#host.note() : undefined;
      if (note !== undefined) yield* note;
    }
  }

  /** Performs the first order, which is not an append. */
  *#performSteps(): Steps<void> {
    const { steps } = this.#orders[0] as Exclude<Order, Append>;
    yield* this.#host.flush() ?? [];
    yield* steps();
  }

  #append(count: number, wasIdle: boolean): Steps<void> {
    const appends = this.#orders.slice(0, count) as Append[];
    const batch = batchOf(appends.map(({ run }) => run));
    if (appends.every(({ isVolatile }) => isVolatile)) return this.#host.append(batch, 'written');
    return this.#host.append(batch, wasIdle ? 'noted' : 'flushed');
  }

  /** Returns how many appends at the head of the lane may be written together. */
  #countAppends(): number {
    let bytes = 0;
    for (let count = 0; ; count++) {
      const run = this.#orders[count]?.run;
      if (run === undefined) return count;
      bytes += recordBytes(run.payloads);
      if (bytes > BATCH_BYTES_MAX && count > 0) return count;
    }
  }

  #complete(count: number): void {
    for (const { done } of this.#orders.splice(0, count)) this.#host.tasks.later(done);
    this.completed += count;
    while (this.#waiting.length > 0 && (this.#waiting[0] as Waiting).count <= this.completed) this.#waiting.shift()?.done();
  }
}
