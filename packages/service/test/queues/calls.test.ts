/** Results, replacements, the options of one task, and the calls for a whole state. */
import { describe, expect, expectTypeOf, test } from 'vitest';
import { z } from 'zod';
import type { AddOptions } from '../../src/index.js';
import { NOTHING, openQueue } from '../support/queues.js';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

describe('run', () => {
  test('gets a typed result from another instance, through a new leader and a new session', async () => {
    const world = await World.start(3);
    const options = { result: z.object({ at: z.coerce.date() }) };
    const worked = await world.settled((await world.join()).coordinator.queue('q', z.number(), options));
    worked.work(({ data }) => world.sleep(3_000).then(() => ({ at: new Date(data) })));
    const caller = await world.join();
    const result = (await world.settled(caller.coordinator.queue('q', z.number(), options))).run(7);
    expectTypeOf(result).resolves.toEqualTypeOf<{ at: Date }>();
    await world.pass(500);
    caller.expire();
    await world.pass(500);
    await world.settled(Promise.resolve(world.ensemble.crash(world.ensemble.leader as number)));
    expect(await world.settled(result)).toEqual({ at: new Date(7) });
  });

  test('returns JSON up to its limit, and a task with any other result has still succeeded', async () => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    const results: Record<string, unknown> = {
      none: undefined,
      nil: null,
      longest: '€'.repeat(131_070),
      long: 'x'.repeat(131_071),
      big: 1n,
    };
    queue.work(({ data }) => results[data]);
    const answers = await world.settled(Promise.all(Object.keys(results).map((name) => queue.run(name).catch((error) => error))));
    const invalid = (text: string) => expect.objectContaining({ code: 'INVALID_DATA', message: expect.stringContaining(text) });
    expect(answers).toEqual([undefined, null, results.longest, invalid('may have 131072'), invalid('has succeeded, but')]);
    const checked = await world.settled(member.coordinator.queue('q', z.string(), { result: z.number() }));
    expect(await world.failure(checked.run('nil'))).toEqual(invalid('does not match its schema'));
    expect([await world.settled(queue.counts()), member.log]).toEqual([NOTHING, []]);
  });

  test('gets the result of a task whose success is already on its way', async () => {
    const world = await World.start();
    const { coordinator, wire } = await joinByWire(world);
    const { queue } = await openQueue(world);
    await world.settled(queue.add('', { id: 'a' }));
    let runs = 0;
    (await world.settled(coordinator.queue('q'))).work(() => [wire.requests.hold(), ++runs][1]);
    await world.pass(100);
    const result = queue.run('', { id: 'a' });
    await world.pass(100);
    wire.requests.release();
    expect(await world.settled(result)).toBe(1);
  });

  test('ends at its signal and at close(), and its task stays', async () => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    const giving = new AbortController();
    const ends = Promise.all(
      [queue.run('a', { signal: giving.signal }), queue.run('b')].map((call) => call.catch((error) => error.code ?? error)),
    );
    await world.pass(100);
    giving.abort('given up');
    await world.settled(member.coordinator.close());
    expect(await ends).toEqual(['given up', 'DISPOSED']);
    expect(await world.settled((await openQueue(world)).queue.counts())).toEqual({ ...NOTHING, waiting: 2 });
  });

  test('rejects with LOST if the store has lost its task', async () => {
    const world = await World.start();
    const { queue } = await openQueue(world);
    const ended = queue.run('a').catch((error) => error.code);
    await world.pass(100);
    await world.putBack();
    expect(await world.settled(ended)).toBe('LOST');
  });

  test("rejects with the last error, after the task's own attempts and pauses", async () => {
    const world = await World.start();
    const { queue } = await openQueue(world);
    const beganMs = world.nowMs;
    queue.work(({ attempt }) => Promise.reject(new RangeError(`attempt ${attempt}`)), { attempts: 1, backoff: { firstMs: 60_000 } });
    const error = await world.failure(queue.run('', { attempts: 3, backoff: { firstMs: 100 } }));
    expect(error).toMatchObject({ name: 'RangeError', message: 'attempt 3' });
    expect(world.nowMs - beganMs).toBeCloseTo(340, -2);
  });
});

describe('replace', () => {
  test('debounces, also in a queue that is full', async () => {
    const world = await World.start();
    const { queue } = await openQueue(world, { tasksMax: 1 });
    const beganMs = world.nowMs;
    const ran: string[] = [];
    queue.work(({ data }) => ran.push(`${data} at ${Math.round((world.nowMs - beganMs) / 1_000)}`));
    for (const data of 'abc')
      await world.settled(queue.add(data, { id: 'page', replace: true, delayMs: 2_000 }).then(() => world.sleep(1_000)));
    await world.pass(3_000);
    expect(ran).toEqual(['c at 4']);
  });

  test('keeps the place of a waiting task, and drops a running one that then fails', async () => {
    const world = await World.start();
    const { queue } = await openQueue(world);
    const ran: string[] = [];
    queue.work(({ data }) => (ran.push(data) === 1 ? world.sleep(500).then(() => Promise.reject(0)) : data), { attempts: 1 });
    const results = Promise.all([...'abc'].map((id) => queue.run(id, { id })));
    await world.pass(100);
    for (const id of 'ab') void queue.add(id.toUpperCase(), { id, replace: true });
    expect([await world.settled(results), ran.join('')]).toEqual([['A', 'B', 'c'], 'aBcA']);
    expect(await world.settled(queue.counts())).toEqual(NOTHING);
  });
});

test('add refuses invalid rules', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  for (const options of [
    { replace: true },
    { id: 'a', replace: 1 },
    { attempts: 0 },
    { backoff: 5 },
    { backoff: { firstMs: -1 } },
    { signal: 1 },
  ])
    for (const call of [queue.add, queue.run]) expect(await world.failure(call('', options as AddOptions))).toBeInstanceOf(TypeError);
  expect(await world.settled(queue.counts())).toEqual(NOTHING);
});

test.each([
  [10, 0, 1],
  [10, -1, 0],
  [1_200, 0, 1],
])('of %i tasks with priority %i that are due together, one with %i goes first', async (count, priority, higher) => {
  const world = await World.start();
  const { queue } = await openQueue(world, { limit: { rate: { count: 1, perMs: 60_000 } } });
  const at = new Date(world.nowMs + 1_000);
  const ran: string[] = [];
  queue.work(({ data }) => ran.push(data));
  for (let added = 0; added < count; added++) void queue.add('bulk', { at, priority });
  void queue.add('urgent', { at, priority: higher });
  await world.pass(2_000);
  expect(ran).toEqual(['urgent']);
});

test('a release that raises the rate goes on at once, and recent starts still count', async () => {
  const world = await World.start();
  let runs = 0;
  const old = await openQueue(world, { limit: { rate: { count: 5, perMs: 86_400_000 } } });
  old.queue.work(() => runs++);
  await world.settled(Promise.all(Array.from({ length: 20 }, () => old.queue.add(''))));
  await world.pass(100);
  await world.settled(old.member.coordinator.close());
  (await openQueue(world, { limit: { rate: { count: 7, perMs: 2_000 } } })).queue.work(() => runs++);
  await world.pass(1_000);
  expect(runs).toBe(7);
  await world.pass(2_000);
  expect(runs).toBe(14);
});

test('tasks and clear cover a long state, and leave later tasks alone', async () => {
  const world = await World.start();
  const { queue } = await openQueue(world);
  const added = Array.from({ length: 20_500 }, (_, n) => String(n).padEnd(n < 3 ? 131_000 : 0));
  const ids = await world.settled(Promise.all(added.map(async (data) => (await queue.add(data)).id)));
  const seen: unknown[] = [];
  const loop = async (): Promise<void> => {
    for await (const { id, data } of queue.tasks('waiting'))
      if (seen.push(data) === 1) await Promise.all([queue.cancel(id), queue.cancel(ids[4_999] as string), queue.add('later')]);
  };
  await world.settled(loop());
  expect(seen.join()).toBe(added.toSpliced(4_999, 1).join());
  const [count] = await world.settled(Promise.all([queue.clear('waiting'), queue.add('last')]));
  expect([count, await world.settled(queue.list('waiting'))]).toMatchObject([20_499, [{ data: 'last' }]]);
});
