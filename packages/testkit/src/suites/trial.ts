import { pause } from '@quorate/client/internal';
import { type Clock, type Random, realClock, SeededRandom } from '@quorate/ports';
import { difference } from '../check/difference.js';
import { ContractError, type Finding } from '../monitors/contract-error.js';
import { NO_EARLY_CALLBACK, ONE_CALLBACK } from '../monitors/rules.js';
import type { RunRecord } from '../trace/run-record.js';
import { runMicrotasks } from './waiting.js';

/** A world that does its own waiting and cleaning up. */
export interface ContractWorld {
  /** Lets time pass until `holds` returns true. Throws if it never does. */
  until(holds: () => boolean): Promise<void>;
  /** Waits until everything in flight has arrived. */
  settle(): Promise<void>;
  /** Releases the world's resources at the end of a run. */
  close(): void | Promise<void>;
}

/** The optional members of any world. Without them, the suite waits in real time. */
export interface SuiteWorld extends Partial<ContractWorld> {
  /** The implementation's clock. If it has `advance`, the suite runs in virtual time. */
  readonly clock?: Clock & { advance?(ms: number): void };
}

export interface TrialOptions {
  /** The seed of the first run; 1 if absent. */
  readonly seed?: number;
  /** How long to wait for one event. If absent, a minute of virtual or 3,000 ms of real time. */
  readonly timeoutMs?: number;
}

export interface RunOptions extends TrialOptions {
  readonly isRecheck?: boolean;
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
  /** The multiple of `timeoutMs` that a wait may take. */
  #patience = 1;
  readonly #rule: string;
  readonly #world: SuiteWorld;
  readonly #finalChecks: (() => void)[] = [];
  readonly #cleanUps: (() => void)[] = [];
  #reported: (() => TrialFinding) | undefined;

  constructor(rule: string, world: SuiteWorld, { seed = 1, timeoutMs, isRecheck = false }: RunOptions) {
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
    const detail = this.situation === undefined ? finding.detail : `${this.situation}: ${finding.detail}`;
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

  /** Waits for a condition. `awaited` names the event, or explains why it has not happened. */
  async until(holds: () => boolean, awaited: string | (() => TrialFinding)): Promise<void> {
    let isOver = false;
    const poll = (): boolean => (isOver ||= this.hasFailed || holds());
    let cause: unknown;
    const deadline = realClock.now() + Math.max(OWN_WAIT_MS, this.#patience * this.timeoutMs);
    if (this.#world.until === undefined) for (let i = 0; i < this.#patience && !isOver; i++) await this.#pollUntilTimeout(poll);
    else await this.#world.until(() => poll() || realClock.now() > deadline).catch((error: unknown) => (cause = error));
    await this.#throwReported();
    if (isOver && cause === undefined) return;
    const finding = typeof awaited === 'string' ? { detail: `timed out waiting for ${awaited}` } : awaited();
    const limit = this.#world.until === undefined ? `; timeoutMs is ${this.timeoutMs}` : '';
    throw this.error({ ...finding, detail: finding.detail + limit, cause });
  }

  /** Waits for a promise of the world, which may need virtual time to pass. */
  async untilSettled(work: void | Promise<void>, awaited: string): Promise<void> {
    let isSettled = false;
    const settled = Promise.allSettled([work]).then(() => (isSettled = true));
    await this.until(() => isSettled, awaited);
    await settled;
    return work;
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
    if (this.#world.settle !== undefined) return this.#world.settle();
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
