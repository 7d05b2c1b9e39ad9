/** A coordinator whose store is put back to a copy, or replaced, while it runs. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { JobRun } from '../src/index.js';
import { START_MS, World } from './support/world.js';

const EVERY_SECOND = '* * * * * *';
const secondOf = ({ scheduledAt }: JobRun): number => (scheduledAt.getTime() - START_MS) / 1_000;

test('a job does not run the times again that the store has lost', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const seconds: number[] = [];
  coordinator.job('j', EVERY_SECOND, { catchUp: 'all' }, (run) => seconds.push(secondOf(run)));
  await world.pass(1_500);
  const copy = await world.copyStore();
  await world.pass(3_000);
  await world.putBack(copy);
  await world.pass(3_000);
  expect(seconds).toEqual([1, 2, 3, 4, 5, 6, 7]);
  expect(log).toContainEqual(expect.stringMatching(/the store has gone back.*done up to 2026-03-29T00:00:04/));
});

test('a job goes on if the marker of a finished run exists again, and does not repeat that run', async () => {
  const world = await World.start();
  const runs: string[] = [];
  const task = (run: JobRun): Promise<void> => {
    runs.push(`${secondOf(run)}/${run.attempt}`);
    return world.sleep(2_000);
  };
  (await world.join()).coordinator.job('j', '*/10 * * * * *', { rerun: true }, task);
  await world.pass(11_000);
  const copy = await world.copyStore();
  await world.pass(3_000);
  await world.putBack(copy);
  await world.pass(10_000);
  expect(runs).toEqual(['10/1', '20/1']);
});

test('a run whose claim is lost is aborted, and does not overwrite a record of the same version', async () => {
  const world = await World.start();
  const path = '/quorate/jobs/j';
  let reason: unknown;
  const job = (await world.join()).coordinator.job('j', '*/10 * * * * *', async ({ signal }) => {
    await world.sleep(5_000);
    reason ??= signal.reason;
  });
  await world.pass(9_000);
  const copy = await world.copyStore();
  await world.pass(2_000);
  await world.putBack(copy);
  const other = JSON.stringify({ format: 1, throughMs: START_MS + 20_000, skipped: 2 });
  await world.settled(world.operator.setData(path, other));
  await world.settled(job.stop());
  expect(reason).toMatchObject({ code: 'LOST' });
  expect(String((await world.settled(world.operator.getData(path))).data)).toBe(other);
});

test('a value shows the older state, says so, and stores every later change', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const value = await world.settled(coordinator.value('limit', z.number(), { initial: 1 }));
  const seen: number[] = [];
  value.onChange((limit) => seen.push(limit));
  const copy = await world.copyStore();
  await world.settled(value.set(2));
  await world.putBack(copy);
  await world.pass(2_000);
  for (const limit of [10, 20]) {
    await world.settled(value.set(limit));
    expect(String((await world.settled(world.operator.getData('/quorate/values/limit'))).data)).toBe(`${limit}`);
  }
  expect(seen).toEqual([2, 1, 10, 20]);
  expect(log).toContainEqual(expect.stringMatching(/"limit" has lost changes: the store has gone back/));
});

test.each(['put back', 'replaced'])('a value shows other data of the same version, if the store is %s', async (how) => {
  const world = await World.start();
  const copy = how === 'put back' ? await world.copyStore() : undefined;
  const value = await world.settled((await world.join()).coordinator.value('limit', z.number(), { initial: 1 }));
  await world.settled(value.set(2));
  await world.putBack(copy);
  const other = await world.settled((await world.join()).coordinator.value('limit', z.number(), { initial: 1 }));
  await world.settled(other.set(3));
  await world.pass(10_000);
  expect(value.current).toBe(3);
});

test('a reconnection to the same store changes no value, and logs no loss', async () => {
  const world = await World.start();
  const { coordinator, log } = await world.join();
  const value = await world.settled(coordinator.value('limits', z.object({}), { initial: {} }));
  const before = value.current;
  await world.putBack(await world.copyStore());
  await world.pass(2_000);
  expect(await world.settled(value.get())).toBe(before);
  expect(log.filter((line) => line.includes('gone back'))).toEqual([]);
});

test('a holder learns that its lock is gone', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const copy = await world.copyStore();
  const held = coordinator.locks.request('l', ({ signal }) => world.sleep(3_000, signal).then(() => signal.reason));
  await world.pass(100);
  await world.putBack(copy);
  expect(await world.settled(held)).toMatchObject({ code: 'LOST' });
});
