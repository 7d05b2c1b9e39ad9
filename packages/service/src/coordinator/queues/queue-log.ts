/** The lines that a queue logs, and the count of what they say about tasks. */
import type { Context } from '../context.js';
import { quoted } from '../names.js';
import { textOf } from '../runs/failure.js';
import type { LeftWorker } from './machine/queue-machine.js';
import { USED_IDS_MAX } from './machine/tasks.js';

/** The least time between two lines about the same lasting trouble. */
const REPEAT_MS = 60_000;

interface LoggedRun {
  readonly id: string;
  readonly attempt: number;
}

export class QueueLog {
  readonly #context: Context;
  readonly #queue: string;
  readonly #subject: string;
  readonly #lastMs = new Map<string, number>();
  #dropped = 0;

  constructor(context: Context, queue: string) {
    this.#context = context;
    this.#queue = queue;
    this.#subject = `the queue ${quoted(queue)}`;
  }

  failed(run: LoggedRun, err: unknown, pauseMs: number | undefined): void {
    this.#context.metrics?.mishap(this.#queue, pauseMs === undefined ? 'failed' : 'retried');
    if (pauseMs === undefined) this.#ofTask('error', run, `has failed in attempt ${run.attempt}, which was its last`, { err });
    else this.#ofTask('warn', run, `has failed in attempt ${run.attempt}, and is tried again in ${pauseMs} ms`, { err });
  }

  rejected(run: LoggedRun, err: unknown): void {
    this.#context.metrics?.mishap(this.#queue, 'rejected');
    this.#ofTask('error', run, 'is rejected, and kept: deploy a schema that accepts it, or remove it', { err });
  }

  interrupted(run: LoggedRun, reason: string, err: unknown): void {
    this.#context.metrics?.mishap(this.#queue, 'interrupted');
    this.#ofTask('warn', run, 'was interrupted, and will run again', err === undefined ? { reason } : { reason, err });
  }

  workerDied(left: LeftWorker | undefined): void {
    if (left === undefined || left.runs === 0) return;
    const { host, pid, runs, failed, dropped } = left;
    const { logger, metrics } = this.#context;
    metrics?.mishap(this.#queue, 'abandoned', failed === undefined ? runs : runs - 1);
    if (failed !== undefined) metrics?.mishap(this.#queue, 'failed');
    const fields = { queue: this.#queue, instance: { host, pid } };
    const worker = `the instance ${quoted(`${host}:${pid}`)} has died, or has lost its session`;
    const advice = 'see whether it ends its process, or blocks it for longer than a session lasts';
    if (failed === undefined) logger.warn({ ...fields, tasks: runs }, `${worker}, so its tasks of ${this.#subject} run again`);
    else
      logger.error({ ...fields, task: failed }, `the task ${quoted(failed)} of ${this.#subject} has failed: again, ${worker}: ${advice}`);
    this.dropped(dropped);
  }

  dropped(count: number): void {
    this.#dropped += count;
    if (count === 0 || !this.#isDue('dropped')) return;
    const fact = `${this.#subject} has dropped its oldest failed tasks, ${this.#dropped} so far`;
    this.#warn(`${fact}: retry or remove failed tasks, or raise failedMax`);
  }

  idsForgotten(): void {
    if (this.#isDue('ids'))
      this.#warn(`${this.#subject} forgets ids before their time, because it keeps ${USED_IDS_MAX}: lower idLifetimeMs`);
  }

  overdue(timeoutMs: number): void {
    this.#warn(`tasks of ${this.#subject} were still running ${timeoutMs} ms after stop(), and are aborted`);
  }

  cannotJoin(err: unknown): void {
    const message = `this instance cannot work on ${this.#subject}, and keeps trying: ${textOf(err)}`;
    if (this.#isDue('join')) this.#context.logger.error({ err, queue: this.#queue }, message);
  }

  #ofTask(level: 'warn' | 'error', { id, attempt }: LoggedRun, what: string, fields: object): void {
    this.#context.logger[level]({ ...fields, queue: this.#queue, task: id, attempt }, `the task ${quoted(id)} of ${this.#subject} ${what}`);
  }

  #warn(message: string): void {
    this.#context.logger.warn({ queue: this.#queue }, message);
  }

  #isDue(trouble: string): boolean {
    const nowMs = this.#context.sessions.clock.now();
    if (nowMs < (this.#lastMs.get(trouble) ?? -Infinity) + REPEAT_MS) return false;
    this.#lastMs.set(trouble, nowMs);
    return true;
  }
}
