/** Watches the times without a connection: it reports their causes, and remembers the last. */
import type { Clock, Timer } from '@quorate/ports';

/** The time between two looks. A cause has lasted if two in a row have found it. */
const CHECK_MS = 2_500;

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

interface OngoingOutage {
  readonly fromMs: number;
  seen: string;
  lasting?: string;
  timer?: Timer;
}

export class Outages {
  readonly #options: OutagesOptions;
  #ongoing: OngoingOutage | undefined;
  #last: Outage | undefined;

  constructor(options: OutagesOptions) {
    this.#options = options;
  }

  /** The last outage that has ended. */
  get last(): Outage | undefined {
    return this.#last;
  }

  begin(): void {
    if (this.#ongoing !== undefined) return;
    this.#ongoing = { fromMs: this.#options.clock.wallNow(), seen: this.#options.cause() };
    this.#checkLater(this.#ongoing);
  }

  end(): void {
    if (this.#ongoing === undefined) return;
    const { fromMs, seen, lasting, timer } = this.#ongoing;
    timer?.cancel();
    this.#ongoing = undefined;
    this.#last = { fromMs, toMs: this.#options.clock.wallNow(), cause: lasting ?? seen };
  }

  #checkLater(outage: OngoingOutage): void {
    outage.timer = this.#options.clock.setTimer(CHECK_MS, () => {
      this.#checkLater(outage);
      const [before, cause] = [outage.seen, this.#options.cause()];
      outage.seen = cause;
      if (cause !== before || cause === outage.lasting) return;
      outage.lasting = cause;
      this.#options.onLasting(cause);
    });
    outage.timer.unref?.();
  }
}
