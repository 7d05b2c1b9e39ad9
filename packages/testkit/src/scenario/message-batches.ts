/**
 * Delivers some messages to a process in batches, a random number of promise turns apart.
 *
 * Otherwise all promises would settle between any two messages. A real process has no such luck:
 * an event may come while the program is still in the middle of its reaction to a reply.
 */
import { type Clock, oneIn, type Random, randomBelow } from '@quorate/ports/internal';

/** The chance that a message begins a batch is one in this number. */
const BATCH_ONE_IN = 4;

/** The longest time for which a batch collects messages, in milliseconds. */
const BATCH_MS_MAX = 8;

/** The greatest number of promise turns between two messages of a batch. */
const TURNS_MAX = 16;

export class MessageBatches {
  readonly #clock: Clock;
  readonly #random: Random;
  /** The deliveries of the current batch; undefined between batches. */
  #batch: (() => void)[] | undefined;

  /** @param clock the clock of the process. */
  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Runs a delivery now or a little later, and always after the earlier ones. */
  deliver(delivery: () => void): void {
    if (this.#batch !== undefined) return void this.#batch.push(delivery);
    if (!oneIn(this.#random, BATCH_ONE_IN)) return delivery();
    const batch = [delivery];
    this.#batch = batch;
    this.#clock.setTimer(1 + randomBelow(this.#random, BATCH_MS_MAX), () => void this.#deliverAll(batch));
  }

  async #deliverAll(batch: readonly (() => void)[]): Promise<void> {
    for (const delivery of batch) {
      try {
        delivery();
      } catch (error) {
        // The simulator reports what a task throws, but does not see a rejection.
        this.#clock.defer(() => {
          throw error;
        });
      }
      for (let turns = randomBelow(this.#random, TURNS_MAX + 1); turns > 0; turns--) await Promise.resolve();
    }
    this.#batch = undefined;
  }
}
