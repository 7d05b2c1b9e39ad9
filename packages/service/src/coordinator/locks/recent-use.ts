/** The recent past of the locks of an instance. It selects the cheapest way, never the holder. */
import type { Clock } from '@quorate/ports';

/** The number of contended locks that are remembered. */
const CONTENDED_MAX = 1_000;

/** The number of requests in a row that show a loop. */
const LOOP_LENGTH_MIN = 8;

/** The longest time from the end of a request to the next one of a loop, in milliseconds. */
const LOOP_GAP_MS_MAX = 1;

export class RecentUse {
  readonly #clock: Clock;
  /** The directories whose last listing showed another instance, the oldest first. */
  readonly #contended = new Set<string>();
  #returnedAtMs = -Infinity;
  #loopLength = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** True if each of the last requests was made as soon as the one before it had ended. */
  get isInLoop(): boolean {
    return this.#loopLength >= LOOP_LENGTH_MIN;
  }

  isContended(directory: string): boolean {
    return this.#contended.has(directory);
  }

  onListed(directory: string, isContended: boolean): void {
    this.#contended.delete(directory);
    if (isContended) this.#contended.add(directory);
    if (this.#contended.size > CONTENDED_MAX) this.#contended.delete(this.#contended.values().next().value as string);
  }

  onRequested(): void {
    this.#loopLength = this.#clock.now() - this.#returnedAtMs <= LOOP_GAP_MS_MAX ? this.#loopLength + 1 : 0;
    this.#returnedAtMs = -Infinity;
  }

  onReturned(): void {
    this.#returnedAtMs = this.#clock.now();
  }
}
