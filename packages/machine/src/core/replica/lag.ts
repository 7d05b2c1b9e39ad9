/**
 * How long an entry has waited since this replica heard of it. Only the replica's own clock counts,
 * because that of the servers may differ.
 */
import type { Clock, Timer } from '@quorate/ports';

/** The time between two looks. A lag that only one look finds may be a single long pause. */
const LOOK_MS = 1_000;
/** The lag at which a replica begins to count as lagging, and the one at which that ends. */
const LAGGING_MS = 3_000;
const CAUGHT_UP_MS = 1_500;

export class Lag {
  isLagging = false;
  readonly #clock: Clock;
  readonly #onChange: () => void;
  #unreadSinceMs: number | undefined;
  #delivered = 0;
  #applied = 0;
  /** The entries that wait to be applied: the number of the last one that came at each time. */
  readonly #arrivals: { readonly atMs: number; last: number }[] = [];
  #wasLate = false;
  #isWatched = false;
  #timer: Timer | undefined;

  constructor(clock: Clock, onChange: () => void) {
    this.#clock = clock;
    this.#onChange = onChange;
  }

  get ms(): number {
    const nowMs = this.#clock.now();
    return Math.round(nowMs - Math.min(this.#unreadSinceMs ?? nowMs, this.#arrivals[0]?.atMs ?? nowMs));
  }

  /** Begins to judge the lag. A replica that is still opening does not count as lagging. */
  watch(): void {
    this.#isWatched = true;
  }

  stop(): void {
    this.#isWatched = false;
    this.#timer?.cancel();
  }

  onUnread(sinceMs: number | undefined): void {
    this.#unreadSinceMs = sinceMs;
    if (sinceMs !== undefined) this.#lookLater();
  }

  onDelivered(): void {
    const atMs = this.#unreadSinceMs ?? Math.floor(this.#clock.now());
    const newest = this.#arrivals.at(-1);
    this.#delivered++;
    if (newest?.atMs === atMs) newest.last = this.#delivered;
    else this.#arrivals.push({ atMs, last: this.#delivered });
    this.#lookLater();
  }

  onApplied(): void {
    if (++this.#applied === this.#arrivals[0]?.last) this.#arrivals.shift();
  }

  #lookLater(): void {
    if (this.#timer !== undefined || !this.#isWatched) return;
    this.#timer = this.#clock.setTimer(LOOK_MS, () => this.#look());
    this.#timer.unref?.();
  }

  #look(): void {
    const isLate = this.ms >= (this.isLagging ? CAUGHT_UP_MS : LAGGING_MS);
    const isChange = this.isLagging ? !isLate : isLate && this.#wasLate;
    this.#wasLate = isLate;
    this.#timer = undefined;
    if (isChange) this.isLagging = isLate;
    if (this.isLagging || this.#unreadSinceMs !== undefined || this.#arrivals.length > 0) this.#lookLater();
    if (isChange) this.#onChange();
  }
}
