/** A queue while nothing goes wrong with its instances: order, ids, retries, limits and calls. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { NonRetriableError, type QueueOptions, RetryAfterError } from '../src/index.js';
import { NOTHING, openQueue } from './support/queues.js';
import { World } from './support/world.js';

const DAY_MS = 86_400_000;

async function start(options: QueueOptions = {}) {
  const world = await World.start();
  return { world, ...(await openQueue(world, options)) };
}

test('a task runs once, in any instance, with the output of the schema', async () => {
  const world = await World.start();
  const [producer, consumer] = [await world.join(), await world.join()];
  const Mail = z.object({ to: z.string().transform((to) => `<${to}>`) });
  const here = await world.settled(producer.coordinator.queue('mails', Mail));
  const there = await world.settled(consumer.coordinator.queue('mails', Mail));
  const seen: unknown[] = [];
  there.work(({ data, id, key, attempt }) => seen.push({ data, id, key, attempt }));
  const added = await world.settled(here.add({ to: 'ann' }));
  await world.pass(100);
  expect(added).toEqual({ id: expect.stringMatching(/^quorate#/), isNew: true });
  expect(seen).toEqual([{ data: { to: '<ann>' }, id: added.id, key: undefined, attempt: 1 }]);
  expect(await world.settled(here.counts())).toEqual(NOTHING);
  expect([producer.log, consumer.log]).toEqual([[], []]);
});

test('without a schema, it takes any JSON', async () => {
  const world = await World.start();
  const queue = await world.settled((await world.join()).coordinator.queue('q'));
  const [all, seen]: [unknown[], unknown[]] = [[null, 0, '', [{ a: false }]], []];
  queue.work(({ data }) => seen.push(data));
  for (const data of all) void queue.add(data);
  await world.pass(100);
  expect(seen).toEqual(all);
});

describe('order', () => {
  test('keys take turns with each other, and with the tasks that have none', async () => {
    const { world, queue } = await start();
    const tasks = ['a1', 'a2', 'a3', 'a4', '-1', '-2', '-3', 'b1', 'b2'];
    await world.settled(Promise.all(tasks.map((data) => queue.add(data, { key: data[0] === '-' ? undefined : data[0] }))));
    const seen: string[] = [];
    queue.work(({ data }) => seen.push(data));
    await world.pass(100);
    expect(seen).toEqual(['a1', '-1', 'b1', 'a2', '-2', 'b2', 'a3', '-3', 'a4']);
  });

  test('a priority advances a task, but not past one of its key', async () => {
    const { world, queue } = await start();
    const options = [{}, { priority: -1 }, { key: 'k' }, { key: 'k', priority: 9 }, { priority: 5 }, {}];
    await world.settled(Promise.all(options.map((each, at) => queue.add(String(at), each))));
    const seen: string[] = [];
    queue.work(({ data }) => seen.push(data));
    await world.pass(100);
    expect(seen).toEqual(['4', '0', '2', '3', '5', '1']);
  });

  test('a task keeps its key between attempts, and a deferred one takes it only when it is due', async () => {
    const { world, queue } = await start();
    const seen: string[] = [];
    const work = ({ data, attempt }: { data: string; attempt: number }): void => {
      seen.push(`${data} ${attempt}`);
      if (data === 'first' && attempt < 3) throw new Error('not yet');
    };
    queue.work(work, { concurrency: 5 });
    void queue.add('tomorrow', { key: 'k', at: new Date(world.nowMs + DAY_MS) });
    for (const data of ['first', 'second']) void queue.add(data, { key: 'k' });
    await world.pass(10_000);
    expect(seen).toEqual(['first 1', 'first 2', 'first 3', 'second 1']);
    expect(await world.settled(queue.counts())).toEqual({ ...NOTHING, deferred: 1 });
  });

  test('calls keep their order although a schema answers later, and across objects', async () => {
    const { world, queue, member } = await start();
    const slow = z.string().refine((data) => world.sleep(Number(data)).then(() => true));
    const other = await world.settled(member.coordinator.queue('q', slow));
    await world.settled(Promise.all(['30', '10', '20'].map((data) => other.add(data))));
    const third = await world.settled(member.coordinator.queue('q', z.string()));
    const calls = [queue.add('a'), third.add('b'), queue.add('c', { id: 'c' }), queue.cancel('c'), queue.add('d')];
    const listed = await world.settled(Promise.all(calls).then(() => queue.list('waiting')));
    expect(listed.map(({ data }) => data)).toEqual(['30', '10', '20', 'a', 'b', 'd']);
  });
});

test('a deferred task starts at its time, and one of the past at once', async () => {
  const { world, queue } = await start();
  const beganMs = world.nowMs;
  const seen: Record<string, number> = {};
  queue.work(({ data }) => (seen[data] = Math.floor((world.nowMs - beganMs) / 100) * 100));
  void queue.add('at', { at: new Date(beganMs + 60_000) });
  void queue.add('delay', { delayMs: 30_000 });
  void queue.add('past', { at: new Date(0) });
  await world.pass(120_000);
  expect(seen).toEqual({ past: 0, delay: 30_000, at: 60_000 });
});

test('a task that is deferred beyond all dates shows the last one', async () => {
  const { world, queue } = await start();
  const { id } = await world.settled(queue.add('never', { delayMs: Number.MAX_SAFE_INTEGER }));
  expect((await world.settled(queue.find(id)))?.at.toISOString()).toBe('+275760-09-13T00:00:00.000Z');
});

describe('an id', () => {
  test('is refused while its task exists, and for idLifetimeMs after its success', async () => {
    const { world, queue } = await start({ idLifetimeMs: 100_000 });
    const add = async (): Promise<boolean> => (await world.settled(queue.add('x', { id: 'a', delayMs: 200_000 }))).isNew;
    let runs = 0;
    queue.work(() => runs++);
    expect([await add(), await add()]).toEqual([true, false]);
    await world.pass(150_000);
    expect(await add()).toBe(false);
    await world.pass(149_000);
    expect([runs, await add()]).toEqual([1, false]);
    await world.pass(2_000);
    expect(await add()).toBe(true);
  });

  test('is free again after a cancellation, and after FULL', async () => {
    const { world, queue } = await start({ tasksMax: 1 });
    await world.settled(queue.add('x', { id: 'a', delayMs: 1_000 }));
    expect(await world.failure(queue.add('y', { id: 'b' }))).toMatchObject({
      code: 'FULL',
      message: expect.stringContaining('tasksMax of 1'),
    });
    expect(await world.settled(Promise.all([queue.cancel('a'), queue.cancel('a'), queue.cancel('quorate#1')]))).toEqual([
      true,
      false,
      false,
    ]);
    expect(await world.settled(queue.add('y', { id: 'b' }))).toEqual({ id: 'b', isNew: true });
  });

  test('cancels a running task, whose key stays taken until it has ended', async () => {
    const { world, queue, member } = await start();
    const seen: string[] = [];
    const work = async ({ data, signal }: { data: string; signal: AbortSignal }): Promise<void> => {
      seen.push(`${data} starts`);
      await world.sleep(data === 'first' ? Infinity : 0, signal);
      await world.sleep(500);
      seen.push(`${data} ends`);
      signal.throwIfAborted();
    };
    queue.work(work, { concurrency: 2 });
    const [{ id }] = await world.settled(Promise.all([queue.add('first', { key: 'k' }), queue.add('second', { key: 'k' })]));
    await world.pass(100);
    expect(await world.settled(queue.cancel(id))).toBe(true);
    await world.pass(10_000);
    expect(seen).toEqual(['first starts', 'first ends', 'second starts', 'second ends']);
    expect([await world.settled(queue.counts()), member.log]).toEqual([NOTHING, []]);
  });
});

describe('a task that throws', () => {
  test('is retried after growing pauses, kept as failed, and can be retried or removed', async () => {
    const { world, queue, member } = await start();
    const times: number[] = [];
    const work = (): never => {
      times.push(world.nowMs);
      throw new Error('no answer', { cause: new Error('refused') });
    };
    queue.work(work, { attempts: 4, backoff: { firstMs: 1_000, maxMs: 3_000 } });
    await world.settled(queue.add('x', { id: 'a' }));
    await world.pass(60_000);
    expect(times.slice(1).map((atMs, at) => Math.floor((atMs - (times[at] as number)) / 1_000))).toEqual([1, 2, 3]);
    const failed = { id: 'a', state: 'failed', data: 'x', attempt: 4, error: 'Error: no answer', cause: 'Error: refused' };
    expect(await world.settled(queue.list('failed'))).toMatchObject([failed]);
    expect(member.log.at(-1)).toBe('the task "a" of the queue "q" has failed in attempt 4, which was its last');
    expect(await world.settled(Promise.all([queue.cancel('a'), queue.retry('a'), queue.retry('a'), queue.remove('a')]))).toEqual([
      false,
      true,
      false,
      false,
    ]);
    await world.pass(60_000);
    expect(times).toHaveLength(8);
    expect(await world.settled(queue.remove('a'))).toBe(true);
    expect([await world.settled(queue.find('a')), await world.settled(queue.counts())]).toEqual([undefined, NOTHING]);
  });

  test('can say "never again" and "again in 30 s"', async () => {
    const { world, queue } = await start();
    const beganMs = world.nowMs;
    const seen: string[] = [];
    queue.work(({ data, attempt }) => {
      seen.push(`${data} at ${Math.floor((world.nowMs - beganMs) / 1_000)}`);
      if (data === 'never') throw new NonRetriableError('no such user');
      if (attempt === 1) throw new RetryAfterError('too many requests', 30_000);
    });
    for (const data of ['never', 'later']) void queue.add(data);
    await world.pass(100_000);
    expect(seen).toEqual(['never at 0', 'later at 0', 'later at 30']);
  });

  test.each([undefined, null, 7n, Symbol('odd'), Object.create(null), '\ud800'.repeat(9_999)])(
    'may throw anything: case %#',
    async (thrown) => {
      const { world, queue } = await start();
      queue.work(() => Promise.reject(thrown), { attempts: 1 });
      const { id } = await world.settled(queue.add('x'));
      await world.pass(100);
      expect(await world.settled(queue.find(id))).toMatchObject({ state: 'failed', error: expect.any(String) });
    },
  );

  test('pushes out the oldest failed one beyond failedMax, which is logged', async () => {
    const { world, queue, member } = await start({ failedMax: 2 });
    queue.work(() => Promise.reject(new Error('no')), { attempts: 1 });
    for (const id of ['a', 'b', 'c']) void queue.add(id, { id });
    await world.pass(100);
    expect((await world.settled(queue.list('failed'))).map(({ id }) => id)).toEqual(['b', 'c']);
    expect(member.log.at(-1)).toContain('has dropped its oldest failed tasks, 1 so far');
  });

  test.each([
    ['heeds', 'Error: the run has taken more than 1000 ms, which is its timeoutMs'],
    ['ignores', 'It still runs, and is left behind'],
  ])('fails by timeoutMs if it %s its signal', async (manner, error) => {
    const { world, queue } = await start();
    queue.work(({ signal }) => world.sleep(Infinity, manner === 'heeds' ? signal : undefined), { timeoutMs: 1_000, attempts: 2 });
    await world.settled(queue.add('x', { id: 'a' }));
    await world.pass(20_000);
    expect(await world.settled(queue.find('a'))).toMatchObject({ state: 'failed', attempt: 2, error: expect.stringContaining(error) });
  });
});

test('a task without a key that a schema rejects blocks nothing, and runs when a release accepts it', async () => {
  const { world, queue } = await start({ failedMax: 0 });
  const old = await world.join();
  const seen: string[] = [];
  (await world.settled(old.coordinator.queue('q', z.literal('old')))).work(({ data }) => seen.push(data));
  await world.settled(Promise.all([queue.add('new', { id: 'a' }), queue.add('old')]));
  await world.pass(60_000);
  expect(seen).toEqual(['old']);
  expect(old.log).toEqual(['the task "a" of the queue "q" is rejected, and kept: deploy a schema that accepts it, or remove it']);
  expect(await world.settled(queue.list('rejected'))).toMatchObject([
    { data: 'new', error: expect.stringContaining('does not match its schema') },
  ]);
  queue.work(({ data, attempt }) => seen.push(`${data} ${attempt}`));
  await world.pass(100);
  await world.settled(old.coordinator.close());
  await world.pass(1_000);
  expect(seen).toEqual(['old', 'new 1']);
});

test('a pause holds for all instances, and lets running tasks end', async () => {
  const { world, queue } = await start();
  const other = await openQueue(world);
  let ended = 0;
  other.queue.work(() => world.sleep(1_000).then(() => ended++));
  await world.settled(Promise.all([queue.add('a'), queue.add('b')]));
  await world.pass(100);
  await world.settled(queue.pause());
  await world.pass(10_000);
  expect([ended, await world.settled(other.queue.isPaused())]).toEqual([1, true]);
  await world.settled(queue.resume());
  await world.pass(2_000);
  expect(ended).toBe(2);
});

test('the strictest limit among the workers holds for all', async () => {
  const { world, queue } = await start({ limit: { atOnce: 3, rate: { count: 10, perMs: 1_000 } } });
  const other = await openQueue(world);
  const starts: number[] = [];
  let [running, most] = [0, 0];
  const work = async (): Promise<void> => {
    starts.push(world.nowMs);
    most = Math.max(most, ++running);
    await world.sleep(50);
    running--;
  };
  for (const each of [queue, other.queue]) each.work(work, { concurrency: 10 });
  await world.pass(100);
  for (let count = 0; count < 45; count++) void queue.add('x');
  await world.pass(4_900);
  expect([starts.length, most]).toEqual([45, 3]);
  expect(Math.min(...starts.slice(10).map((atMs, at) => atMs - (starts[at] as number)))).toBeGreaterThanOrEqual(1_000);
});

describe('add refuses', () => {
  test.each([
    [7, {}, 'a task of the queue "q", as JSON, does not match its schema'],
    [undefined, {}, 'must have a form in JSON'],
    [1n, {}, 'a task of the queue "q" must have a form in JSON'],
    ['x'.repeat(128 * 1024), {}, 'store the data elsewhere'],
    ['x', { delay: 5 }, 'delay is not an option of add'],
    ['x', null, 'the options of add must be an object'],
    ['x', { id: 7 }, 'id must be a string'],
    ['x', { id: '' }, 'id must be a name, or undefined'],
    ['x', { id: 'quorate#1' }, 'does not begin with quorate#'],
    ['x', { key: 'k'.repeat(1_001) }, 'the length of key must be at most 1000'],
    ['x', { at: new Date('soon') }, 'at must be a valid Date'],
    ['x', { at: '2030-01-01' }, 'at must be a valid Date'],
    ['x', { at: new Date(0), delayMs: 1 }, 'left out if at is given'],
    ['x', { delayMs: Number.NaN }, 'delayMs must be a number of milliseconds'],
    ['x', { priority: 0.5 }, 'priority must be a whole number from -1000 to 1000'],
    ['x', { signal: AbortSignal.abort(new Error('given up')) }, 'given up'],
  ])('case %#', async (data, options, message) => {
    const { world, queue } = await start();
    expect(await world.failure(queue.add(data as string, options as object))).toMatchObject({ message: expect.stringContaining(message) });
    expect(await world.settled(queue.counts())).toEqual(NOTHING);
  });

  test('what exceeds the tasksMax of its own object, among the tasks of others in the same turn', async () => {
    const { world, queue, member } = await start();
    const strict = await world.settled(member.coordinator.queue('q', z.string(), { tasksMax: 1 }));
    const outcomes = await world.settled(Promise.allSettled([queue.add('a'), strict.add('b'), queue.add('c')]));
    expect(outcomes).toMatchObject([{ status: 'fulfilled' }, { reason: { code: 'FULL' } }, { status: 'fulfilled' }]);
  });

  test('what exceeds bytesMax, until there is room', async () => {
    const { world, queue } = await start({ bytesMax: 1_000 });
    const data = 'x'.repeat(600);
    const [first, second] = [queue.add(data), world.failure(queue.add(data))];
    expect(await second).toMatchObject({ code: 'FULL', message: expect.stringContaining('await some before the next') });
    await world.settled(first);
    expect(await world.failure(queue.add(data))).toMatchObject({ code: 'FULL', message: expect.stringContaining('bytesMax of 1000') });
    queue.work(() => {});
    await world.pass(100);
    expect(await world.settled(queue.add(data))).toMatchObject({ isNew: true });
  });
});

test('any text is a key, an id or data, and the largest tasks fit', async () => {
  const { world, queue } = await start();
  const texts = ['', '0', '__proto__', '\ud800', '\ufeffa', 'a/b\n', '€'.repeat(1_000)];
  const seen: unknown[] = [];
  for (const text of texts) void queue.add(text, { id: text || 'empty', key: text });
  for (let count = 0; count < 9; count++) void queue.add('€'.repeat(128 * 1024 - 2));
  await world.pass(5_000);
  (await openQueue(world)).queue.work(({ data, id, key }) => seen.push(key === undefined ? data.length : [data, id, key]));
  await world.pass(1_000);
  expect(seen.filter(Array.isArray)).toEqual(texts.map((text) => [text, text || 'empty', text]));
  expect(seen).toHaveLength(texts.length + 9);
});
