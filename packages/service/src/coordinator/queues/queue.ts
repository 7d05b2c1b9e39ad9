/** The calls of a queue. Each object has its own schema and options. */
import { type StandardSchema, unlessAborted } from '@quorate/client/internal';
import { checkFunction, checkMs, checkOneOf, checkOptions, checkString, checkWhole } from '@quorate/protocol/internal';
import { KEY_LENGTH_MAX, TASK_STATES, type TaskCounts, type TaskState } from '@quorate/recipes/internal';
import { type AbortOptions, signalOf } from '../arguments.js';
import type { Context } from '../context.js';
import { boundsOf, type Limit, UNBOUNDED } from '../limits/limit.js';
import { RETRY_OPTIONS, retryRulesOf } from '../runs/retries.js';
import { take } from '../take.js';
import type { QueueState } from './machine/state.js';
import { find } from './machine/tasks.js';
import type { OpenQueue } from './open-queue.js';
import { type AddOptions, Producer, type ProducerSettings } from './producer.js';
import type { AddedTask } from './task-submitter.js';
import { countsOf, infoOf, type TaskInfo } from './views.js';
import type { QueueWorker, TaskRun, WorkerConfig, WorkOptions } from './worker.js';

const ATTEMPTS = 5;
const CONCURRENCY_MAX = 10_000;
const LIST_MAX = 1_000;

export interface QueueOptions extends AbortOptions {
  /** A limit for all workers of the queue together. The strictest among them holds. */
  readonly limit?: Limit | undefined;
  /** The number of tasks at which `add` rejects with FULL. The default is 2,000,000. */
  readonly tasksMax?: number | undefined;
  /** The size of the tasks at which `add` rejects with FULL. The default is 256 MiB. */
  readonly bytesMax?: number | undefined;
  /** The number of failed tasks that are kept. The default is 10,000. */
  readonly failedMax?: number | undefined;
  /** The time for which an id is refused after its task has succeeded. The default is a day. */
  readonly idLifetimeMs?: number | undefined;
}

/** Tasks that the instances of a service share. Producers add inputs of the schema. */
export interface Queue<T, Input = T> {
  /**
   * Adds a task. Once this has resolved, the task runs at least once.
   *
   * @throws RecipeError INVALID_DATA or FULL: nothing was done.
   * @throws RecipeError LOST or DISPOSED, or the signal's reason: the task may have been added.
   */
  add(data: Input, options?: AddOptions): Promise<AddedTask>;
  /** Runs tasks in this instance until the worker is stopped. Their errors go to the logger. */
  work(task: (run: TaskRun<T>) => unknown, options?: WorkOptions): QueueWorker;
  /** Drops a task that has not ended, and aborts it if it runs. Returns false if there is none. */
  cancel(id: string, options?: AbortOptions): Promise<boolean>;
  /** Gives a failed or rejected task all its attempts again. Returns false if there is none. */
  retry(id: string, options?: AbortOptions): Promise<boolean>;
  /** Drops a failed or rejected task. Returns false if there is none. */
  remove(id: string, options?: AbortOptions): Promise<boolean>;
  /** Lets no instance get a further task, until `resume`. Tasks can still be added. */
  pause(options?: AbortOptions): Promise<void>;
  resume(options?: AbortOptions): Promise<void>;
  isPaused(options?: AbortOptions): Promise<boolean>;
  counts(options?: AbortOptions): Promise<TaskCounts>;
  /** Returns a task, or undefined if it has succeeded or is unknown. */
  find(id: string, options?: AbortOptions): Promise<TaskInfo | undefined>;
  /** Returns the tasks that have been in a state for longest: 100, or `limit` up to 1,000. */
  list(state: TaskState, options?: AbortOptions & { readonly limit?: number | undefined }): Promise<TaskInfo[]>;
}

export type QueueSettings = ProducerSettings & Pick<WorkerConfig, 'bounds' | 'failedMax'>;

/** @throws TypeError if an option is invalid. */
export function queueSettingsOf(schema: StandardSchema, options: QueueOptions): QueueSettings {
  checkOptions('queue', options, ['limit', 'tasksMax', 'bytesMax', 'failedMax', 'idLifetimeMs', 'signal']);
  const { limit, tasksMax = 2_000_000, bytesMax = 256 * 1024 * 1024, failedMax = 10_000, idLifetimeMs = 86_400_000 } = options;
  checkWhole('tasksMax', tasksMax, 1);
  checkWhole('bytesMax', bytesMax, 1);
  checkWhole('failedMax', failedMax, 0);
  checkMs('idLifetimeMs', idLifetimeMs);
  return { schema, tasksMax, bytesMax, failedMax, idLifetimeMs, bounds: limit === undefined ? UNBOUNDED : boundsOf('limit', limit) };
}

/** @param checkOpen throws RecipeError DISPOSED once the coordinator is closing. */
export function queueOf<T, Input>(context: Context, queue: OpenQueue, settings: QueueSettings, checkOpen: () => void): Queue<T, Input> {
  const { sessions, telemetry } = context;
  const { replica } = queue.group;
  const producer = new Producer(context, queue, settings);

  /** Makes a call after the tasks that were added before it. */
  const call = async <Result>(signal: AbortSignal | undefined, begin: () => Promise<Result>): Promise<Result> => {
    signal?.throwIfAborted();
    queue.submitter.flush();
    return unlessAborted(begin(), { signal }).catch(sessions.explain);
  };
  const read = <Result>(signal: AbortSignal | undefined, query: (state: QueueState) => Result): Promise<Result> =>
    call(signal, () => replica.flushed().then(() => replica.read(query)));
  const change = (name: 'cancel' | 'retry' | 'remove') => async (id: string, options?: AbortOptions) => {
    checkString('the id of a task', id);
    const signal = signalOf(name, options);
    return id.length <= KEY_LENGTH_MAX && call(signal, () => replica.submit(name, id));
  };

  return {
    add: (data, options) =>
      telemetry.observe('queue.add', queue.name, () => {
        const added = producer.add(data, options, telemetry.traceContext());
        return typeof options?.signal?.throwIfAborted === 'function' ? unlessAborted(added, options).catch(sessions.explain) : added;
      }),
    work(work, options = {}) {
      checkFunction('the task of a worker', work);
      checkOptions('work', options, ['concurrency', ...RETRY_OPTIONS]);
      const { concurrency = 1 } = options;
      checkWhole('concurrency', concurrency, 1, CONCURRENCY_MAX);
      const rules = retryRulesOf(options, { attempts: ATTEMPTS });
      checkOpen();
      return queue.work({ ...settings, work: work as WorkerConfig['work'], concurrency, rules });
    },
    cancel: change('cancel'),
    retry: change('retry'),
    remove: change('remove'),
    pause: async (options) => call(signalOf('pause', options), () => replica.submit('pause', true)),
    resume: async (options) => call(signalOf('resume', options), () => replica.submit('pause', false)),
    isPaused: async (options) => read(signalOf('isPaused', options), ({ isPaused }) => isPaused),
    counts: async (options) => read(signalOf('counts', options), countsOf),
    async find(id, options) {
      checkString('the id of a task', id);
      return read(signalOf('find', options), (state) => {
        const found = find(state, id);
        return found && infoOf(found.task, found.at);
      });
    },
    async list(at, options = {}) {
      checkOneOf('the state of a task', at, TASK_STATES);
      checkOptions('list', options, ['limit', 'signal']);
      const { limit = 100, signal } = options;
      checkWhole('limit', limit, 1, LIST_MAX);
      return read(signal, (state) => take(state[at].values(), limit).map((task) => infoOf(task, at)));
    },
  };
}
