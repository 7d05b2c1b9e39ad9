/** A delay of one kind of disk operation, which may be endless. */
import type { Clock, Timer } from '@quorate/ports';

/** A flush, a read of the log for another server, or the saving of a snapshot. */
export const DISK_OPERATIONS = ['flush', 'read', 'snapshot'] as const;
export type DiskOperation = (typeof DISK_OPERATIONS)[number];

export const HANGS = Number.POSITIVE_INFINITY;

/** Returns a text such as `each flush of S1 hangs`. */
export function describeStall(server: number, operation: DiskOperation, delayMs: number): string {
  return `each ${operation} of S${server} ${delayMs === HANGS ? 'hangs' : `takes ${Math.round(delayMs)} ms longer`}`;
}

export class Stall {
  readonly #clock: Clock;
  /** The functions that end the delayed operations, oldest first, with their timers. */
  readonly #held = new Map<() => void, Timer | undefined>();
  #delayMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isOn(): boolean {
    return this.#delayMs > 0;
  }

  /** Delays each operation from now on. Returns the function that ends the stall. */
  begin(delayMs: number): () => void {
    this.#delayMs = delayMs;
    return () => this.end();
  }

  end(): void {
    this.#delayMs = 0;
    for (const release of this.#held.keys()) release();
  }

  /** Runs the end of an operation, at once or after the delay. */
  pass(task: () => void): void {
    if (!this.isOn) return task();
    const release = (): void => {
      this.#held.get(release)?.cancel();
      this.#held.delete(release);
      task();
    };
    this.#held.set(release, this.#delayMs === HANGS ? undefined : this.#clock.setTimer(this.#delayMs, release));
  }

  /** Forgets the delayed operations, whose process has ended. */
  drop(): void {
    for (const timer of this.#held.values()) timer?.cancel();
    this.#held.clear();
  }
}
