/**
 * A stopwatch for deadlines. It leaves out the time that this process and its descendants wait for
 * a processor, because that time says nothing about them.
 *
 * A hang still reaches every deadline. Threads that sleep do not wait for a processor, and the time
 * in which threads run always counts.
 */
import { ownFamily, type ThreadTimes, threadsOf } from './thread-times.ts';

/** The time between two readings. A shorter wait reads nothing. */
const READ_EVERY_MS = 2_000;

export class FairTime {
  readonly #readThreads: () => readonly ThreadTimes[];
  readonly #beganMs = performance.now();
  #readAtMs = this.#beganMs;
  /** The threads at the last reading, by their paths; undefined before the first. */
  #last: ReadonlyMap<string, ThreadTimes> | undefined;
  #ranMs = 0;
  #queuedMs = 0;

  constructor(readThreads = (): readonly ThreadTimes[] => ownFamily().flatMap(threadsOf)) {
    this.#readThreads = readThreads;
  }

  /** Returns the time that counts, which is at most that of the clock. Call it regularly. */
  elapsedMs(): number {
    if (performance.now() - this.#readAtMs >= READ_EVERY_MS) this.#read();
    const clockMs = performance.now() - this.#beganMs;
    // The waits of several threads overlap, so their sum can exceed the time of the clock.
    return Math.min(clockMs, Math.max(clockMs - this.#queuedMs, this.#ranMs));
  }

  #read(): void {
    const threads = this.#readThreads();
    for (const { path, ranMs, queuedMs } of this.#last === undefined ? [] : threads) {
      const before = this.#last?.get(path);
      this.#ranMs += ranMs - (before?.ranMs ?? 0);
      this.#queuedMs += queuedMs - (before?.queuedMs ?? 0);
    }
    this.#last = new Map(threads.map((thread) => [thread.path, thread]));
    this.#readAtMs = performance.now();
  }
}
