/** The pauses of one client's callers that have lost a race for a znode. */
import { type Clock, type Random, randomBelow, spreadingMs } from '@quorate/ports/internal';
import type { Abortable } from './aborts.js';
import { pause } from './timers.js';

/** The upper limit of the random pause of a caller that is alone, in milliseconds. */
const PAUSE_MS = 50;

/** The time that each further caller adds to that limit: about that of its read and its write. */
const RIVAL_MS = 2;

/**
 * Spreads the next attempts over a time that grows with the number of callers that pause for the
 * same znode. It does not grow with a caller's attempts, which would let an unlucky one starve.
 */
export class Rivals {
  readonly #ports: { readonly clock: Clock; readonly random: Random };
  readonly #pausing = new Map<string, number>();

  constructor(ports: { readonly clock: Clock; readonly random: Random }) {
    this.#ports = ports;
  }

  /**
   * @param earlier the number of pauses that the same call has made.
   * @throws the signal's reason.
   */
  async giveWay(path: string, earlier: number, options: Abortable | undefined): Promise<void> {
    const { clock, random } = this.#ports;
    const others = this.#pausing.get(path) ?? 0;
    this.#pausing.set(path, others + 1);
    try {
      await pause(clock, spreadingMs(clock, randomBelow(random, PAUSE_MS + others * RIVAL_MS), earlier), options);
    } finally {
      const left = (this.#pausing.get(path) as number) - 1;
      if (left === 0) this.#pausing.delete(path);
      else this.#pausing.set(path, left);
    }
  }
}
