/** One instance of a service that uses a queue and a limiter in every way that people do. */
import type { ClientLogger, StandardSchema } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { isRecipeError } from '@quorate/recipes';
import {
  type Coordinator,
  type Limiter,
  NonRetriableError,
  type Queue,
  type QueueWorker,
  RetryAfterError,
  type TaskRun,
} from '@quorate/service';
import type { Book, Grant, Hold, Host, Nature, Run, Task } from './book.ts';

export const QUEUE = 'tasks';
export const LIMITER = 'calls';

const KEYS = [undefined, undefined, 'a', 'a', 'b', 'c'];
const ODD: readonly Nature[] = ['long', 'long', 'saves', 'flaky', 'flaky', 'later', 'hangs', 'broken', 'hopeless'];

/** The times of tasks, in units. A long one may outlast a session. */
const SHORT = 4;
const LONG = 140;
const TIMEOUT = 150;
const STEP = 8;

const MINE = new Error('the task fails on purpose');

/** The errors that an instance may log: those of its tasks. */
const EXPECTED = /^the task .* (has failed|is rejected)/;

interface Data {
  readonly serial: number;
  /** The first release that accepts it. */
  readonly release: number;
}

export function loggerOf(book: Book, host: Host): ClientLogger {
  const note = (_: object, message: string): void => book.note(`${host.name} logs: ${message}`);
  const error = (fields: { err?: unknown }, message: string): void =>
    EXPECTED.test(message) ? note(fields, message) : book.fail('NoErrors', `${message}: ${(fields.err as Error | undefined)?.stack}`);
  return { info: note, warn: note, error };
}

export class Shop {
  readonly coordinator: Coordinator;
  readonly queue: Queue<Data>;
  readonly limiter: Limiter;
  /** The calls that have no outcome yet. */
  readonly calls = new Set<Promise<void>>();
  readonly #book: Book;
  readonly #host: Host;
  readonly #release: number;
  #worker: QueueWorker;

  private constructor(book: Book, host: Host, release: number, coordinator: Coordinator, queue: Queue<Data>) {
    this.#book = book;
    this.#host = host;
    this.#release = release;
    this.coordinator = coordinator;
    this.queue = queue;
    this.limiter = coordinator.limiter(LIMITER, book.rules.limiterLimit);
    this.#worker = this.#work();
  }

  static async open(book: Book, host: Host, release: number, coordinator: Coordinator): Promise<Shop> {
    const { queueLimit: limit, idLifetimeMs } = book.rules;
    return new Shop(book, host, release, coordinator, await coordinator.queue(QUEUE, schemaOf(book, release), { limit, idLifetimeMs }));
  }

  /** Begins something that a request to the service might do. */
  act(): void {
    const { random } = this.#book;
    const seldom = [this.#cancel, this.#cancel, this.#cancel, this.#tidy, this.#pause, this.#replaceWorker];
    const action = pick(random, oneIn(random, 5) ? seldom : [this.#add, this.#add, this.#call]);
    const times = !seldom.includes(action) && oneIn(random, 6) ? 4 : 1;
    for (let count = 0; count < times; count++) {
      const call: Promise<void> = action
        .call(this)
        .catch((error) => this.#expect(error))
        .then(() => void this.calls.delete(call));
      this.calls.add(call);
    }
  }

  async resume(): Promise<void> {
    const { pauses, resumes } = this.#book;
    resumes.called++;
    for (const pause of pauses) pause.until ??= this.#book.moment(this.#host);
    await this.queue.resume();
    resumes.done++;
  }

  #expect(error: unknown): void {
    if (error === MINE || (isRecipeError(error, 'DISPOSED') && this.coordinator.closing.aborted)) return;
    // A replica that is far behind cannot learn the outcomes of its commands.
    if (!isRecipeError(error, 'LOST')) this.#book.fail('NoErrors', `a call of ${this.#host.name} has failed: ${(error as Error).stack}`);
  }

  async #add(): Promise<void> {
    const [book, host] = [this.#book, this.#host];
    const { random, tasks } = book;
    const serial = tasks.length;
    const original = oneIn(random, 8) ? this.#recent((task) => task.added?.id === `id ${task.serial}`) : undefined;
    const isPoison = host.poison !== undefined && oneIn(random, 80);
    const nature = isPoison ? pick(random, ['kills', 'kills', 'blocks'] as const) : oneIn(random, 4) ? pick(random, ODD) : 'short';
    const delayMs = oneIn(random, 6) ? this.#upTo(LONG) : 0;
    const task: Task = { serial, nature, key: pick(random, KEYS), delayMs, host, called: book.moment(host), original, runs: [] };
    const options = {
      key: task.key,
      id: original?.added?.id ?? (oneIn(random, 2) ? `id ${serial}` : undefined),
      priority: oneIn(random, 4) ? pick(random, [-1, 1, 2]) : undefined,
      ...(delayMs > 0 && (host.wallNow === undefined || oneIn(random, 2) ? { delayMs } : { at: new Date(host.wallNow() + delayMs) })),
    };
    tasks.push(task);
    book.note(`${host.name} adds task ${serial}, ${nature}: ${JSON.stringify(options)}`);
    const added = await this.queue.add({ serial, release: !isPoison && oneIn(random, 4) ? this.#release : 0 }, options);
    task.added = { ...book.moment(host), ...added };
  }

  async #cancel(): Promise<void> {
    const task = this.#recent((each) => this.#ownsId(each) && each.runs.at(-1)?.end?.outcome !== 'returned');
    if (task?.added === undefined) return;
    this.#book.note(`${this.#host.name} cancels task ${task.serial}`);
    task.mayBeDropped = true;
    if (await this.queue.cancel(task.added.id)) task.cancelled = this.#book.moment(this.#host);
  }

  /** Retries or removes a failed task, as an operator does. */
  async #tidy(): Promise<void> {
    const [failed] = await this.queue.list('failed', { limit: 1 });
    const task = failed && this.#book.tasks[(failed.data as Data).serial];
    if (failed === undefined || task === undefined || !this.#ownsId(task)) return;
    const isRetry = oneIn(this.#book.random, 2);
    task[isRetry ? 'mayBeRevived' : 'mayBeDropped'] = true;
    this.#book.note(`${this.#host.name} ${isRetry ? 'retries' : 'removes'} task ${task.serial}`);
    await this.queue[isRetry ? 'retry' : 'remove'](failed.id);
  }

  async #pause(): Promise<void> {
    const { resumes, pauses } = this.#book;
    const { done } = resumes;
    this.#book.note(`${this.#host.name} pauses the queue`);
    await this.queue.pause();
    if (resumes.called === done) pauses.push({ from: this.#book.moment(this.#host) });
    await this.#host.pause(this.#upTo(4 * STEP), this.coordinator.closing);
    await this.resume();
  }

  async #replaceWorker(): Promise<void> {
    const worker = this.#worker;
    this.#book.note(`${this.#host.name} stops its worker`);
    await worker.stop({ timeoutMs: this.#upTo(STEP) });
    if (this.#worker === worker) this.#worker = this.#work();
  }

  /** Makes a limited call. Some callers give up, and some do not wait at all. */
  async #call(): Promise<void> {
    const [book, host] = [this.#book, this.#host];
    const { random } = book;
    const [key, asked] = [pick(random, KEYS.slice(0, 4)), book.moment(host)];
    const impatience = new AbortController();
    if (oneIn(random, 4)) void host.pause(randomBelow(random, 1 + this.#upTo(STEP))).then(() => impatience.abort(MINE));
    const work = async ({ signal }: { signal: AbortSignal }): Promise<void> => {
      const grant: Grant = { ...this.#begin(signal), key, asked };
      book.grants.push(grant);
      book.note(`${host.name} has a permit for ${key}`);
      await this.#hold(grant, signal, this.#upTo(oneIn(random, 12) ? LONG : SHORT));
      if (oneIn(random, 5)) throw MINE;
    };
    const admission = await this.limiter.run(work, { key, ifAvailable: oneIn(random, 5), signal: impatience.signal });
    if (admission?.isGranted === false && !(admission.retryAfterMs > 0)) book.fail('RetryAfter', `${admission.retryAfterMs} ms`);
  }

  #work(): QueueWorker {
    const { concurrency, attempts, backoffMs, unitMs } = this.#book.rules;
    return this.queue.work((run) => this.#run(run), {
      concurrency,
      attempts,
      backoff: { firstMs: backoffMs },
      timeoutMs: TIMEOUT * unitMs,
    });
  }

  async #run(given: TaskRun<Data>): Promise<void> {
    const [book, host] = [this.#book, this.#host];
    const { data, attempt, fencingToken, signal, stopping } = given;
    const task = book.tasks[data.serial] as Task;
    const run: Run = { ...this.#begin(signal), task, attempt, fencingToken };
    if (data.release > this.#release) book.fail('Schema', `task ${task.serial} runs although the schema has rejected it`);
    task.runs.push(run);
    book.runs.push(run);
    book.note(`${host.name} runs task ${task.serial}, attempt ${attempt}, token ${fencingToken}`);
    try {
      await this.#behave(run, given);
      run.end = { outcome: 'returned', ms: host.now() };
    } catch (error) {
      const isFailure = signal.aborted ? isRecipeError(signal.reason, 'TIMEOUT') : error !== stopping.reason;
      run.end = { outcome: isFailure ? 'failed' : 'interrupted', ms: host.now() };
      throw error;
    } finally {
      book.note(`${host.name} ends task ${task.serial}: ${run.end?.outcome}`);
    }
  }

  async #behave(run: Run, { signal, stopping, attempt }: TaskRun<Data>): Promise<void> {
    const { nature } = run.task;
    const isLong = nature === 'long' || nature === 'saves';
    const ms = nature === 'hangs' && attempt === 1 ? Infinity : this.#upTo(isLong ? LONG : SHORT);
    await this.#hold(run, signal, ms, nature === 'saves' ? stopping : undefined);
    if ((nature === 'kills' || nature === 'blocks') && !signal.aborted) await this.#host.poison?.(nature);
    signal.throwIfAborted();
    if (nature === 'saves') stopping.throwIfAborted();
    if (nature === 'broken' || (nature === 'flaky' && attempt < this.#book.rules.attempts)) throw MINE;
    if (nature === 'later' && attempt === 1) throw new RetryAfterError(MINE.message, this.#book.rules.retryAfterMs);
    if (nature === 'hopeless') throw new NonRetriableError(MINE.message);
  }

  #begin(signal: AbortSignal): Hold {
    const from = this.#book.moment(this.#host);
    if (signal.aborted) this.#book.fail('SafeWhenGiven', `${this.#host.name} starts with a signal that has aborted: ${signal.reason}`);
    return { host: this.#host, from, until: from };
  }

  /** Acts again and again, for a time or until a signal aborts. */
  async #hold(hold: Hold, signal: AbortSignal, ms: number, stopping?: AbortSignal): Promise<void> {
    const [book, host] = [this.#book, this.#host];
    for (let leftMs = ms; leftMs > 0 && !signal.aborted && stopping?.aborted !== true; leftMs -= STEP * book.rules.unitMs) {
      await host.pause(Math.min(leftMs, STEP * book.rules.unitMs), signal);
      if (!signal.aborted) hold.until = book.moment(host);
      if (book.isEnding && ms !== Infinity) return;
    }
  }

  /** Returns one of the latest tasks that nobody has dropped. */
  #recent(fits: (task: Task) => boolean): Task | undefined {
    const tasks = this.#book.tasks.slice(-12).filter((task) => task.mayBeDropped === undefined && fits(task));
    return tasks.length === 0 ? undefined : pick(this.#book.random, tasks);
  }

  /** Returns true if the id of a task is known, and cannot pass to another task. */
  #ownsId(task: Task): boolean {
    return task.added !== undefined && task.original === undefined && !this.#book.tasks.some(({ original }) => original === task);
  }

  #upTo(units: number): number {
    return randomBelow(this.#book.random, units * this.#book.rules.unitMs);
  }
}

/** Returns the schema of a release. Those of odd releases answer later. */
function schemaOf({ tasks }: Book, release: number): StandardSchema<Data, Data> {
  const check = (value: Data) => {
    if (value.release <= release) return { value };
    (tasks[value.serial] as Task).wasRejected = true;
    return { issues: [{ message: `it is of release ${value.release}` }] };
  };
  const validate = (value: unknown) => (release % 2 === 1 ? Promise.resolve(check(value as Data)) : check(value as Data));
  return { '~standard': { version: 1, vendor: 'checks', validate } };
}
