/** The things that any instance can ask of a job, whether or not it schedules the job. */
import type { Client } from '@quorate/client';
import { ZooKeeperError } from '@quorate/protocol';
import { isSameAttempt, type JobRecord } from '@quorate/recipes/internal';
import type { Schedule } from '../../cron/schedule.js';
import { type AbortOptions, signalOf } from '../arguments.js';
import type { Context } from '../context.js';
import { quoted } from '../names.js';
import { HistoryStore } from './history-store.js';
import { JobStore, type StoredJob } from './job-store.js';
import { entriesOf, type PastRun, pastRunOf, type SkippedTimes } from './past-runs.js';

/** The last run of a job, in any instance. */
export interface LastRun extends PastRun {
  /** The number of scheduled times that were skipped since the job was first scheduled. */
  readonly skipped: number;
  /** True if more than `skipped` times were skipped: a long outage is not counted to its end. */
  readonly isLowerBound: boolean;
}

/**
 * A job, as all instances share it. `runNow`, `pause` and `resume` reject with the ZooKeeperError
 * NO_NODE if no instance has ever scheduled it.
 */
export interface JobHandle {
  /** Returns the last run, or undefined if there was none. */
  lastRun(options?: AbortOptions): Promise<LastRun | undefined>;
  /**
   * Returns the last runs in all instances, and the last skipped times, the newest first.
   *
   * A history has at most 16 KiB. Old stacks are dropped first, and then old runs. `error` and
   * `cause` are cut at 1 kB each, and `stack` at 2 kB. Everybody who may read the job's znode can
   * read them. A postponed run has the outcome `failed`. Another instance logs the death of a run
   * when the session of the dead one has ended.
   */
  history(options?: AbortOptions): Promise<(PastRun | SkippedTimes)[]>;
  /**
   * Asks for a run that begins after this call, even if the job is paused. Resolves when the
   * request is stored. Requests that wait together get one run.
   *
   * The run waits for one that is under way, for a scheduled time that is due, and for an instance
   * that schedules the job. In a backlog, scheduled and requested runs alternate. If a failed run
   * waits for its retry, that retry begins now. The schedule and a pause stay as they are.
   */
  runNow(options?: AbortOptions): Promise<void>;
  /**
   * Lets no instance begin a run until `resume`, except for `runNow`. A run in progress goes on.
   * Like `resume`, it resolves when it is stored.
   */
  pause(options?: AbortOptions): Promise<void>;
  /**
   * Ends a pause. `catchUp` decides which of its times still run. Even with `false`, one that is at
   * most a minute old can run if no instance was able to skip it: for example, if none was up and
   * connected, or a dead one's run held the job.
   */
  resume(options?: AbortOptions): Promise<void>;
  isPaused(options?: AbortOptions): Promise<boolean>;
  /**
   * Stops the job in this instance, and deletes all that is stored of it. A run in any instance is
   * aborted, and awaited until `signal` aborts. If that run calls it, it resolves at once, and the
   * job goes afterwards. An instance that still schedules the job begins it anew.
   *
   * One write deletes all, so a caller that dies leaves the job whole. Until a job that has left
   * the code is deleted, the dashboard warns that nobody runs it. `deleteall` of a shell leaves a
   * znode in `job-history`.
   */
  delete(options?: AbortOptions): Promise<void>;
}

/** The jobs of this instance, as a handle needs them. */
interface JobOwner {
  readonly context: Context;
  delete(name: string, signal: AbortSignal | undefined): Promise<void>;
}

export class SharedJob implements JobHandle {
  protected readonly store: JobStore;
  protected readonly historyStore: HistoryStore;
  readonly #owner: JobOwner;
  readonly #name: string;

  /** @param schedule the schedule in this instance, if it has one. */
  constructor(owner: JobOwner, name: string, schedule?: Schedule) {
    const { context } = owner;
    this.#owner = owner;
    this.#name = name;
    this.store = new JobStore(context, name);
    this.historyStore = new HistoryStore(context, name, schedule);
  }

  lastRun(options?: AbortOptions): Promise<LastRun | undefined> {
    return this.#call('lastRun', options, async (client, signal) => {
      const record = (await this.store.readNewest(client, signal))?.record;
      return record?.run && { ...pastRunOf(record.run), skipped: record.skipped, isLowerBound: record.isLowerBound === true };
    });
  }

  history(options?: AbortOptions): Promise<(PastRun | SkippedTimes)[]> {
    return this.#call('history', options, async (client, signal) => {
      const stored = await this.store.readNewest(client, signal);
      return stored === undefined ? [] : entriesOf(await this.historyStore.read(client, stored, signal), stored.record.run);
    });
  }

  runNow(options?: AbortOptions): Promise<void> {
    let before: JobRecord | undefined;
    return this.#call('runNow', options, async (client, signal) => {
      // A request whose answer was lost may wait, or have been served. They are read in that order.
      if (before !== undefined) {
        await client.sync('/', { signal });
        if (await this.store.hasRequest(client, signal)) return;
      }
      const { record } = await this.#find(client, signal);
      if (before !== undefined && record.run !== undefined && !isSameAttempt(before.run, record.run)) return;
      before = record;
      await this.store.request(client, signal);
    });
  }

  pause(options?: AbortOptions): Promise<void> {
    return this.#call('pause', options, async (client, signal) => {
      if (!(await this.#find(client, signal)).isPaused) await this.store.pause(client, signal);
    });
  }

  resume(options?: AbortOptions): Promise<void> {
    return this.#call('resume', options, async (client, signal) => {
      if ((await this.#find(client, signal)).isPaused) await this.store.resume(client, signal);
    });
  }

  isPaused(options?: AbortOptions): Promise<boolean> {
    return this.#call('isPaused', options, async (client, signal) => (await this.store.readNewest(client, signal))?.isPaused === true);
  }

  async delete(options?: AbortOptions): Promise<void> {
    const { sessions } = this.#owner.context;
    return sessions.paced(sessions.admitted(() => this.#owner.delete(this.#name, signalOf('delete', options))));
  }

  /** Returns the record with which this instance begins a job that has none, if it does. */
  protected firstRecord(): JobRecord | undefined {
    return undefined;
  }

  async #call<T>(call: string, options: AbortOptions | undefined, work: (client: Client, signal: AbortSignal) => Promise<T>): Promise<T> {
    const { sessions } = this.#owner.context;
    return sessions.paced(sessions.admitted(() => sessions.run(work, signalOf(call, options))));
  }

  /** Reads the job. An order may come before the first step of this instance has stored it. */
  async #find(client: Client, signal: AbortSignal): Promise<StoredJob> {
    let stored = await this.store.readNewest(client, signal);
    const first = stored === undefined ? this.firstRecord() : undefined;
    if (first !== undefined) {
      await this.store.create(client, first, signal);
      stored = await this.store.read(client, signal);
    }
    if (stored !== undefined) return stored;
    const advice = 'check its name and the root, or start an instance that schedules it';
    throw new ZooKeeperError('NO_NODE', `there is no job ${quoted(this.#name)}: ${advice}`, { path: this.store.path });
  }
}
