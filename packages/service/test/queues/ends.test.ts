/** No task holds up a queue for ever, and no deployment or reboot fails or isolates a sound one. */
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { type Coordinator, type FailedTask, NonRetriableError, PostponeError, type TaskRun } from '../../src/index.js';
import { NOTHING, openQueue, startBlockable } from '../support/queues.js';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

const hang = (): Promise<never> => new Promise(() => {});

/** Starts an instance whose worker never finishes a task. */
async function startBusy(world: World, started: string[] = []) {
  const instance = await openQueue(world, {}, { closeTimeoutMs: 2_000 });
  instance.queue.work(({ id }) => started.push(id) && hang(), { concurrency: 5, attempts: 1 });
  await world.pass(10);
  return instance;
}

test.each([
  [1, 2],
  [Infinity, 4],
])('an onFailed that meets %d blocks of the event loop is called %d times', async (blocks, expected) => {
  const world = await World.start();
  const { queue, block } = await startBlockable(world);
  let calls = 0;
  const onFailed = ({ signal }: FailedTask<string>): void => {
    if (calls++ < blocks) block();
    signal.throwIfAborted();
  };
  queue.work(() => Promise.reject(new NonRetriableError('no')), { onFailed });
  await world.settled(queue.add('a'));
  await world.pass(10_000);
  expect(calls).toBe(expected);
});

describe('a sound task', () => {
  const wrapped = (signal: AbortSignal) =>
    new Promise((_, reject) => signal.addEventListener('abort', () => reject(new Error('canceled'))));
  const WAITS: Record<string, (coordinator: Coordinator, run: Pick<TaskRun<unknown>, 'signal' | 'stopping'>) => unknown> = {
    'a lock': ({ locks }, { signal }) => locks.request('held', { signal }, () => {}),
    'a permit': (coordinator) => coordinator.limiter('held', { atOnce: 1 }).run(() => {}),
    'a result': async (coordinator) => (await coordinator.queue('unworked')).run(1),
    'a library with its signal': (_, { signal }) => wrapped(signal),
    'a library with stopping': (_, { stopping }) => wrapped(stopping),
    'a library with closing': ({ closing }) => wrapped(closing),
  };

  test('or job uses up no attempt at a shutdown, whatever it waits for', async () => {
    const world = await World.start();
    const other = await openQueue(world, {}, { closeTimeoutMs: 0 });
    void other.member.coordinator.locks.request('held', hang);
    void other.member.coordinator.limiter('held', { atOnce: 1 }).run(hang);
    await world.pass(10);
    const { queue, member } = await openQueue(world, {}, { closeTimeoutMs: 500 });
    const { coordinator } = member;
    const names = Object.keys(WAITS);
    queue.work((run) => WAITS[run.data]?.(coordinator, run), { concurrency: 10, attempts: 1 });
    for (const name of names) coordinator.job(name, new Date(world.nowMs), { rerun: true }, (run) => WAITS[name]?.(coordinator, run));
    await world.settled(Promise.all(names.map((name) => queue.add(name))));
    await world.pass(500);
    await world.settled(coordinator.close());
    expect(await world.settled(other.queue.list('waiting'))).toMatchObject(names.map(() => ({ attempt: 1, interruptions: 1 })));
    const runs = await world.settled(Promise.all(names.map((name) => other.member.coordinator.job(name).lastRun())));
    expect(runs).toMatchObject(names.map(() => ({ outcome: 'interrupted' })));
  });

  test('sees no death if instances are killed during close(), and after three lets others pass', async () => {
    const world = await World.start();
    const { queue } = await openQueue(world);
    await world.settled(queue.add('', { id: 'long' }));
    const states: unknown[] = [];
    for (let round = 0; round < 5; round++) {
      const { member } = await startBusy(world);
      await world.pass(1_500);
      void member.coordinator.close();
      await world.pass(100);
      await world.settled(member.client().close());
      await world.pass(100);
      const { state, deaths, interruptions } = (await world.settled(queue.find('long'))) ?? {};
      states.push(`${state} ${interruptions} ${deaths ?? 0}`);
    }
    expect(states).toEqual(['waiting 1 0', 'waiting 2 0', 'waiting 3 0', 'deferred 4 0', 'deferred 5 0']);
  });

  test.each([
    ['a reboot', 200, false],
    ['a deployment that kills', 1_600, true],
  ])('sees one death in %s of four workers', async (_, gapMs, startsFirst) => {
    const world = await World.start();
    const old = [await startBusy(world), await startBusy(world), await startBusy(world), await startBusy(world)];
    const { queue } = await openQueue(world);
    await world.settled(queue.add('', { id: 'long' }));
    for (const { member } of old) {
      if (startsFirst) await startBusy(world);
      await world.settled(member.client().close());
      await world.pass(gapMs);
    }
    await startBusy(world);
    await world.pass(1_500);
    expect(await world.settled(queue.find('long'))).toMatchObject({ state: 'running', deaths: 1 });
  });

  test('does not fail at a new release that crashes again and again beside an old one', async () => {
    const world = await World.start();
    let canary = await startBusy(world);
    const { queue } = await startBusy(world);
    await world.settled(queue.add('', { id: 'long' }));
    for (let round = 0; round < 5; round++) {
      await world.settled(canary.member.client().close());
      canary = await startBusy(world);
      await world.pass(1_500);
    }
    expect(await world.settled(queue.find('long'))).toMatchObject({ state: 'running', attempt: 1 });
  });

  test('sees no death in an outage that its session survives', async () => {
    const world = await World.start();
    const { coordinator, wire } = await joinByWire(world);
    const queue = await world.settled(coordinator.queue('q'));
    queue.work(({ signal }) => world.sleep(Infinity, signal).then(() => wire.answers.release()));
    await world.settled(queue.add('', { id: 'long' }));
    await world.pass(100);
    wire.answers.hold();
    await world.pass(6_000);
    const found = await world.settled(queue.find('long'));
    expect([found?.state, found?.interruptions, found?.deaths]).toEqual(['running', 1, undefined]);
  });

  test('may await the stop of its own worker', async () => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    const worker = queue.work(() => world.sleep(10).then(() => worker.stop()));
    await world.settled(Promise.all([queue.add('a'), queue.add('b')]));
    await world.pass(100);
    expect([await world.settled(queue.counts()), member.log]).toEqual([{ ...NOTHING, waiting: 1 }, []]);
  });
});

describe('a task lets the next one run', () => {
  test('if it blocks the event loop, and its error names the option that helps', async () => {
    const world = await World.start();
    const { queue, block } = await startBlockable(world);
    const ran: string[] = [];
    queue.work(({ data, signal }) => {
      ran.push(data);
      if (data === 'blocks') block();
      signal.throwIfAborted();
    });
    const [error] = await world.settled(Promise.all([queue.run('blocks').catch(String), queue.add('next')]));
    expect(ran).toEqual(['blocks', 'next', 'blocks', 'blocks', 'blocks']);
    expect(error).toMatch(/was blocked.*raise sessionTimeoutMs/);
  });

  test.each([true, false])('if its crash handler calls close(), and fails; killed meanwhile: %s', async (isKilled) => {
    const world = await World.start();
    const failures: FailedTask<string>[] = [];
    let crashes = 0;
    for (let life = 0; life < 5; life++) {
      const { queue, member } = await openQueue(world, {}, { closeTimeoutMs: 200 });
      await world.settled(queue.add('bad', { id: 'bad' }));
      const crash = async (): Promise<void> => {
        crashes++;
        void member.coordinator.close();
        if (isKilled) await world.sleep(50).then(() => member.client().close());
        await hang();
      };
      queue.work(crash, { onFailed: (task) => failures.push(task) });
      await world.pass(3_000);
    }
    expect(crashes).toBe(4);
    expect(failures).toMatchObject([{ id: 'bad', data: 'bad', error: { message: expect.stringContaining('uncaught error') } }]);
  });

  test('if it is cancelled, and ignores its signal', async () => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    queue.work(({ data }) => (data === 'hangs' ? hang() : world.nowMs));
    await world.settled(queue.add('hangs', { id: 'stuck', key: 'k' }));
    await world.pass(100);
    const cancelledMs = world.nowMs;
    await world.settled(queue.cancel('stuck'));
    expect(await world.settled(queue.run('next', { key: 'k' }))).toBeCloseTo(cancelledMs + 5_000, -2);
    expect(member.log).toEqual([expect.stringMatching(/"stuck".*is left behind/)]);
  });

  test.each([
    [false, 0],
    [true, 3_000],
  ])('if it always postpones itself; wholeQueue: %s', async (wholeQueue, delayMs) => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    const beganMs = world.nowMs;
    const work = ({ data }: TaskRun<string>) =>
      data === 'next' ? world.nowMs : Promise.reject(new PostponeError('busy', 3_000, { wholeQueue }));
    queue.work(work, { attempts: 1 });
    void queue.add('busy', { id: 'busy', priority: 5 });
    expect(await world.settled(queue.run('next'))).toBeCloseTo(beganMs + delayMs, -2);
    await world.pass(7_000 - delayMs);
    expect(await world.settled(queue.find('busy'))).toMatchObject({ state: 'deferred', attempt: 1, postponements: 3 });
    await world.settled(queue.resume());
    expect(await world.settled(queue.run('next'))).toBeCloseTo(beganMs + 7_000, -2);
    expect(member.log).toEqual([expect.stringContaining('is postponed for 3000 ms')]);
  });
});

test('a job that postpones itself uses up no attempt', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const job = coordinator.job(
    'report',
    new Date(world.nowMs),
    ({ attempt }) => attempt > 4 || Promise.reject(new PostponeError('busy', 500)),
  );
  await world.pass(3_000);
  expect(await world.settled(job.lastRun())).toMatchObject({ outcome: 'succeeded', attempt: 5 });
});

describe('a schema', () => {
  test('that throws costs an attempt, and the key keeps its order', async () => {
    const world = await World.start();
    const { queue, member } = await openQueue(world);
    let calls = 0;
    const validate = (value: unknown) => (++calls === 1 ? Promise.reject(new Error('no database')) : { value });
    const checked = await world.settled(member.coordinator.queue('q', { '~standard': { version: 1, vendor: 'test', validate } }));
    const ran: string[] = [];
    checked.work(({ data, attempt }) => ran.push(`${data} ${attempt}`), { concurrency: 2 });
    await world.settled(Promise.all(['charge', 'ship'].map((step) => queue.run(step, { key: 'order' }))));
    expect(ran).toEqual(['charge 2', 'ship 1']);
  });

  test('that rejects tasks without a key uses up no rate, and leaves them to the worker that accepts them', async () => {
    const world = await World.start();
    const options = { limit: { rate: { count: 250, perMs: 3_600_000 } } };
    const { coordinator } = await world.join();
    (await world.settled(coordinator.queue('q', z.literal('old'), options))).work(() => {}, { concurrency: 500 });
    const { queue } = await openQueue(world, options);
    queue.work(() => world.sleep(100), { concurrency: 30 });
    await world.pass(10);
    await world.settled(Promise.all(Array.from({ length: 251 }, () => queue.add('new'))));
    await world.pass(3_000);
    expect(Object.values(await world.settled(queue.counts())).sort()).toEqual([0, 0, 0, 0, 1]);
  });
});

describe('onFailed', () => {
  const fail = (): Promise<never> => Promise.reject(new NonRetriableError('no such user', { cause: 404 }));

  test('runs once in one worker, also for a task that is not kept, and its error is logged', async () => {
    const world = await World.start();
    const failures: FailedTask<string>[] = [];
    const [one, other] = [await openQueue(world, { failedMax: 0 }), await openQueue(world, { failedMax: 0 })];
    for (const { queue } of [one, other]) queue.work(fail, { onFailed: (task) => Promise.reject(failures.push(task)) });
    await world.settled(Promise.all(['a', 'b', 'c'].map((id) => one.queue.add(id, { id, key: 'k' }))));
    await world.pass(1_000);
    const error = { name: 'NonRetriableError', message: 'no such user', cause: '404', stack: expect.stringContaining('ends.test') };
    expect(failures).toMatchObject(['a', 'b', 'c'].map((id) => ({ id, data: id, key: 'k', attempt: 1, error })));
    expect([...one.member.log, ...other.member.log].filter((line) => line.includes('and so has its onFailed'))).toHaveLength(3);
  });

  test.each([
    ['shuts down', 6],
    ['dies', 4],
  ])('runs again if its instance %s first', async (end, expected) => {
    const world = await World.start();
    const calls: string[] = [];
    const log: string[] = [];
    for (let life = 0; life < 6; life++) {
      const { queue, member } = await openQueue(world, {}, { closeTimeoutMs: 100 });
      await world.settled(Promise.all(['poison', 'sound'].map((id) => queue.add(id, { id }))));
      queue.work(fail, {
        concurrency: 2,
        onFailed: ({ id }) => (id === 'poison' ? calls.push(id) && hang() : life > 0 ? calls.push(id) : hang()),
      });
      await world.pass(100);
      await world.settled(end === 'dies' ? member.client().close() : member.coordinator.close());
      log.push(...member.log);
    }
    expect(calls.sort()).toEqual([...Array(expected).fill('poison'), 'sound']);
    expect(log.some((line) => line.includes('onFailed is given up for the task "poison"'))).toBe(end === 'dies');
  });
});
