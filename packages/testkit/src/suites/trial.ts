import { pause } from '@quorate/client/internal';
import { type Clock, type Random, realClock, SeededRandom } from '@quorate/ports';
import { difference } from '../check/difference.js';
import { ContractError, type Finding } from '../monitors/contract-error.js';
import { NO_EARLY_CALLBACK, ONE_CALLBACK } from '../monitors/rules.js';
import { nextTurn } from '../scenario/next-turn.js';
import type { RunRecord } from '../trace/run-record.js';
import { runMicrotasks } from './waiting.js';

/** A world that does its own waiting and cleaning up. */
export interface ContractWorld {
  /**
   * Lets time pass until `holds` returns true. Throws if it never does. The suite ends the wait
   * after a minute without progress, or a longer `timeoutMs`. If absent, it polls until
   * `timeoutMs`.
   */
  until(holds: () => boolean): Promise<void | object>;
  /**
   * Waits until everything in flight has arrived. If absent, 10 ms of real or 100 ms of virtual
   * time.
   */
  settle(): Promise<void | object>;
  /**
   * Releases the world's resources at the end of a run. A promise is awaited.
   *
   * In the last test, no timer may repeat for over five times `timeoutMs` afterwards. A pending
   * `setTimeout` of over 1.5 s causes only a warning. The suite sees the timers of a virtual
   * `clock`, or else Node's, but no sockets.
   */
  close(): void | Promise<void | object>;
}

/** The optional members of any world. Without them, the suite waits in real time. */
export interface SuiteWorld extends Partial<ContractWorld> {
  /** The implementation's clock. If it has `advance`, the suite runs in virtual time. */
  readonly clock?: Clock & { advance?(ms: number): void };
}

export interface TrialOptions {
  /** The seed of the first run; 1 if absent. */
  readonly seed?: number;
  /**
   * The longest wait for progress. If absent, a minute of virtual or 3,000 ms of real time. A call
   * with much data gets a multiple of it. Real servers, clients and the functions of the world get
   * 30 s more.
   */
  readonly timeoutMs?: number;
}

export interface RunOptions extends TrialOptions {
  readonly isRecheck?: boolean;
  /** Closes the world. A second call does nothing. */
  readonly closeWorld?: () => Promise<void>;
}

/** A finding whose rule is the name of the test, if absent. */
type TrialFinding = Omit<Finding, 'rule'> & { readonly rule?: string };

const REAL_TIMEOUT_MS = 3_000;
const VIRTUAL_TIMEOUT_MS = 60_000;
/** The number of txns, pieces or messages for which a wait gets `timeoutMs` once more. */
const ITEMS_PER_TIMEOUT = { real: 16, virtual: 100 };
const REAL_PATIENCE_MAX = 20;
/** The real time after which a world's own `until` is ended, unless `timeoutMs` is longer. */
const OWN_WAIT_MS = 60_000;
const SETTLE_POLLS = 10;
/** How often the world settles before a message that was overtaken counts as lost. */
const LATE_SETTLES_MAX = 30;
const VIRTUAL_SETTLE_STEP_MS = 10;
/** The time in which servers with the default times overcome a loss: initLimit and syncLimit. */
const RECOVERY_MS = 30_000;
/** After progress, this many polls follow without a delay, because more progress is likely. */
const QUICK_POLLS = 4;
/** The most real time that counts for one poll. The rest is a stall of the process. */
const MOMENT_MS_MAX = 50;
const IF_SLOW = 'If the implementation is only slow, or the computer busy';

const ignore = (): void => {};

/** One run of one clause: its randomness, its waiting and its verdict. */
export class Trial {
  readonly seed: number;
  readonly random: Random;
  readonly isVirtual: boolean;
  readonly timeoutMs: number;
  /** The source of the record that a failure carries, if the suite keeps one. */
  toRecord: ((title: string, rule: string, detail: string) => RunRecord) | undefined;
  /** True if a run has failed, and this one repeats it with longer pauses. */
  readonly isRecheck: boolean;
  /** The input that the test is trying now. The detail of a failure begins with it. */
  situation: string | undefined;
  /** Returns a count that changes whenever the implementation gets something done. */
  progress: () => number = () => 0;
  /** Returns an error that the implementation has reported, and that may explain a failure. */
  reportedError: () => Error | undefined = () => undefined;
  /** The multiple of `timeoutMs` that a wait may take. */
  #patience = 1;
  readonly #rule: string;
  readonly #world: SuiteWorld;
  readonly #closeWorld: RunOptions['closeWorld'];
  readonly #finalChecks: (() => void)[] = [];
  readonly #cleanUps: (() => void)[] = [];
  #reported: (() => TrialFinding) | undefined;

  constructor(rule: string, world: SuiteWorld, { seed = 1, timeoutMs, isRecheck = false, closeWorld }: RunOptions) {
    this.#closeWorld = closeWorld;
    this.isRecheck = isRecheck;
    this.seed = seed;
    this.random = new SeededRandom(seed);
    this.isVirtual = world.clock?.advance !== undefined;
    this.#rule = rule;
    this.#world = world;
    this.timeoutMs = timeoutMs ?? (this.isVirtual ? VIRTUAL_TIMEOUT_MS : REAL_TIMEOUT_MS);
  }

  get hasFailed(): boolean {
    return this.#reported !== undefined;
  }

  now(): number {
    return (this.#world.clock ?? realClock).now();
  }

  error(finding: TrialFinding): ContractError {
    const { rule = this.#rule } = finding;
    const reported = this.reportedError();
    const seen = reported === undefined ? finding.detail : `${finding.detail}. Before that, ${reported.message}`;
    const detail = this.situation === undefined ? seen : `${this.situation}: ${seen}`;
    return new ContractError(
      { ...finding, rule, detail, seed: this.seed },
      this.toRecord?.(`${this.#rule}, seed ${this.seed}`, rule, detail),
    );
  }

  /** Throws unless the condition holds. */
  check(holds: boolean, detail: string): void {
    if (!holds) throw this.error({ detail });
  }

  /** Throws unless the values are equal, and names the first place at which they differ. */
  equal(found: unknown, expected: unknown, subject: string): void {
    const different = difference(found, expected);
    if (different !== undefined) throw this.error({ detail: `${subject}: ${different}` });
  }

  /**
   * Fails the run from inside a callback, which must not throw into the implementation. The first
   * report wins. It is explained after the world has settled, when a late message can be told from
   * a lost one.
   */
  report(explain: () => TrialFinding): void {
    this.#reported ??= explain;
  }

  /** Gives the following waits the time for this many txns, pieces or messages. */
  allowFor(items: number): void {
    const { real, virtual } = ITEMS_PER_TIMEOUT;
    this.#patience = Math.ceil(this.isVirtual ? items / virtual : Math.min(items / real, REAL_PATIENCE_MAX));
  }

  /** Names the step that a long test takes now. */
  step(name: string): void {
    this.situation = `in the step "${name}"`;
    this.#patience = 1;
  }

  /**
   * Waits for a condition, for as long as there is progress. `awaited` names the event, or explains
   * what has not happened.
   */
  async until(holds: () => boolean, awaited: string | (() => TrialFinding)): Promise<void> {
    let isOver = false;
    const poll = (): boolean => (isOver ||= this.hasFailed || holds());
    const limitMs = Math.max(this.#world.until === undefined ? 0 : OWN_WAIT_MS, this.#patience * this.timeoutMs);
    let cause: unknown;
    for (let seen: number | undefined; !isOver && seen !== this.progress();) {
      seen = this.progress();
      cause = await this.#waitOnce(poll, limitMs);
    }
    await this.#throwReported();
    if (isOver && cause === undefined) return;
    const finding = typeof awaited === 'string' ? { detail: `timed out waiting for ${awaited}` } : awaited();
    if (cause === undefined) throw this.timeout(finding, limitMs);
    throw this.error({ ...finding, cause, waitAdvice: `The world's until() threw ${String(cause)}. ${IF_SLOW}, let it wait longer` });
  }

  /**
   * Waits for code that has timeouts and retries of its own, and so takes longer than one event.
   *
   * @param holds gets the time since its last call, in which a stall of the process does not count.
   * @param mayExtend returns false once progress must no longer prolong the wait.
   */
  async drive(holds: (elapsedMs: number) => boolean, explain: () => TrialFinding, mayExtend = (): boolean => true): Promise<void> {
    const limitMs = this.timeoutMs + RECOVERY_MS;
    let [seen, polls, waitedMs, elapsedMs] = [this.progress(), 0, 0, 0];
    while (!this.hasFailed && !holds(elapsedMs)) {
      if (seen !== this.progress() && mayExtend()) [seen, polls, waitedMs] = [this.progress(), 0, 0];
      if (waitedMs >= limitMs) throw this.timeout(explain(), limitMs);
      elapsedMs = await this.#passMoment(polls++);
      waitedMs += elapsedMs;
    }
    await this.#throwReported();
  }

  /** Returns the error for a wait that has run out. */
  timeout(finding: TrialFinding, waitedMs: number): ContractError {
    const waited = `There was no progress for ${waitedMs} ms${this.isVirtual ? ' of virtual time' : ''}`;
    return this.error({ ...finding, waitAdvice: `${waited}. ${IF_SLOW}, set timeoutMs above that` });
  }

  /** True if `closeWorld` leaves nothing of the world running. */
  get canCloseWorld(): boolean {
    return this.#closeWorld !== undefined || this.#world.close === undefined;
  }

  /** Closes the world ahead of the end of the test. */
  async closeWorld(): Promise<void> {
    await this.#throwReported();
    await this.#closeWorld?.();
  }

  /** Waits for a promise of the world, which may need virtual time to pass. */
  async untilSettled(work: unknown, awaited: string): Promise<void> {
    let isSettled = false;
    const settled = Promise.allSettled([work]).then(() => (isSettled = true));
    await this.drive(
      () => isSettled,
      () => ({ detail: `timed out waiting for ${awaited}` }),
    );
    await settled;
    await work;
  }

  /** Calls a method that takes a callback, and returns what the callback is given. */
  async call<T>(name: string, start: (done: (result: T) => void) => void): Promise<T> {
    const results: T[] = [];
    start((result) => {
      if (results.push(result) > 1) this.report(() => ({ rule: ONE_CALLBACK, detail: `${name} called back twice` }));
    });
    if (results.length > 0) throw this.error({ rule: NO_EARLY_CALLBACK, detail: `${name} called back synchronously` });
    await this.until(() => results.length > 0, `the callback of ${name}`);
    return results[0] as T;
  }

  /** Gives events that must not happen the time to happen. */
  async settle(): Promise<void> {
    if (this.#world.settle !== undefined) return void (await this.#world.settle());
    for (let i = 0; i < SETTLE_POLLS; i++) await this.wait(this.isVirtual ? VIRTUAL_SETTLE_STEP_MS : 1);
  }

  /** Lets real or virtual time pass. */
  wait(ms: number): Promise<void> {
    this.#world.clock?.advance?.(ms);
    return this.isVirtual ? runMicrotasks() : pause(realClock, ms);
  }

  /** Adds a check that runs after the clause has passed. */
  onFinish(check: () => void): void {
    this.#finalChecks.push(check);
  }

  /** Adds a task that runs after the clause has passed or failed. */
  onCleanUp(task: () => void): void {
    this.#cleanUps.push(task);
  }

  /** Runs a test and the final checks, and cleans up. @throws ContractError for any failure. */
  async run(test: () => Promise<void>): Promise<void> {
    try {
      await test();
      this.situation = undefined;
      for (const check of this.#finalChecks) check();
      await this.#throwReported();
    } catch (cause) {
      throw cause instanceof ContractError ? cause : this.error({ detail: `unexpected ${String(cause)}`, cause });
    } finally {
      for (const task of this.#cleanUps) task();
    }
  }

  /** Waits up to a limit. Returns what the world's own `until` has thrown, if anything. */
  async #waitOnce(poll: () => boolean, limitMs: number): Promise<unknown> {
    const deadline = realClock.now() + limitMs;
    const isOver = (): boolean => poll() || realClock.now() > deadline;
    if (this.#world.until !== undefined) return this.#world.until(isOver).then(ignore, (error: unknown) => error);
    for (let i = 0; i < this.#patience; i++) await this.#pollUntilTimeout(poll);
    return undefined;
  }

  /** Lets the world and all promises work for a moment. Returns the time that counts for it. */
  async #passMoment(polls: number): Promise<number> {
    const startMs = this.now();
    let calls = 0;
    // A world may work only inside its own `until`, and may throw there if it has nothing to do.
    if (this.#world.until !== undefined && polls > 0) await this.#world.until(() => calls++ > 0).catch(ignore);
    if (this.isVirtual) await this.wait(polls >> 4);
    else await (polls < QUICK_POLLS ? nextTurn() : this.wait(1));
    return Math.min(this.now() - startMs, this.isVirtual ? Infinity : MOMENT_MS_MAX);
  }

  /** Adds up the waits instead of reading a clock, so that a stalled process does not time out. */
  async #pollUntilTimeout(poll: () => boolean): Promise<void> {
    for (let polls = 0, waitedMs = 0; !poll() && waitedMs < this.timeoutMs; polls++) {
      // Virtual time starts slowly, so that promises resolve before the implementation's timeouts.
      const stepMs = this.isVirtual ? polls >> 4 : 1;
      await this.wait(stepMs);
      waitedMs += stepMs;
    }
  }

  async #throwReported(): Promise<void> {
    if (this.#reported === undefined) return;
    await this.settle();
    for (let i = 0; i < LATE_SETTLES_MAX && this.#reported().isTentative; i++) await this.settle();
    throw this.error(this.#reported());
  }
}
