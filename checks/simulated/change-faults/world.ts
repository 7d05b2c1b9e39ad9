/** The state that the parts of one run share: time, random streams, events and the verdict. */
import type { Random } from '@quorate/ports';
import { Sometimes } from '../../../packages/testkit/src/check/sometimes.ts';
import { Verdict } from '../../../packages/testkit/src/check/verdict.ts';
import { EagerClock } from '../../../packages/testkit/src/scenario/eager-clock.ts';
import { RandomStreams } from '../../../packages/testkit/src/world/random-streams.ts';
import type { Situation } from './situations.ts';

const POLL_MS = 100;

/** The time within which servers and consumers must recover. */
const RECOVERY_MS_MAX = 120_000;

export class World {
  readonly clock = new EagerClock();
  readonly sometimes = new Sometimes<Situation>();
  readonly verdict = new Verdict();
  readonly events: string[] = [];
  /** True once the faults have ended. */
  isCalm = false;
  /** Called when a consumer begins a listing, so that a fault can aim at it. */
  onListing = (): void => {};
  readonly #streams: RandomStreams;
  readonly #failure = Promise.withResolvers<void>();

  constructor(seed: number) {
    this.#streams = new RandomStreams(seed);
  }

  random(concern: string): Random {
    return this.#streams.stream(concern);
  }

  log(text: string): void {
    if (this.verdict.isClean) this.events.push(`${String(this.clock.now()).padStart(7)} ${text}`);
  }

  fail(property: string, message: string): void {
    this.verdict.fail(property, message);
    this.#failure.resolve();
  }

  /** Moves the time until the story ends, or until a property is violated. */
  async play(story: () => Promise<void>): Promise<void> {
    await this.clock.settle(Promise.race([this.spawn(story), this.#failure.promise]));
  }

  /** Starts a task, which must not throw. */
  spawn(task: () => Promise<void>): Promise<void> {
    return task().catch((error: Error) => this.fail('NoUnexpectedError', error.stack ?? String(error)));
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => this.clock.setTimer(ms, resolve));
  }

  /** Waits until `obstacle` names nothing. The run fails if that takes too long. */
  async until(obstacle: () => string | undefined): Promise<void> {
    const endMs = this.clock.now() + RECOVERY_MS_MAX;
    for (let text = obstacle(); text !== undefined; text = obstacle()) {
      if (this.clock.now() > endMs) this.fail('Liveness', `after ${RECOVERY_MS_MAX} ms, ${text}`);
      await this.sleep(POLL_MS);
    }
  }
}
