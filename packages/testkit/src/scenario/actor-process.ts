/** The process of an actor. It reports each task that it runs, so that promises get their turn. */

import type { Clock } from '@quorate/ports';
import { SimProcess } from '../world/sim-process.js';

export class ActorProcess extends SimProcess {
  /** The time at which the process was last paused; undefined if it never was. */
  pausedAtMs: number | undefined;
  /** The time at which the process ended; undefined while it lives. */
  endedAtMs: number | undefined;
  /** The time at which one of its sessions was ended from outside; undefined if none was. */
  evictedAtMs: number | undefined;
  readonly #onTaskRun: () => void;

  constructor(clock: Clock, onTaskRun: () => void) {
    super(clock);
    this.#onTaskRun = onTaskRun;
  }

  /** Records that one of its sessions is ended from outside now. */
  evict(): void {
    this.evictedAtMs ??= this.clock.now();
  }

  override pause(): void {
    this.pausedAtMs = this.clock.now();
    super.pause();
  }

  override end(): void {
    this.endedAtMs ??= this.clock.now();
    super.end();
  }

  protected override run(task: () => void): void {
    this.#onTaskRun();
    task();
  }
}
