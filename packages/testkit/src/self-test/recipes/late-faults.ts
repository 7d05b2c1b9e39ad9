import type { Actor, Stage } from '../../scenario/scenario.js';

/**
 * Delays a verdict until the members have recovered. An interruption can end a session at any
 * request, also after the time of all other faults.
 */
export class LateFaults {
  readonly #stage: Stage;
  readonly #recoveryMs: number;
  readonly #actors: Actor[] = [];

  constructor(stage: Stage, recoveryMs: number) {
    this.#stage = stage;
    this.#recoveryMs = recoveryMs;
  }

  watch(actor: Actor): void {
    this.#actors.push(actor);
  }

  /** The time that the members may still need to recover, in milliseconds. */
  get restMs(): number {
    const lastMs = Math.max(...this.#actors.map(({ evictedAtMs = -Infinity }) => evictedAtMs));
    return Math.max(0, lastMs + this.#recoveryMs - this.#stage.now());
  }

  async untilHealed({ pause }: Actor): Promise<void> {
    while (this.restMs > 0) await pause(Math.ceil(this.restMs));
  }
}
