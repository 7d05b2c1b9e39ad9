/** The work that tasks and limited calls do, according to their natures. */
import { oneIn } from '@quorate/ports/internal';
import { isRecipeError } from '@quorate/recipes';
import { NonRetriableError, PostponeError, RetryAfterError, type TaskRun } from '@quorate/service';
import { type Book, type Hold, type Host, isPoison, type Nature, type Outcome, type Run, type Task } from './book.ts';
import type { Data, Release } from './releases.ts';

/** The times of tasks, in units. A long one may outlast a session. */
export const SHORT = 4;
export const LONG = 140;
export const STEP = 8;

export const MINE = new Error('the task fails on purpose');

/** The calls that a task makes to its own instance. */
export interface Services {
  withLock(work: () => Promise<void>, signal: AbortSignal): Promise<unknown>;
  withPermit(signal: AbortSignal): Promise<void>;
  addTask(): Promise<void>;
  replaceWorker(): Promise<void>;
  /** Notes the deaths that the queue has counted for a task. */
  lookUp(id: string): void;
}

export class Work {
  readonly #book: Book;
  readonly #host: Host;
  readonly #release: Release;
  readonly #services: Services;

  constructor(book: Book, host: Host, release: Release, services: Services) {
    this.#book = book;
    this.#host = host;
    this.#release = release;
    this.#services = services;
  }

  /** Runs a task, and returns its serial number. */
  async run(given: TaskRun<Data>): Promise<number> {
    const [book, host] = [this.#book, this.#host];
    const { id, data, attempt, fencingToken, signal } = given;
    const task = book.tasks[data.serial] as Task;
    const run: Run = { ...this.begin(signal), limit: this.#release.queueLimit, task, attempt, fencingToken };
    const end = (outcome: Outcome): void => {
      run.end = { outcome, ms: host.now() };
      book.note(`${host.name} ends task ${task.serial}: ${outcome}`);
    };
    if (data.release > this.#release.number) book.fail('Schema', `task ${task.serial} runs although the schema has rejected it`);
    if (task.runs.length > 0 && (task.runs.at(-1)?.end?.outcome ?? 'interrupted') === 'interrupted') this.#services.lookUp(id);
    task.runs.push(run);
    book.runs.push(run);
    book.note(`${host.name} runs task ${task.serial}, attempt ${attempt}, token ${fencingToken}`);
    try {
      await this.#behave(run, given);
      end('returned');
      return task.serial;
    } catch (error) {
      end(outcomeOf(error, given));
      // Some tasks never end once they are cancelled.
      if (task.serial % 2 === 0 && /was cancelled/.test(signal.reason?.message)) await new Promise(() => {});
      throw task.nature === 'wraps' ? new Error('the socket was closed') : error;
    }
  }

  begin(signal: AbortSignal): Omit<Hold, 'limit'> {
    const from = this.#book.moment(this.#host);
    if (signal.aborted) this.#book.fail('SafeWhenGiven', `${this.#host.name} starts with a signal that has aborted: ${signal.reason}`);
    return { host: this.#host, from, until: from };
  }

  /** Acts again and again, for a time or until a signal aborts. */
  async hold(hold: Hold, signal: AbortSignal, ms: number, stopping?: AbortSignal): Promise<void> {
    const [book, host] = [this.#book, this.#host];
    for (let leftMs = ms; leftMs > 0 && !signal.aborted && stopping?.aborted !== true; leftMs -= STEP * book.rules.unitMs) {
      await host.pause(Math.min(leftMs, STEP * book.rules.unitMs), signal);
      if (!signal.aborted) hold.until = book.moment(host);
      if (book.isEnding && ms !== Infinity) return;
    }
  }

  async #behave(run: Run, { signal, stopping, attempt }: TaskRun<Data>): Promise<void> {
    const { nature } = run.task;
    const saves = nature === 'saves' || (nature === 'wraps' && run.task.serial % 2 === 0);
    const isLong = nature === 'long' || nature === 'saves' || nature === 'wraps';
    const ms = nature === 'hangs' && attempt === 1 ? Infinity : this.#book.upTo(isLong ? LONG : SHORT);
    await this.hold(run, signal, ms, saves ? stopping : undefined);
    signal.throwIfAborted();
    if (nature === 'kills' && !stopping.aborted) run.task.kills++;
    await this.#useInstance(run, signal);
    signal.throwIfAborted();
    if (saves) stopping.throwIfAborted();
    this.#throwByNature(run);
  }

  async #useInstance(run: Run, signal: AbortSignal): Promise<void> {
    const { nature, runs } = run.task;
    const services = this.#services;
    if (isPoison(nature)) await this.#host.poison?.(nature);
    if (nature === 'locks') await services.withLock(() => this.hold(run, signal, this.#book.upTo(LONG / 2)), signal);
    if (nature === 'limited') await services.withPermit(signal);
    if (nature === 'adds') await services.addTask();
    if (nature === 'quits' && runs.length === 1) await services.replaceWorker();
  }

  #throwByNature({ task: { nature, runs }, attempt }: Run): void {
    const { rules, areOthersDone } = this.#book;
    if (nature === 'broken' || (nature === 'flaky' && attempt < rules.attempts)) throw MINE;
    if (nature === 'later' && attempt === 1) throw new RetryAfterError(MINE.message, rules.retryAfterMs);
    if (nature === 'hopeless') throw new NonRetriableError(MINE.message);
    if ((nature === 'postpones' && runs.length <= rules.attempts) || (nature === 'stubborn' && !areOthersDone))
      throw this.#postponement(nature);
  }

  /**
   * A postponed task keeps its priority, and each of its runs counts towards the queue's rate. So
   * three stubborn tasks can rightly use up the lowest rate. While the queue drains, they therefore
   * wait longer, so that together they run about as often as one does.
   */
  #postponement(nature: Nature): PostponeError {
    const { rules, random, tasks, isEnding } = this.#book;
    const wholeQueue = oneIn(random, 6);
    const sharesRate = nature === 'stubborn' && isEnding && !wholeQueue;
    const sharers = sharesRate ? tasks.filter((task) => task.nature === 'stubborn').length : 1;
    return new PostponeError(MINE.message, sharers * rules.retryAfterMs, { wholeQueue });
  }
}

/** Returns what the guide says of a run that has thrown. */
function outcomeOf(error: unknown, { signal, stopping }: TaskRun<Data>): Outcome {
  if (signal.aborted) return isRecipeError(signal.reason, 'TIMEOUT') ? 'failed' : 'interrupted';
  if (error instanceof PostponeError) return 'postponed';
  if (error instanceof RetryAfterError || error instanceof NonRetriableError) return 'failed';
  return error === MINE && !stopping.aborted ? 'failed' : 'interrupted';
}
