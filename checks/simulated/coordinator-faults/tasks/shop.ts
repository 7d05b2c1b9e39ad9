/** One instance of a service that uses a queue and a limiter in every way that people do. */
import type { ClientLogger } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { isRecipeError } from '@quorate/recipes';
import type { AddOptions, Coordinator, Limiter, Queue, QueueWorker } from '@quorate/service';
import { type Book, type Grant, type Host, isPoison, type Nature, POISONS, SOUND, type Task, THROWING } from './book.ts';
import { type Data, type Release, schemaOf } from './releases.ts';
import { LONG, MINE, SHORT, STEP, Work } from './work.ts';

export const QUEUE = 'tasks';
export const LIMITER = 'calls';

const KEYS = [undefined, undefined, 'a', 'a', 'b', 'c'];
const PAGES = ['page 1', 'page 1', 'page 2'];

/** The time limit of a run, in units. */
const TIMEOUT = 150;

/** The errors that an instance may log: those of its tasks. */
const EXPECTED = /^the task .* (has failed|is rejected)/;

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
  readonly #release: Release;
  readonly #work: Work;
  #worker: QueueWorker | undefined;
  /** A copy of `closing.aborted`. A task that reads that signal itself counts as interrupted. */
  #isClosing = false;

  private constructor(book: Book, host: Host, release: Release, coordinator: Coordinator, queue: Queue<Data>) {
    this.#book = book;
    this.#host = host;
    this.#release = release;
    this.coordinator = coordinator;
    this.queue = queue;
    coordinator.closing.addEventListener('abort', () => (this.#isClosing = true));
    this.limiter = coordinator.limiter(LIMITER, release.limiterLimit);
    this.#work = new Work(book, host, release, {
      withLock: (work, signal) => coordinator.locks.request('stock', { signal }, work),
      withPermit: (signal) => this.#withPermit(signal),
      addTask: () => this.#add(this.#newTask({ nature: 'short' })),
      replaceWorker: () => this.#replaceWorker(),
      lookUp: (id) => this.#track(this.#lookUp(id)),
    });
  }

  /** Returns true if the schema of this instance accepts some data. */
  accepts({ release }: Data): boolean {
    return release <= this.#release.number;
  }

  static async open(book: Book, host: Host, release: Release, coordinator: Coordinator): Promise<Shop> {
    const options = { limit: release.queueLimit, idLifetimeMs: book.rules.idLifetimeMs };
    return new Shop(book, host, release, coordinator, await coordinator.queue(QUEUE, schemaOf(book, release), options));
  }

  startWorker(): void {
    const { concurrency, attempts, backoffMs, unitMs } = this.#book.rules;
    this.#worker = this.queue.work((run) => this.#work.run(run), {
      concurrency,
      attempts,
      backoff: { firstMs: backoffMs },
      timeoutMs: TIMEOUT * unitMs,
      onFailed: async ({ data, signal }) => {
        await this.#host.pause(this.#book.upTo(SHORT), signal);
        signal.throwIfAborted();
        this.taskOf(data).notifiedAtMs ??= this.#host.now();
      },
    });
  }

  /** Begins something that a request to the service might do. */
  act(): void {
    const { random } = this.#book;
    const seldom = [this.#cancel, this.#cancel, this.#cancel, this.#tidy, this.#pause, this.#replaceWorker];
    const often = [this.#addAny, this.#addAny, this.#addAny, this.#replace, this.#await, this.#call, this.#call];
    const action = pick(random, oneIn(random, 5) ? seldom : often);
    const times = !seldom.includes(action) && oneIn(random, 6) ? 4 : 1;
    for (let count = 0; count < times; count++) this.#track(action.call(this));
  }

  taskOf(data: unknown): Task {
    return this.#book.tasks[(data as Data).serial] as Task;
  }

  async resume(): Promise<void> {
    const { pauses, resumes } = this.#book;
    resumes.called++;
    for (const pause of pauses) pause.until ??= this.#book.moment(this.#host);
    await this.queue.resume();
    resumes.done++;
  }

  #track(action: Promise<void>): void {
    const call: Promise<void> = action.catch((error) => this.#expect(error)).then(() => void this.calls.delete(call));
    this.calls.add(call);
  }

  #expect(error: unknown): void {
    if (error === MINE || (isRecipeError(error, 'DISPOSED') && this.coordinator.closing.aborted)) return;
    // A replica that is far behind cannot learn the outcomes of its commands.
    if (!isRecipeError(error, 'LOST')) this.#book.fail('NoErrors', `a call of ${this.#host.name} has failed: ${(error as Error).stack}`);
  }

  #addAny(): Promise<void> {
    const { random } = this.#book;
    const original = oneIn(random, 8) ? this.#recent((task) => task.added?.id === `id ${task.serial}`) : undefined;
    const task = this.#newTask({ original });
    return this.#add(task, original?.added?.id ?? (oneIn(random, 2) ? `id ${task.serial}` : undefined));
  }

  #replace(): Promise<void> {
    const page = pick(this.#book.random, PAGES);
    return this.#add(this.#newTask({ page }), page);
  }

  async #add(task: Task, id?: string): Promise<void> {
    const release = !isPoison(task.nature) && oneIn(this.#book.random, 4) ? this.#release.number : 0;
    const added = await this.queue.add({ serial: task.serial, release }, this.#optionsOf(task, id));
    task.added = { ...this.#book.moment(this.#host), ...added };
  }

  /** Waits for the result of a task, or for its last error. */
  async #await(): Promise<void> {
    const task = this.#newTask();
    const { serial, runs } = task;
    try {
      const result = await this.queue.run({ serial, release: 0 }, this.#optionsOf(task, undefined));
      if (result !== serial) this.#book.fail('Result', `the caller of task ${serial} has got ${result}`);
    } catch (error) {
      if (isRecipeError(error, 'DISPOSED') || isRecipeError(error, 'LOST')) throw error;
      const hasReason = runs.some(({ end }) => end?.outcome === 'failed') || /has seen \d deaths/.test(String(error));
      if (!hasReason) this.#book.fail('Result', `the caller of task ${serial} has got ${error}`);
    }
  }

  #newTask({ nature = this.#drawNature(), original, page }: Partial<Task> = {}): Task {
    const [book, host] = [this.#book, this.#host];
    const { random, tasks } = book;
    const serial = tasks.length;
    const key = pick(random, nature === 'stubborn' ? [undefined, `own ${serial}`] : KEYS);
    const delayMs = oneIn(random, 6) ? book.upTo(LONG) : 0;
    const task = { serial, nature, key, delayMs, host, called: book.moment(host), original, page, runs: [], kills: 0, deaths: [] };
    tasks.push(task);
    return task;
  }

  #drawNature(): Nature {
    const { random } = this.#book;
    if (this.#host.poison !== undefined && oneIn(random, 50)) return pick(random, POISONS);
    if (oneIn(random, 100)) return 'stubborn';
    return oneIn(random, 2) ? pick(random, [...SOUND, ...THROWING]) : 'short';
  }

  #optionsOf({ serial, nature, key, page, delayMs }: Task, id: string | undefined): AddOptions {
    const [{ random, note }, host] = [this.#book, this.#host];
    const options = {
      key,
      id,
      replace: page !== undefined,
      priority: oneIn(random, 4) ? pick(random, [-1, 1, 2]) : undefined,
      ...(delayMs > 0 && (host.wallNow === undefined || oneIn(random, 2) ? { delayMs } : { at: new Date(host.wallNow() + delayMs) })),
    };
    note(`${host.name} adds task ${serial}, ${nature}: ${JSON.stringify(options)}`);
    return options;
  }

  async #lookUp(id: string): Promise<void> {
    const found = await this.queue.find(id);
    if (found?.deaths !== undefined) this.taskOf(found.data).deaths.push({ count: found.deaths, ms: this.#host.now() });
  }

  async #cancel(): Promise<void> {
    const task = this.#recent((each) => this.#ownsId(each) && each.runs.at(-1)?.end?.outcome !== 'returned');
    if (task?.added === undefined) return;
    this.#book.note(`${this.#host.name} cancels task ${task.serial}`);
    task.mayBeDropped = true;
    const { id } = task.added;
    if (!(await this.queue.cancel(id))) return;
    task.cancelled = this.#book.moment(this.#host);
    if (id.startsWith('id ')) await this.#add(this.#newTask(), id);
  }

  /** Retries or removes a failed task, as an operator does. */
  async #tidy(): Promise<void> {
    const [failed] = await this.queue.list('failed', { limit: 1 });
    const task = failed && this.taskOf(failed.data);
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
    await this.#host.pause(this.#book.upTo(4 * STEP), this.coordinator.closing);
    await this.resume();
  }

  async #replaceWorker(): Promise<void> {
    const worker = this.#worker;
    if (worker === undefined) return;
    this.#book.note(`${this.#host.name} stops its worker`);
    await worker.stop({ timeoutMs: this.#book.upTo(STEP) });
    if (this.#worker === worker && !this.#isClosing) this.startWorker();
  }

  /** Makes a limited call. Some callers give up, and some do not wait at all. */
  #call(): Promise<void> {
    const { random } = this.#book;
    const impatience = new AbortController();
    if (oneIn(random, 4)) void this.#host.pause(randomBelow(random, 1 + this.#book.upTo(STEP))).then(() => impatience.abort(MINE));
    return this.#withPermit(impatience.signal, { ifAvailable: oneIn(random, 5), throws: oneIn(random, 5), isLong: oneIn(random, 12) });
  }

  async #withPermit(impatience: AbortSignal, { ifAvailable = false, throws = false, isLong = false } = {}): Promise<void> {
    const [book, host] = [this.#book, this.#host];
    const [key, asked] = [pick(book.random, KEYS.slice(0, 4)), book.moment(host)];
    const { total, ...limit } = this.#release.limiterLimit;
    const work = async ({ signal }: { signal: AbortSignal }): Promise<void> => {
      const grant: Grant = { ...this.#work.begin(signal), limit, total, key, asked };
      book.grants.push(grant);
      book.note(`${host.name} has a permit for ${key}`);
      await this.#work.hold(grant, signal, book.upTo(isLong ? LONG : SHORT));
      if (throws) throw MINE;
    };
    const admission = await this.limiter.run(work, { key, ifAvailable, signal: impatience });
    if (admission?.isGranted === false && !(admission.retryAfterMs > 0)) book.fail('RetryAfter', `${admission.retryAfterMs} ms`);
  }

  /** Returns one of the latest tasks that nobody has dropped. */
  #recent(fits: (task: Task) => boolean): Task | undefined {
    const tasks = this.#book.tasks.slice(-12).filter((task) => task.mayBeDropped === undefined && fits(task));
    return tasks.length === 0 ? undefined : pick(this.#book.random, tasks);
  }

  /** Returns true if the id of a task is known, and cannot pass to another task. */
  #ownsId(task: Task): boolean {
    return (
      task.added !== undefined && (task.original ?? task.page) === undefined && !this.#book.tasks.some(({ original }) => original === task)
    );
  }
}
