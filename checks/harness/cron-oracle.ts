/**
 * Schedules, and their times by a walk from minute to minute, as cron(8) of Debian describes it.
 * This parses no expression, and shares no code with the product or with croner.
 */
import { oneIn, pick, type Random, randomBelow } from '@quorate/ports/internal';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;

/** Zones that change by an hour, by half of one, by two, at midnight, just before it, or never. */
export const ZONES = [
  'Europe/Berlin',
  'America/New_York',
  'Australia/Lord_Howe',
  'Antarctica/Troll',
  'America/Santiago',
  'America/Havana',
  'America/Nuuk',
  'Asia/Kolkata',
  'UTC',
];

export interface Spec {
  readonly expression: string;
  readonly timeZone: string;
  readonly minutes: ReadonlySet<number>;
  readonly hours: ReadonlySet<number>;
  readonly weekdays: ReadonlySet<number>;
  readonly isInterval: boolean;
}

interface Field {
  readonly text: string;
  readonly values: readonly number[];
  readonly isInterval?: boolean;
}

/** @param kind `sparse` has a few times on each day, and `any` may leave out days. */
export function drawSpec(random: Random, timeZone: string, kind: 'sparse' | 'daily' | 'any'): Spec {
  const night = (): number => pick(random, [23, 0, 1, 2, 2, 3]);
  const minute = (): number => pick(random, [0, 15, 30, 45, randomBelow(random, 60)]);
  const fixedHours = [list(night()), list(night(), night()), list(night(), randomBelow(random, 24)), range(1, 3, 1), range(0, 4, 2)];
  const fixedMinutes = [list(minute()), list(minute()), list(minute(), minute())];
  const paces = [every(1, 60), every(5, 60), every(20, 60), from(0, 15, 60), from(7, 10, 60), range(0, 59, 25)];
  const isSparse = kind === 'sparse' || oneIn(random, 3);
  const minutes = pick(random, isSparse ? fixedMinutes : [...fixedMinutes, ...paces]);
  const hours = pick(random, isSparse ? fixedHours : [every(1, 24), every(1, 24), every(1, 24), from(0, 2, 24), pick(random, fixedHours)]);
  const weekdays = kind === 'any' ? pick(random, [every(1, 7), list(0), list(6), range(1, 5, 1)]) : every(1, 7);
  return {
    expression: `${oneIn(random, 5) ? '0 ' : ''}${minutes.text} ${hours.text} * * ${weekdays.text}`,
    timeZone,
    minutes: new Set(minutes.values),
    hours: new Set(hours.values),
    weekdays: new Set(weekdays.values),
    isInterval: minutes.isInterval === true || hours.isInterval === true,
  };
}

function list(...values: number[]): Field {
  return { text: values.join(), values };
}

function range(first: number, last: number, step: number): Field {
  const values = Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, index) => first + index * step);
  return { text: `${first}-${last}${step === 1 ? '' : `/${step}`}`, values };
}

function from(first: number, step: number, end: number): Field {
  return { text: `${first}/${step}`, values: range(first, end - 1, step).values, isInterval: true };
}

function every(step: number, end: number): Field {
  return { ...from(0, step, end), text: step === 1 ? '*' : `*/${step}` };
}

/** Returns the times after `afterMs`, up to `throughMs`. */
export function timesOf(spec: Spec, afterMs: number, throughMs: number): number[] {
  const matches = (local: number): boolean =>
    spec.minutes.has(local % 60) && spec.hours.has(Math.floor(local / 60) % 24) && spec.weekdays.has((Math.floor(local / 1_440) + 4) % 7);
  const times: number[] = [];
  /** The latest local minute that the clock has shown, and the jobs that wait to be made up. */
  let [latest, owed, offset] = [Infinity, 0, 0];
  const first = 30 * Math.floor((afterMs - 4 * HOUR_MS) / (30 * MINUTE_MS));
  for (let minute = first; minute * MINUTE_MS <= throughMs; minute++) {
    if (minute % 30 === 0) offset = offsetMinutes(spec.timeZone, minute * MINUTE_MS);
    const local = minute + offset;
    if (minute === first) latest = local - 1;
    for (let passed = latest + 1; passed < local; passed++) if (!spec.isInterval && matches(passed)) owed++;
    const isDue = matches(local) && (spec.isInterval || local > latest);
    latest = Math.max(latest, local);
    if (isDue) times.push(minute * MINUTE_MS);
    for (let second = isDue ? 10 : 0; second < 60 && owed > 0; second += 10, owed--) times.push(minute * MINUTE_MS + second * 1_000);
  }
  return times.filter((ms) => ms > afterMs && ms <= throughMs);
}

/** Returns the next change of the clocks, or undefined if there is none within a year. */
export function nextChange(timeZone: string, afterMs: number): number | undefined {
  const halfHourMs = HOUR_MS / 2;
  const offset = offsetMinutes(timeZone, afterMs);
  for (let ms = Math.ceil(afterMs / halfHourMs) * halfHourMs; ms < afterMs + 366 * DAY_MS; ms += halfHourMs)
    if (offsetMinutes(timeZone, ms) !== offset) return ms;
  return undefined;
}

const zones = new Map<string, { readonly format: Intl.DateTimeFormat; readonly offsets: Map<number, number> }>();

function offsetMinutes(timeZone: string, ms: number): number {
  const midnightMs = Math.floor(ms / DAY_MS) * DAY_MS;
  const offset = shownOffset(timeZone, midnightMs);
  return offset === shownOffset(timeZone, midnightMs + DAY_MS) ? offset : shownOffset(timeZone, Math.floor(ms / MINUTE_MS) * MINUTE_MS);
}

/** Compares the date and time that the zone shows with those of UTC. */
function shownOffset(timeZone: string, ms: number): number {
  const zone = zones.get(timeZone) ?? {
    format: new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' }),
    offsets: new Map(),
  };
  const offset = zone.offsets.get(ms) ?? (Date.parse(`${zone.format.format(ms).replace(' ', 'T')}Z`) - ms) / MINUTE_MS;
  zones.set(timeZone, zone);
  zone.offsets.set(ms, offset);
  return offset;
}
