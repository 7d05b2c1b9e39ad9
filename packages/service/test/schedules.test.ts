import { SeededRandom } from '@quorate/ports';
import { Cron } from 'croner';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DAY_MS, drawSpec, HOUR_MS, nextChange, timesOf, ZONES } from '../../../checks/harness/cron-oracle.ts';
import { EXPRESSION_LENGTH_MAX, Schedules } from '../src/cron/schedules.js';

const schedules = new Schedules();

function timesBetween(expression: string, timeZone: string, afterMs: number, throughMs: number): number[] {
  const schedule = schedules.of(expression, timeZone);
  const times: number[] = [];
  for (let ms = schedule(afterMs) ?? Infinity; ms <= throughMs; ms = schedule(ms) ?? Infinity) times.push(ms);
  return times;
}

test.each([
  ['30 2,14 * * *', 'Europe/Berlin', '2027-03-27T23:00Z', ['01:00:00']],
  ['30 2,14 * * *', 'Europe/Berlin', '2027-10-30T23:00Z', ['00:30:00']],
  ['0,30 2 * * *', 'Europe/Berlin', '2027-03-27T23:00Z', ['01:00:00', '01:00:10']],
  ['0 2,3 * * *', 'Europe/Berlin', '2027-03-27T23:00Z', ['01:00:00', '01:00:10']],
  ['30 0-4/2 * * *', 'Europe/Berlin', '2027-10-30T23:00Z', ['00:30:00']],
  ['*/30 2 * * *', 'Europe/Berlin', '2027-03-27T23:00Z', []],
  ['*/30 2 * * *', 'Europe/Berlin', '2027-10-30T23:00Z', ['00:00:00', '00:30:00', '01:00:00', '01:30:00']],
  ['@hourly', 'Europe/Berlin', '2027-10-30T23:00Z', ['00:00:00', '01:00:00', '02:00:00', '03:00:00']],
  ['0 0 0/1 ? * *', 'Europe/Berlin', '2027-10-30T23:00Z', ['00:00:00', '01:00:00', '02:00:00', '03:00:00']],
  ['@daily', 'America/Santiago', '2027-09-05T02:00Z', ['04:00:00']],
  ['30 23 * * 6', 'America/Nuuk', '2027-03-27T23:00Z', ['01:00:00']],
  // Samoa has left out a whole day. That is no summer time.
  ['0 12 * * *', 'Pacific/Apia', '2011-12-30T08:00Z', []],
])('%s in %s, in the four hours after %s, runs at %j UTC', (expression, timeZone, from, expected) => {
  const times = timesBetween(expression, timeZone, Date.parse(from), Date.parse(from) + 4 * HOUR_MS);
  expect(times.map((ms) => new Date(ms).toISOString().slice(11, 19))).toEqual(expected);
});

test('around each change of the clocks, a schedule has the times of cron, from wherever it is asked', async () => {
  const moment = fc.integer({ min: Date.UTC(2024, 0, 1), max: Date.UTC(2030, 0, 1) });
  const offset = fc.nat(30).chain((bits) => fc.integer({ min: -(2 ** bits), max: 2 ** bits }));
  const property = fc.property(fc.nat(), fc.constantFrom(...ZONES), moment, offset, (seed, timeZone, ms, offsetMs) => {
    const spec = drawSpec(new SeededRandom(seed), timeZone, 'any');
    const afterMs = (nextChange(timeZone, ms) ?? ms) + offsetMs;
    const throughMs = afterMs + (spec.isInterval ? DAY_MS : 15 * DAY_MS);
    expect(timesBetween(spec.expression, timeZone, afterMs, throughMs), spec.expression).toEqual(timesOf(spec, afterMs, throughMs));
  });
  await fc.assert(property, { numRuns: 400 });
});

test('in a zone without changes, every expression of release 0.3.0 keeps its times', async () => {
  const field = (...texts: string[]): fc.Arbitrary<string> => fc.constantFrom('*', ...texts);
  const fields = fc.tuple(
    field('', '', '*/7', '59', '10-20'),
    field('0', '5,55', '10-40/15', '?'),
    field('0', '23', '*/5', '9-17'),
    field('?', '1', '31', 'L', 'LW', '15W', '*/10', '1,L'),
    field('2', 'JAN-mar', '*/6', 'dec'),
    field('0', '7', 'MON-FRI', '5#3', '5L', '+MON', 'sat-sun'),
  );
  const expression = fc.oneof(
    fields.map((parts) => parts.join('\t ')),
    fc.constantFrom('@yearly', '@Monthly', ' @weekly ', '@daily', '@hourly', '0 0 12 1 1 * 2031', '0 0 12 1 1 * 2001', '0 0 29 2 *'),
  );
  const moment = fc.integer({ min: Date.UTC(2024, 0, 1), max: Date.UTC(2034, 0, 1) });
  const property = fc.property(expression, fc.constantFrom('UTC', 'Asia/Kathmandu', 'etc/gmt+12'), moment, (text, timezone, ms) => {
    const cron = new Cron(text.trim(), { timezone });
    fc.pre(cron.nextRun(new Date(0)) !== null);
    expect(schedules.of(text, timezone)(ms)).toBe(cron.nextRun(new Date(ms))?.getTime());
  });
  await fc.assert(property, { numRuns: 400 });
});

test.each([
  ['0/5 * * * *', '*/5 * * * *'],
  ['0 10/20 * * * ?', '10,30,50 * * * *'],
  ['0 0 12 1/10 * ?', '0 12 1,11,21,31 * *'],
])('%s, as Spring and Quartz write it, is %s', (theirs, ours) => {
  const [afterMs, throughMs] = [Date.UTC(2027, 0, 1), Date.UTC(2027, 1, 2)];
  expect(timesBetween(theirs, 'UTC', afterMs, throughMs)).toEqual(timesBetween(ours, 'UTC', afterMs, throughMs));
});

test('an expression has a limit on its length', () => {
  const ofLength = (length: number): string => `${'0,'.repeat(2_000)}0 3 * * *`.padEnd(length);
  expect(() => schedules.of(ofLength(EXPRESSION_LENGTH_MAX), 'UTC')).not.toThrow();
  expect(() => schedules.of(ofLength(EXPRESSION_LENGTH_MAX + 1), 'UTC')).toThrow(/has 4097 characters, and may have 4096: write ranges/);
});
