/** A task that a worker's schema refuses keeps its key for an hour. */
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { QueueOptions } from '../../src/index.js';
import { NOTHING } from '../support/queues.js';
import { World } from '../support/world.js';

const HOUR_MS = 3_600_000;
const SLOW_PINGS = { client: { sessionTimeoutMs: 40_000 } };

async function start(options: QueueOptions = {}) {
  const world = await World.start();
  const [old, next] = [await world.join(SLOW_PINGS), await world.join(SLOW_PINGS)];
  const seen = { ran: [] as string[], refusals: 0 };
  const schema = z.string().refine((data) => !data.startsWith('new') || seen.refusals++ < 0);
  const oldQueue = await world.settled(old.coordinator.queue('q', schema, options));
  const queue = await world.settled(next.coordinator.queue('q', z.string(), options));
  const work = ({ data }: { data: string }): void => void seen.ran.push(data);
  const add = (data: string, key = 'ann') => world.settled(queue.add(data, { key }));
  return { world, queue, seen, add, log: old.log, startOld: () => oldQueue.work(work), startNew: () => queue.work(work, { attempts: 1 }) };
}

test.each(['newest', 'oldest'])('its key waits for a worker that accepts it and is the %s, and other keys go on', async (age) => {
  const { world, queue, seen, add, startOld, startNew } = await start();
  let release = (): void => {};
  if (age === 'oldest') {
    queue.work(({ data }) => (data === 'long' ? new Promise<void>((resolve) => (release = resolve)) : void seen.ran.push(data)));
    await add('long', 'eve');
    await world.pass(100);
  }
  startOld();
  for (const data of ['new', 'later']) await add(data);
  await add('other', 'bob');
  await world.pass(60_000);
  expect(seen.ran).toEqual(['other']);
  if (age === 'newest') startNew();
  release();
  await world.pass(5_100);
  expect(seen.ran).toEqual(['other', 'new', 'later']);
});

test('after an hour it is rejected, together with the invalid tasks that have waited behind it', async () => {
  const { world, queue, seen, add, startOld, log } = await start();
  startOld();
  for (const data of ['new 1', 'new 2', 'later']) await add(data);
  await world.pass(HOUR_MS - 1_000);
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, deferred: 1, waiting: 2 });
  expect(log).toEqual([expect.stringContaining('holds up the later tasks of its key')]);
  await world.pass(2_000);
  expect(seen.ran).toEqual(['later']);
  expect(await world.settled(queue.list('rejected'))).toMatchObject([{ attempt: 1 }, { attempt: 1 }]);
  await add('new 3');
  await world.pass(1_000);
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, deferred: 1, rejected: 2 });
});

test('remove drops it meanwhile, but no other deferred or waiting task', async () => {
  const { world, queue, seen, add, startOld } = await start();
  startOld();
  const added = [await world.settled(queue.add('delayed', { delayMs: HOUR_MS })), await add('new'), await add('later')] as const;
  await world.pass(1_000);
  for (const at of [0, 2, 1] as const) expect(await world.settled(queue.remove(added[at].id))).toBe(at === 1);
  await world.pass(100);
  expect(seen.ran).toEqual(['later']);
});

test('a task without a key is rejected at once', async () => {
  const { world, queue, startOld } = await start();
  startOld();
  await world.settled(queue.add('new'));
  await world.pass(100);
  expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, rejected: 1 });
});

test.each<[string, QueueOptions, number, number]>([
  ['a few are offered every five seconds', {}, 10, 20],
  ['many are offered fifty times a second', {}, 600, 500],
  ['they use an eighth of a rate', { limit: { rate: { count: 8, perMs: 1_000 } } }, 40, 10],
])('of held tasks, %s', async (_, options, count, offers) => {
  const { world, queue, seen, startOld } = await start(options);
  startOld();
  await world.settled(Promise.all(Array.from({ length: count }, (_, key) => queue.add('new', { key: String(key) }))));
  await world.pass(12_510);
  const before = seen.refusals;
  await world.pass(10_000);
  expect(seen.refusals - before).toBe(offers);
});
