/** A rejected task holds up the later tasks of its key for an hour. */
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
  const ran: string[] = [];
  const oldQueue = await world.settled(old.coordinator.queue('q', z.string().regex(/^(?!new)/), options));
  const queue = await world.settled(next.coordinator.queue('q', z.string(), options));
  const work = ({ data }: { data: string }): void => void ran.push(data);
  const add = (all: string[], key = 'ann') => world.settled(Promise.all(all.map((data) => queue.add(data, { key }))));
  const counts = () => world.settled(queue.counts());
  oldQueue.work(work);
  return {
    world,
    queue,
    ran,
    add,
    counts,
    log: old.log,
    startOld: () => oldQueue.work(work),
    startNew: () => queue.work(work, { attempts: 1 }),
  };
}

test('a key waits for the one worker among others that accepts its task, and other keys go on', async () => {
  const { world, ran, add, log, startOld, startNew } = await start();
  await add(['new 1', 'later 1', 'new 2', 'later 2']);
  await add(['other'], 'bob');
  await world.pass(50_000);
  expect(ran).toEqual(['other']);
  expect(log).toEqual([expect.stringContaining('is rejected'), expect.stringContaining('waits for up to an hour behind')]);
  startNew();
  await world.pass(10);
  startOld();
  await world.pass(5_500);
  expect(ran).toEqual(['other', 'new 1', 'later 1', 'new 2', 'later 2']);
});

test('a key goes on after an hour, and can be held again after another', async () => {
  const { world, ran, add, counts } = await start();
  await add(['new 1', 'later 1', 'new 2', 'later 2']);
  await world.pass(HOUR_MS - 1_000);
  expect(await counts()).toEqual({ ...NOTHING, rejected: 1, deferred: 1, waiting: 2 });
  await world.pass(2_000);
  expect(ran).toEqual(['later 1', 'later 2']);
  await world.pass(HOUR_MS - 5_000);
  await add(['new 3', 'later 3']);
  await world.pass(6_000);
  await add(['later 4']);
  await world.pass(1_000);
  expect(ran.slice(2)).toEqual(['later 3']);
});

test('remove ends the wait, again and again', async () => {
  const { world, queue, ran, add } = await start();
  await add(['new'], 'bob');
  for (const round of [0, 1, 2]) {
    const [first] = await add(['new', 'later']);
    await world.pass(20_000);
    expect(ran).toHaveLength(round);
    expect(await world.settled(queue.remove(first?.id ?? ''))).toBe(true);
    await world.pass(5_100);
    expect(ran).toHaveLength(round + 1);
  }
});

test.each<[string, QueueOptions, number, number]>([
  ['a few look every five seconds', {}, 10, 20],
  ['many look 200 times a second', {}, 1_200, 2_000],
  ['they use a quarter of a rate', { limit: { rate: { count: 40, perMs: 1_000 } } }, 80, 100],
])('of held keys, %s, and all go on in order', async (_, options, count, pauses) => {
  const { world, queue, ran, startNew } = await start(options);
  const adds = Array.from({ length: count }, (_, key) => ['new', 'later'].map((data) => queue.add(`${data} ${key}`, { key: String(key) })));
  await world.settled(Promise.all(adds.flat()));
  const sum = async (): Promise<number> => {
    let total = 0;
    for await (const { postponements = 0 } of queue.tasks('deferred')) total += postponements;
    return total;
  };
  await world.pass(15_002);
  const before = await world.settled(sum());
  await world.pass(10_000);
  expect(((await world.settled(sum())) - before) / pauses).toBeCloseTo(1, 1);
  startNew();
  await world.pass(90_000);
  expect(ran).toHaveLength(2 * count);
  expect(ran.filter((data, at) => data.startsWith('later') && ran.indexOf(data.replace('later', 'new')) > at)).toEqual([]);
});

test('the held keys of four workers leave most of the rate to other tasks', async () => {
  const { world, queue, ran, add, startOld } = await start({ limit: { rate: { count: 10, perMs: 1_000 } } });
  for (let more = 0; more < 3; more++) startOld();
  for (const data of ['new', 'later']) {
    await world.settled(Promise.all(Array.from({ length: 60 }, (_, key) => queue.add(data, { key: String(key) }))));
    await world.pass(15_000);
  }
  for (let second = 0; second < 30; second++) {
    await add(Array(6).fill('other'), `other ${second}`);
    await world.pass(1_000);
  }
  expect(ran.length).toBeGreaterThan(170);
});

test('a task that is older, but has joined the line later, waits too', async () => {
  const { world, queue, ran, add, startNew } = await start();
  await world.settled(queue.add('delayed', { key: 'ann', delayMs: 5_000 }));
  await world.settled(queue.add('first', { key: 'ann', id: 'debounced', delayMs: 60_000 }));
  await add(['new']);
  await world.settled(queue.add('replaced', { key: 'ann', id: 'debounced', replace: true }));
  await world.pass(10_000);
  startNew();
  await world.pass(6_000);
  expect(ran).toEqual(['new', 'replaced', 'delayed']);
});

test('two rejected tasks of a key do not wait for each other', async () => {
  const { world, ran, add, startNew } = await start();
  await add(['new 1']);
  await world.pass(HOUR_MS + 1_000);
  await add(['new 2']);
  await world.pass(1_000);
  startNew();
  await world.pass(1_000);
  expect(ran).toEqual(['new 1', 'new 2']);
});

test('an old rejected task that has held up nothing leaves its key protected', async () => {
  const { world, ran, add } = await start();
  await add(['new 1']);
  await world.pass(1.5 * HOUR_MS);
  await add(['new 2', 'later']);
  await world.pass(10_000);
  expect(ran).toEqual([]);
});

test('claims that wait for held keys do not delay a rejected task without a key', async () => {
  const { world, queue, ran, startNew } = await start({ limit: { rate: { count: 1_000, perMs: HOUR_MS } } });
  for (const data of ['new', 'later']) {
    await world.settled(Promise.all(Array.from({ length: 250 }, (_, key) => queue.add(data, { key: String(key) }))));
    await world.pass(5_000);
  }
  await world.settled(queue.add('new, without a key'));
  await world.pass(1_000);
  startNew();
  await world.pass(1_000);
  expect(ran).toContain('new, without a key');
});
