/** Schedules and zones that can mislead are refused, and what the error advises is accepted. */
import { expect, test } from 'vitest';
import { START_MS, World } from './support/world.js';

const HOUR_MS = 3_600_000;
const PATH = '/quorate/jobs/a';

/** Returns the next time of a new job, as UTC. The world begins on Sunday, 29 March 2026. */
async function nextTimeOf(schedule: string, timeZone = 'UTC'): Promise<string> {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  coordinator.job('a', schedule, () => {}, { timeZone });
  await world.pass(100);
  expect(log).toEqual([]);
  return new Date((await recordOf(world)).nextMs).toUTCString().replace(/ 2026|:00 GMT/g, '');
}

async function recordOf(world: World): Promise<{ nextMs: number; timeZone: string }> {
  return JSON.parse(String((await world.settled(world.operator.getData(PATH))).data));
}

async function refusalOf(schedule: string, timeZone?: string): Promise<string> {
  const error = await nextTimeOf(schedule, timeZone).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(TypeError);
  return error.message;
}

test.each([
  ['0 12 * * ? *', 'Sun, 29 Mar 12:00'],
  [' 15/5  8 ? * * * ', 'Sun, 29 Mar 08:15'],
  ['0 12 1 * ? *', 'Wed, 01 Apr 12:00'],
  ['0 12 ? * MON *', 'Mon, 30 Mar 12:00'],
  ['0 12 ? * 2-6 *', 'Mon, 30 Mar 12:00'],
  ['0 12 ? * 6#3 *', 'Fri, 17 Apr 12:00'],
  ['0 12 ? * 6L 2026', 'Fri, 24 Apr 12:00'],
  ['0 12 ? * 2', 'Mon, 30 Mar 12:00'],
  ['0 0 12 ? * 2,7', 'Mon, 30 Mar 12:00'],
  ['0 0 12 ? * 1 *', 'Sun, 29 Mar 12:00'],
  ['cron(0 12 ? * L *)', 'Sat, 04 Apr 12:00'],
])('"%s" of AWS or Quartz is refused, and the advice runs on %s', async (schedule, meant) => {
  const [, advised = ''] = /write '(.+?)'/.exec(await refusalOf(schedule)) ?? [];
  expect(await nextTimeOf(advised)).toBe(meant);
});

test('numbered weekdays of Spring get their own advice', async () => {
  expect(await refusalOf('0 0 9 ? * 1-5')).toContain("otherwise '0 0 9 ? * MON-FRI'");
});

test.each([
  ['0 0 12 * * ?', 'Sun, 29 Mar 12:00'],
  ['0 0 12 ? * MON#2', 'Mon, 13 Apr 12:00'],
  ['0 0 12 ? * 0-4', 'Sun, 29 Mar 12:00'],
  ['0 0 12 ? * 1-7', 'Sun, 29 Mar 12:00'],
  ['0 0 12 ? * */2', 'Sun, 29 Mar 12:00'],
  ['0 12 * * 2', 'Tue, 31 Mar 12:00'],
  ['0 12 * * * *', 'Sun, 29 Mar 00:12'],
  ['@daily', 'Mon, 30 Mar 00:00'],
])('"%s" runs on %s', async (schedule, time) => {
  expect(await nextTimeOf(schedule)).toBe(time);
});

test.each([
  ['BST', 'Europe/London'],
  ['est', 'America/New_York'],
  ['MST', 'America/Denver'],
  ['IST', 'Europe/Dublin'],
  ['SystemV/EST5EDT', 'America/New_York'],
  ['Etc/GMT-3', "write '-03:00'"],
  ['etc/gmt+10', "write '+10:00'"],
  ['UTC+5:30', "write '+05:30'"],
  ['+24:00', "an offset like '+01:00'"],
  ['+01:60', "an offset like '+01:00'"],
])('the zone %s is refused with %s', async (timeZone, advice) => {
  expect(await refusalOf('0 9 * * *', timeZone)).toContain(advice);
});

test.each([
  ['utc', '09:00'],
  ['GMT', '09:00'],
  ['Etc/GMT+0', '09:00'],
  ['CET', '07:00'],
  ['PST', '16:00'],
  ['EST5EDT', '13:00'],
  ['-00:00', '09:00'],
  ['+01:00', '08:00'],
  ['-03', '12:00'],
  ['+0545', '03:15'],
  ['-09:30', '18:30'],
])('09:00 in the zone %s is %s in UTC', async (timeZone, time) => {
  expect(await nextTimeOf('0 9 * * *', timeZone)).toBe(`Sun, 29 Mar ${time}`);
});

test.each([
  ['+14:00', 'Etc/GMT-14'],
  ['+15:00', '+15:00'],
  ['-12:00', 'Etc/GMT+12'],
  ['-13:00', '-13:00'],
  ['+05:30', '+05:30'],
])('the offset %s is stored as %s', async (timeZone, stored) => {
  const world = await World.start();
  (await world.join()).coordinator.job('a', '0 9 * * *', () => {}, { timeZone });
  await world.pass(100);
  expect((await recordOf(world)).timeZone).toBe(stored);
});

test.each([
  ['0 9 * * *', 'EST', -10 * HOUR_MS],
  ['0 9 * * *', 'Etc/GMT-3', -18 * HOUR_MS],
  ['0 12 * * ? *', 'UTC', -48 * 60_000],
])('a missed time of the stored schedule "%s" in %s is caught up', async (schedule, timeZone, missedMs) => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const record = { format: 1, throughMs: START_MS - 20 * HOUR_MS, nextMs: START_MS + missedMs, skipped: 0, schedule, timeZone };
  await world.settled(world.operator.create(PATH, JSON.stringify(record)));
  const times: number[] = [];
  coordinator.job('a', '0 9 * * *', ({ scheduledAt }) => times.push(+scheduledAt), { timeZone: 'America/New_York', catchUp: true });
  await world.pass(1_000);
  expect(times).toEqual([START_MS + missedMs]);
});
