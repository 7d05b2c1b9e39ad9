/**
 * The times that a cron expression names on a clock that never changes, written as times of UTC.
 *
 * Croner parses the expression, and finds the days. The times of a day are looked up here, because
 * a `Cron` takes 80 kB, and tenants who have a job each mostly differ in the time of day.
 */
import { Cron, CronPattern } from 'croner';
import { DAY_MS } from './time-zone.js';

/** Accepts `0/5` for `0-59/5`, as Spring and Quartz write it. */
const SYNTAX = { sloppyRanges: true };

/** A field that begins with a wildcard, or with a step that has no end. */
const INTERVAL = /^(?:[*?]|\d*\/)/;

/** Returns the `Cron` of the midnights that the last fields of an expression name. */
export function cronOfDays(fields: string): Cron {
  return new Cron(`0 0 0 ${fields}`, { ...SYNTAX, utcOffset: 0 });
}

export class LocalTimes {
  /** True if the expression names times of day, and not a pace. Debian's cron does the same. */
  readonly isFixed: boolean;
  /** For each second, minute and hour a character: '1' if it matches. */
  readonly #seconds: string;
  readonly #minutes: string;
  readonly #hours: string;
  readonly #dayFields: string;
  readonly #cronOf: (dayFields: string) => Cron;
  /** The last search: `foundMs` is the first midnight from `fromMs` on whose day matches. */
  #fromMs = Infinity;
  #foundMs = Infinity;

  /** @throws the error of croner if the expression is invalid. */
  constructor(expression: string, cronOf: (dayFields: string) => Cron) {
    const { pattern, second, minute, hour } = new CronPattern(expression, undefined, SYNTAX);
    const fields = pattern.trim().split(/\s+/);
    if (fields.length === 5) fields.unshift('0');
    this.isFixed = !fields.slice(0, 3).some((field) => INTERVAL.test(field));
    this.#seconds = second.join('');
    this.#minutes = minute.join('');
    this.#hours = hour.join('');
    this.#dayFields = fields.slice(3).join(' ');
    this.#cronOf = cronOf;
  }

  /** Returns the first time after the given one, or Infinity. */
  after(ms: number): number {
    const second = Math.floor(ms / 1_000) + 1;
    const midnightMs = Math.floor(second / 86_400) * DAY_MS;
    const todayMs = this.#firstDay(midnightMs) === midnightMs ? this.#timeOfDayMs(second - midnightMs / 1_000) : undefined;
    return todayMs === undefined ? this.#firstDay(midnightMs + DAY_MS) + (this.#timeOfDayMs(0) as number) : midnightMs + todayMs;
  }

  #firstDay(fromMs: number): number {
    if (fromMs < this.#fromMs || fromMs > this.#foundMs) {
      const found = this.#cronOf(this.#dayFields).nextRun(new Date(fromMs - 1_000));
      this.#foundMs = found?.getTime() ?? Infinity;
      this.#fromMs = fromMs;
    }
    return this.#foundMs;
  }

  /** Returns the first time from a second of the day on, or undefined if the day has no more. */
  #timeOfDayMs(from: number): number | undefined {
    const [fromHour, fromMinute] = [Math.floor(from / 3_600), Math.floor(from / 60) % 60];
    for (let hour = this.#hours.indexOf('1', fromHour); hour !== -1; hour = this.#hours.indexOf('1', hour + 1)) {
      let minute = this.#minutes.indexOf('1', hour === fromHour ? fromMinute : 0);
      for (; minute !== -1; minute = this.#minutes.indexOf('1', minute + 1)) {
        const second = this.#seconds.indexOf('1', hour === fromHour && minute === fromMinute ? from % 60 : 0);
        if (second !== -1) return 1_000 * (3_600 * hour + 60 * minute + second);
      }
    }
    return undefined;
  }
}
