/** A coordinator whose store is put back to a copy, or replaced, while it runs. */
import { expect, test } from 'vitest';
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
