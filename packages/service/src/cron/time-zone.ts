/** The offsets of an IANA time zone, as the platform's `Intl` knows them, or a fixed offset. */
import { offsetMinutesOf } from '@quorate/recipes/internal';

export const DAY_MS = 86_400_000;

/**
 * A zone from a day before a moment until at least a day after it. No zone changes its clocks
 * twice in three days.
 */
export interface Stretch {
  readonly endMs: number;
  /** The first moment with `laterOffsetMs`; Infinity if the clocks do not change. */
  readonly changeMs: number;
  readonly earlierOffsetMs: number;
  readonly laterOffsetMs: number;
}

export class TimeZone {
  readonly #offsetAt: (ms: number) => number;
  #last: Stretch | undefined;

  /** @throws RangeError if there is no such zone. */
  constructor(timeZone: string) {
    // UTC and an offset spare the process loading the data of `Intl`.
    const minutes = timeZone === 'UTC' ? 0 : offsetMinutesOf(timeZone);
    this.#offsetAt = minutes === undefined ? offsetsOf(timeZone) : () => minutes * 60_000;
  }

  around(ms: number): Stretch {
    const endMs = (Math.floor(ms / DAY_MS) + 2) * DAY_MS;
    if (this.#last?.endMs !== endMs) this.#last = this.#stretch(endMs - 3 * DAY_MS, endMs);
    return this.#last;
  }

  #stretch(startMs: number, endMs: number): Stretch {
    const [earlierOffsetMs, laterOffsetMs] = [this.#offsetAt(startMs), this.#offsetAt(endMs)];
    if (earlierOffsetMs === laterOffsetMs) return { endMs, changeMs: Infinity, earlierOffsetMs, laterOffsetMs };
    let [beforeMs, changeMs] = [startMs, endMs];
    while (changeMs - beforeMs > 1) {
      const middleMs = Math.floor((beforeMs + changeMs) / 2);
      if (this.#offsetAt(middleMs) === earlierOffsetMs) beforeMs = middleMs;
      else changeMs = middleMs;
    }
    return { endMs, changeMs, earlierOffsetMs, laterOffsetMs };
  }
}

function offsetsOf(timeZone: string): (ms: number) => number {
  const format = new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  return (ms) => {
    // The text is like `1/31/2026, GMT+05:30`. Some engines leave out an offset of zero.
    const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT(.)(\d+):(\d+)(?::(\d+))?/.exec(format.format(ms)) ?? [];
    return (sign === '+' ? 1_000 : -1_000) * (3_600 * Number(hours) + 60 * Number(minutes) + Number(seconds));
  };
}
