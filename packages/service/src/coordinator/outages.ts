/** Watches the times without a connection: it reports their causes, and remembers the last. */
import type { Clock, Timer } from '@quorate/ports';

/** The time between two looks. A cause has lasted if two in a row have found it. */
const LOOK_MS = 2_500;

/** A time in which an instance had no connection, by its wall clock. */
export interface Outage {
  readonly fromMs: number;
  readonly toMs: number;
  readonly cause: string;
}

interface OutagesOptions {
  readonly clock: Clock;
  /** Returns the present cause. */
  cause(): string;
  /** Receives a cause that has lasted, unless it was the last one to do so. */
  onLasting(cause: string): void;
}

interface Watch {
  readonly fromMs: number;
  seen: string;
  lasting?: string;
  timer?: Timer;
}

export class Outages {
  readonly #options: OutagesOptions;
  #watch: Watch | undefined;
  #last: Outage | undefined;

  constructor(options: OutagesOptions) {
    this.#options = options;
  }

  /** The last outage that has ended. */
  get last(): Outage | undefined {
    return this.#last;
  }

  begin(): void {
    if (this.#watch !== undefined) return;
    this.#watch = { fromMs: this.#options.clock.wallNow(), seen: this.#options.cause() };
    this.#lookLater(this.#watch);
  }

  end(): void {
    if (this.#watch === undefined) return;
    const { fromMs, seen, lasting, timer } = this.#watch;
    timer?.cancel();
    this.#watch = undefined;
    this.#last = { fromMs, toMs: this.#options.clock.wallNow(), cause: lasting ?? seen };
  }

  #lookLater(watch: Watch): void {
    watch.timer = this.#options.clock.setTimer(LOOK_MS, () => {
      this.#lookLater(watch);
      const [before, cause] = [watch.seen, this.#options.cause()];
      watch.seen = cause;
      if (cause !== before || cause === watch.lasting) return;
      watch.lasting = cause;
      this.#options.onLasting(cause);
    });
    watch.timer.unref?.();
  }
}
