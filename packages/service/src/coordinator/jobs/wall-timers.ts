/** The times of the wall clock for which jobs wait. One timer serves any number of them. */
import type { Clock, Timer } from '@quorate/ports';

/** The longest sleep, in milliseconds. Timers do not follow a wall clock that jumps. */
const SLEEP_MS_MAX = 30_000;

/** The least jump of the wall clock that is reported, in milliseconds. */
const SET_BACK_MS_MIN = 5_000;

interface WallTimersOptions<T> {
  readonly clock: Clock;
  /** Receives the entries of one time. An entry that is set or deleted later leaves this set. */
  onDue(entries: ReadonlySet<T>): void;
  /** Reports that the wall clock was set back, so that the entries may wait for too long. */
  onSetBack(): void;
}

export class WallTimers<T> {
  readonly #options: WallTimersOptions<T>;
  readonly #groups = new Map<number, Set<T>>();
  /** The keys of `#groups`, the latest first. */
  readonly #times: number[] = [];
  readonly #timeOf = new Map<T, { readonly atMs: number; readonly group: Set<T> }>();
  #timer: Timer | undefined;
  /** The wall clock less the monotonic clock, at the last look. */
  #offsetMs = -Infinity;

  constructor(options: WallTimersOptions<T>) {
    this.#options = options;
  }

  set(entry: T, atMs: number): void {
    this.delete(entry);
    const group = this.#groups.get(atMs) ?? this.#addGroup(atMs);
    this.#timeOf.set(entry, { atMs, group: group.add(entry) });
    // The time may come from a clock that is wrong only between two rings.
    this.#watchClock();
  }

  delete(entry: T): void {
    const { atMs = 0, group } = this.#timeOf.get(entry) ?? {};
    this.#timeOf.delete(entry);
    if (!group?.delete(entry) || group.size > 0 || this.#groups.get(atMs) !== group) return;
    this.#groups.delete(atMs);
    this.#times.splice(this.#indexOf(atMs), 1);
    if (this.#times.length === 0) this.#timer?.cancel();
  }

  close(): void {
    this.#timer?.cancel();
  }

  #addGroup(atMs: number): Set<T> {
    const group = new Set<T>();
    this.#groups.set(atMs, group);
    this.#times.splice(this.#indexOf(atMs), 0, atMs);
    if (this.#times.at(-1) === atMs) this.#arm();
    return group;
  }

  /** Returns the number of later times. */
  #indexOf(atMs: number): number {
    let [low, high] = [0, this.#times.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#times[middle] as number) > atMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #arm(): void {
    const { clock } = this.#options;
    const firstMs = this.#times.at(-1);
    this.#timer?.cancel();
    if (firstMs === undefined) return;
    this.#timer = clock.setTimer(Math.max(0, Math.min(firstMs - clock.wallNow(), SLEEP_MS_MAX)), () => this.#onTimer());
  }

  #watchClock(): void {
    const { clock, onSetBack } = this.#options;
    const earlierMs = this.#offsetMs;
    this.#offsetMs = clock.wallNow() - clock.now();
    if (earlierMs - this.#offsetMs >= SET_BACK_MS_MIN) onSetBack();
  }

  /** Releases one time. After a stall, many may be due. */
  #onTimer(): void {
    const { clock, onDue } = this.#options;
    this.#watchClock();
    const firstMs = this.#times.at(-1) ?? Infinity;
    const group = firstMs <= clock.wallNow() ? this.#groups.get(firstMs) : undefined;
    if (group !== undefined) {
      this.#times.pop();
      this.#groups.delete(firstMs);
      onDue(group);
    }
    if ((this.#times.at(-1) ?? Infinity) <= clock.wallNow()) this.#timer = deferred(clock, () => this.#onTimer());
    else this.#arm();
  }
}

function deferred(clock: Clock, task: () => void): Timer {
  let isCancelled = false;
  clock.defer(() => isCancelled || task());
  return { cancel: () => void (isCancelled = true) };
}
