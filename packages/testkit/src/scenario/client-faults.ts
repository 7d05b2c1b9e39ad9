/** The faults of the processes of a scenario. Those of its servers are in the folder `weather`. */
import type { Clock, Random } from '@quorate/ports';
import { chance, millis, pick } from '../world/random-streams.js';
import type { PartRunner } from './part-runner.js';
import type { ScenarioRun } from './scenario-run.js';

type Fault = (runner: PartRunner, random: Random, sessionTimeoutMs: number) => void;

/**
 * The kinds of faults, and how often each is drawn among those of a seed. The end of a process or a
 * session is rare, because the other processes then wait for the end of that session.
 */
const KINDS: readonly (readonly [fault: Fault, weight: number])[] = [
  [(runner) => runner.cutConnections(), 5],
  [(runner, random, timeoutMs) => runner.isolate(millis(random, 0, timeoutMs / 2)), 3],
  [(runner, random, timeoutMs) => runner.isolate(millis(random, timeoutMs / 2, timeoutMs * 2)), 4],
  [(runner, random, timeoutMs) => runner.pause(millis(random, 0, timeoutMs / 2)), 2],
  [(runner, random, timeoutMs) => runner.pause(millis(random, timeoutMs / 2, timeoutMs * 2)), 4],
  [(runner) => runner.crash(), 1],
  [(runner) => runner.expireSessions(), 1],
];

/** The mean time between two faults, in session timeouts. */
const MEAN_PAUSE = 0.4;

/** The share of calls to `inviteFault` that are followed by a fault, per thousand. */
const TEMPTED_PERMILLE = 150;

/** The longest time between a call of `inviteFault` and its fault, in session timeouts. */
const TEMPTED_DELAY = 0.1;

export class ClientFaults {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #run: ScenarioRun;
  readonly #faults: readonly Fault[];
  #hasEnded = false;
  #count = 0;

  constructor(options: { readonly clock: Clock; readonly random: Random; readonly run: ScenarioRun }) {
    this.#clock = options.clock;
    this.#random = options.random;
    this.#run = options.run;
    // Each seed has its own choice of kinds.
    const some = KINDS.filter(() => chance(this.#random, 700));
    this.#faults = (some.length > 0 ? some : KINDS).flatMap(([fault, weight]) => new Array<Fault>(weight).fill(fault));
  }

  /** The number of faults so far. */
  get count(): number {
    return this.#count;
  }

  start(): void {
    this.#run.onFaultInvited = (runner) => this.#onFaultInvited(runner);
    this.#injectLater();
  }

  end(): void {
    this.#hasEnded = true;
  }

  #injectLater(): void {
    this.#later(2 * MEAN_PAUSE, () => {
      const { vulnerable } = this.#run;
      if (vulnerable.length > 0) this.#inject(pick(this.#random, vulnerable));
      this.#injectLater();
    });
  }

  #onFaultInvited(runner: PartRunner): void {
    if (runner.options.unharmed !== true && chance(this.#random, TEMPTED_PERMILLE)) this.#later(TEMPTED_DELAY, () => this.#inject(runner));
  }

  #inject(runner: PartRunner): void {
    this.#count++;
    pick(this.#random, this.#faults)(runner, this.#random, this.#run.sessionTimeoutMs);
  }

  /** @param most the longest delay, in session timeouts. */
  #later(most: number, task: () => void): void {
    this.#clock.setTimer(millis(this.#random, 0, most * this.#run.sessionTimeoutMs), () => {
      if (!this.#hasEnded) task();
    });
  }
}
