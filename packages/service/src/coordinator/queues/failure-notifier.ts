/** Calls a worker's `onFailed` for the notices that it takes from the queue. */

import { onAbort, validate } from '@quorate/client/internal';
import { inRootContext } from '@quorate/ports/internal';
import { callbackArgument } from '@quorate/protocol/internal';
import type { AttemptResult } from '../runs/attempt.js';
import { errorOf } from '../runs/failure.js';
import type { LiveRun } from './live-runs.js';
import { NOTICE_DEATHS_MAX, nextNotified } from './machine/notices.js';
import type { FailureNotice, QueueState, WorkerEntry } from './machine/state.js';
import { TurnBatch } from './turn-batch.js';
import type { SessionParts } from './worker-session.js';

/** The argument of `onFailed`. */
export interface FailedTask<T> {
  readonly id: string;
  /** The output of the schema; or the data as it was added, if the schema fails or rejects it. */
  readonly data: T;
  readonly key: string | undefined;
  /** The number of its last attempt. */
  readonly attempt: number;
  /** An error with the name, message and stack of the last one. */
  readonly error: Error;
  /** A signal that aborts before another worker can be called for this failure. */
  readonly signal: AbortSignal;
}

export class FailureNotifier {
  readonly #parts: SessionParts;
  /** The notices that this worker has taken, until the state has their end. */
  readonly #begun = new Set<number>();
  readonly #done: TurnBatch<number>;
  /** The number of commands on their way, each of which takes notices. */
  #asking = 0;

  constructor(parts: SessionParts) {
    this.#parts = parts;
    this.#done = new TurnBatch(parts.context.atEndOfTurn, (done) => void this.#take(done));
  }

  onChange({ notices }: WorkerEntry, state: QueueState): void {
    for (const ordinal of this.#begun) if (!notices.has(ordinal)) this.#begun.delete(ordinal);
    for (const [ordinal, notice] of notices) {
      if (this.#begun.has(ordinal)) continue;
      this.#begun.add(ordinal);
      void this.#notify(ordinal, notice);
    }
    this.#takeIfNext(state);
  }

  flush(): void {
    this.#done.flush();
  }

  #takeIfNext(state: QueueState): void {
    const { member, live } = this.#parts;
    if (this.#asking === 0 && !live.isStopped && nextNotified(state) === member.znode.name) void this.#take([]);
  }

  async #take(done: readonly number[]): Promise<void> {
    const { member } = this.#parts;
    this.#asking++;
    await member.send('takeNotices', { member: member.znode.name, done });
    this.#asking--;
    this.#takeIfNext(member.state as QueueState);
  }

  /** Calls the handler until nothing cuts it short. After a shutdown another worker does. */
  async #notify(ordinal: number, notice: FailureNotice): Promise<void> {
    const { queue, live } = this.#parts;
    let { deaths } = notice;
    let isDone = false;
    const report = ({ cost, end, thrown, reason }: AttemptResult): void => {
      if (end === 'blocked') queue.log.handlerBlocked(notice, reason);
      // The handler itself may be what blocks, so that counts as a death.
      if (cost === 'interruption' || end === 'died' || (end === 'blocked' && ++deaths < NOTICE_DEATHS_MAX)) return;
      if (end !== 'succeeded') queue.log.handlerFailed(notice, thrown === undefined ? reason : thrown.err);
      this.#done.add(ordinal);
      isDone = true;
    };
    const call = (): Promise<void> => this.#callWithLease(notice, report);
    // A handler that may kill the process must not get a task blamed that runs alone.
    while (!isDone && !live.isStopped) await (deaths === 0 ? call() : queue.isolation.run({ queue: queue.name, runs: live }, call));
  }

  /** Resolves after `report`, or if the worker ends first. */
  #callWithLease(notice: FailureNotice, report: (result: AttemptResult) => void): Promise<void> {
    const { member, live } = this.#parts;
    return new Promise((resolve) => {
      const stopListening = onAbort(member.ended, () => resolve());
      const start = (): void => {
        stopListening();
        if (live.isStopped) return resolve();
        live.perform(
          (run, limited) => limited(() => this.#call(notice, run)),
          (result) => resolve(report(result)),
        );
      };
      member.startSoon(() => inRootContext(start));
    });
  }

  async #call({ id, data: json, key, attempt, failure }: FailureNotice, run: LiveRun): Promise<void> {
    const { schema, onFailed } = this.#parts.config;
    const checked = await (async () => validate('its data', schema, JSON.parse(json)))().catch(() => undefined);
    const data: unknown = checked === undefined || checked.issues ? JSON.parse(json) : checked.value;
    await onFailed?.(callbackArgument({ id, data, key, attempt, error: errorOf(failure), signal: run.attempt.signal }));
  }
}
