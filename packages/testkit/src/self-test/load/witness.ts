import type { Sid } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';

const PAUSE_MS = 250;

/**
 * A client without faults of its own, which does all that clients need in rounds, and measures how
 * long they take. It leaves its server only as a real client would.
 */
export abstract class Witness {
  /** The server at which it begins. */
  readonly home: Sid;
  hasLostLease = false;
  protected readonly world: SimWorld;
  #beganMs: number | undefined;
  #longestMs = 0;
  #isStopped = false;

  constructor(world: SimWorld, home: Sid) {
    this.world = world;
    this.home = home;
    this.#pause();
  }

  /** Returns the longest round since the last call. One that is under way counts too. */
  takeLongestMs(): number {
    const longestMs = Math.max(this.#longestMs, this.#ageMs);
    this.#longestMs = 0;
    return longestMs;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Makes a round, and repeats what fails. */
  protected abstract makeRound(done: () => void): void;

  get #ageMs(): number {
    return this.#beganMs === undefined ? 0 : this.world.clock.now() - this.#beganMs;
  }

  #pause(): void {
    this.#beganMs = undefined;
    this.world.clock.setTimer(PAUSE_MS, () => {
      if (this.#isStopped) return;
      this.#beganMs = this.world.clock.now();
      this.makeRound(() => {
        this.#longestMs = Math.max(this.#longestMs, this.#ageMs);
        this.#pause();
      });
    });
  }
}
