/**
 * Lets a process end although an ensemble in its memory was never closed.
 *
 * The usual cause is a test that fails before `close`. The timers of the servers do not keep the
 * process alive. A timer of this class does, as long as a caller waits for an answer.
 */
import type { Clock, Timer } from '@quorate/ports';

export interface ProcessHoldOptions {
  readonly clock: Clock;
  /** How long the process is kept after the last use: an election must fit in. */
  readonly graceMs: number;
  /** Returns whether a caller waits for a state of the ensemble. */
  readonly isAwaited: () => boolean;
}

export class ProcessHold {
  readonly #options: ProcessHoldOptions;
  #timer: Timer | undefined;
  #usedAgain = false;
  #unanswered = 0;

  constructor(options: ProcessHoldOptions) {
    this.#options = options;
  }

  /** Notes that the ensemble is used. Costs no timer per call. */
  noteUse(): void {
    this.#usedAgain = true;
    this.#timer ??= this.#wait();
  }

  /** Notes a request, which keeps the process alive until `noteAnswers`. */
  noteRequest(): void {
    this.#unanswered++;
    this.noteUse();
  }

  /** Notes that this many requests were answered, or never will be. */
  noteAnswers(count: number): void {
    this.#unanswered -= count;
  }

  /** Ends the hold at once. */
  end(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #wait(): Timer {
    this.#usedAgain = false;
    const { clock, graceMs, isAwaited } = this.#options;
    return clock.setTimer(graceMs, () => {
      this.#timer = this.#usedAgain || this.#unanswered > 0 || isAwaited() ? this.#wait() : undefined;
    });
  }
}

/** Returns a clock with the same time, whose timers do not keep the process alive. */
export function backgroundClock(clock: Clock): Clock {
  const setTimer = (delayMs: number, task: () => void): Timer => {
    const timer = clock.setTimer(delayMs, task);
    timer.unref?.();
    return timer;
  };
  return { now: clock.now, wallNow: clock.wallNow, defer: clock.defer, setTimer };
}
