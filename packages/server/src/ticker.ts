/**
 * The timer of a server's ticks. It leaves out those with nothing to do, because waking a process
 * costs far more than a tick does.
 *
 * A leader without other members *rests* until the next full second, or until a connection or a
 * message arrives. So sessions expire when they would without rests. It cannot notice a stall
 * meanwhile, so it rests only while every session has half of its timeout left. Clients still ping,
 * because nothing else shows a frozen process.
 */
import { type Clock, setTick, type Timer } from '@quorate/ports/internal';

/** A rest ends at a multiple of this time. A login or a backup may time out that much later. */
export const REST_MS = 1_000;

export interface TickerOptions {
  readonly clock: Clock;
  readonly tickTimeMs: number;
  tick(): void;
  /** Begins a rest if one is possible. Returns its end: `untilMs`, or any earlier time. */
  rest(untilMs: number): number;
}

export class Ticker {
  readonly #options: TickerOptions;
  #timer: Timer | undefined;
  /** The time at which the present rest has begun. */
  #restedAtMs: number | undefined;
  /** True if `wake` was called since the last tick, and could not run the next one at once. */
  #isBusy = false;
  #isStopped = false;

  constructor(options: TickerOptions) {
    this.#options = options;
  }

  start(): void {
    const { clock, tickTimeMs } = this.#options;
    this.#timer = setTick(clock, tickTimeMs, this.#tick);
  }

  stop(): void {
    this.#isStopped = true;
    this.#restedAtMs = undefined;
    this.#timer?.cancel();
  }

  /** Ends a rest. If a tick was left out, it runs after this turn, while the process is awake. */
  wake(): void {
    this.#isBusy = true;
    if (this.#restedAtMs === undefined) return;
    const { clock, tickTimeMs } = this.#options;
    const leftMs = this.#restedAtMs + tickTimeMs - clock.now();
    this.#restedAtMs = undefined;
    this.#timer?.cancel();
    this.#isBusy = leftMs > 0;
    if (this.#isBusy) this.#timer = clock.setTimer(leftMs, this.#tick);
    else clock.defer(this.#tick);
  }

  readonly #tick = (): void => {
    if (this.#isStopped) return;
    this.#restedAtMs = undefined;
    this.start();
    this.#options.tick();
    if (!this.#isStopped && !this.#isBusy) this.#rest();
    this.#isBusy = false;
  };

  #rest(): void {
    const { clock, tickTimeMs, rest } = this.#options;
    if (2 * tickTimeMs >= REST_MS) return;
    const nowMs = clock.now();
    const untilMs = rest(Math.ceil((nowMs + 2 * tickTimeMs) / REST_MS) * REST_MS);
    if (untilMs <= nowMs + tickTimeMs) return;
    this.#timer?.cancel();
    this.#timer = clock.setTimer(untilMs - nowMs, this.#tick);
    this.#restedAtMs = nowMs;
  }
}
