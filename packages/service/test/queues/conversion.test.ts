// Tests that a queue in the form of release 0.4 is converted with all its runs and timers.
import type { Machine } from '@quorate/machine';
import { expect, test } from 'vitest';
import { BareMachine } from '../../../../checks/harness/bare-machine.ts';
import { UNBOUNDED } from '../../src/coordinator/limits/limit.js';
import { limiterMachine } from '../../src/coordinator/limits/machine/limiter-machine.js';
import type { LimiterState as LimiterV1 } from '../../src/coordinator/limits/v1/limiter-machine.js';
import { queueMachine } from '../../src/coordinator/queues/machine/queue-machine.js';
import type { QueueState as QueueV1 } from '../../src/coordinator/queues/v1/state.js';
import { NonRetriableError, type QueueOptions, RetryAfterError, type TaskRun } from '../../src/index.js';
import { NOTHING, openQueue } from '../support/queues.js';
import { type Member, type MemberOptions, World } from '../support/world.js';

/** Opens a queue, which keeps its old form until `convert` is called. */
async function start(options: QueueOptions = {}) {
  const world = await World.start();
  const old = await openQueue(world, options, { compatibleWith: '0.4' });
  const { queue, member } = await openQueue(world, options);
  const [startMs, runs] = [world.nowMs, [] as string[]];
  const note = ({ data, attempt }: TaskRun<string>) =>
    void runs.push(`${data} ${attempt} at ${Math.round((world.nowMs - startMs) / 1_000)}`);
  const convert = async (): Promise<void> => {
    await world.pass(1_000);
    expect(await world.failure(queue.delete())).toMatchObject({ code: 'CONFLICT' });
    await world.settled(old.member.coordinator.close());
    await world.pass(1_000);
    expect(await world.settled(queue.clear('rejected'))).toBe(0);
  };
  return { world, old, queue, member, runs, note, convert };
}

test('delays, times, pauses and the lifetimes of ids end when they were to end', async () => {
  const { world, queue, runs, note, convert } = await start({ idLifetimeMs: 8_000 });
  queue.work((run) => {
    note(run);
    if (run.data === 'retried' && run.attempt === 1) throw new RetryAfterError('busy', 5_000);
  });
  await world.settled(queue.add('done', { id: 'done' }));
  for (const data of ['retried', 'behind']) await world.settled(queue.add(data, { key: 'ann' }));
  await world.settled(queue.add('dated', { at: new Date(world.nowMs + 4_000), priority: 1 }));
  for (const id of ['delayed', 'cancelled', 'replaced']) await world.settled(queue.add(id, { id, delayMs: 3_000 }));
  await convert();
  await world.settled(Promise.all([queue.cancel('cancelled'), queue.add('newer', { id: 'replaced', replace: true, delayMs: 4_000 })]));
  await world.pass(5_000);
  expect(runs).toEqual([
    'done 1 at 0',
    'retried 1 at 0',
    'delayed 1 at 3',
    'dated 1 at 4',
    'retried 2 at 5',
    'behind 1 at 5',
    'newer 1 at 6',
  ]);
  expect(await world.settled(queue.add('done', { id: 'done' }))).toMatchObject({ isNew: false });
  await world.pass(2_000);
  expect(await world.settled(queue.add('done', { id: 'done' }))).toMatchObject({ isNew: true });
});

test('earlier starts count for the rate, each for its span', async () => {
  const { world, queue, runs, note, convert } = await start({ limit: { rate: { count: 2, perMs: 5_000 } } });
  queue.work(note);
  await world.settled(queue.add('a'));
  await world.pass(1_000);
  for (const data of 'bcd') await world.settled(queue.add(data));
  await convert();
  await world.pass(4_000);
  expect(runs).toEqual(['a 1 at 0', 'b 1 at 1', 'c 1 at 5', 'd 1 at 6']);
});

test('runs go on: one can be awaited, and a cancelled one gives up its id', async () => {
  const { world, queue, runs, note, convert } = await start();
  queue.work(
    (run) => {
      note(run);
      return world.sleep(3_000).then(() => run.data);
    },
    { concurrency: 3 },
  );
  for (const id of ['awaited', 'cancelled']) await world.settled(queue.add(id, { id }));
  await world.pass(100);
  await world.settled(queue.cancel('cancelled'));
  await convert();
  expect(await world.settled(Promise.all(['awaited', 'cancelled'].map((id) => queue.run('new', { id }))))).toEqual(['awaited', 'new']);
  expect(runs).toEqual(['awaited 1 at 0', 'cancelled 1 at 0', 'new 1 at 3']);
  expect(await world.settled(queue.counts())).toEqual(NOTHING);
});

test('onFailed is called for what has failed since its worker has started', async () => {
  const { world, old, queue, member, convert } = await start();
  const notified: string[] = [];
  const fail = () => Promise.reject(new NonRetriableError('no'));
  old.queue.work(fail);
  await world.settled(queue.add('before'));
  await world.pass(100);
  queue.work(fail, { onFailed: ({ data }) => notified.push(data) });
  await world.settled(queue.add('since'));
  await convert();
  expect(notified).toEqual(['since']);
  expect(member.log).toContainEqual(expect.stringContaining('onFailed cannot be used yet'));
});

test('an instance with compatibleWith uses what is converted already, and warns', async () => {
  const { world, queue, member, convert } = await start();
  const limited = ({ coordinator }: Member) => coordinator.limiter('l', { atOnce: 1 }).run(() => 'granted');
  await convert();
  await world.settled(limited(member));
  const late = await openQueue(world, {}, { compatibleWith: '0.4' });
  late.queue.work(() => limited(late.member));
  expect(await world.settled(queue.run('a'))).toBe('granted');
  expect(late.member.log).toEqual(['queue', 'limiter'].map((kind) => expect.stringContaining(`0.4 can no longer open the ${kind}`)));
});

test('the instance that converts a queue or a limiter warns once, and nobody warns of a new one', async () => {
  const world = await World.start();
  const logOf = async (name: string, options?: MemberOptions): Promise<string[]> => {
    const { coordinator, log } = await world.join(options);
    await world.settled(coordinator.limiter(name, { atOnce: 1 }).run(async () => (await coordinator.queue(name)).add('a')));
    await world.settled(coordinator.close());
    return log;
  };
  expect(await logOf('old', { compatibleWith: '0.4' })).toEqual([]);
  const warnings = ['limiter', 'queue'].map((kind) => expect.stringMatching(`the ${kind} "old" has been converted.*0.4 can no longer`));
  expect(await logOf('old')).toEqual(warnings);
  expect([await logOf('old'), await logOf('new')]).toEqual([[], []]);
});

test('a conversion frees each old task and key as it goes, so that it needs no second copy', () => {
  const queue = new BareMachine<QueueV1>(queueMachine.previous as Machine);
  const limiter = new BareMachine<LimiterV1>(limiterMachine.previous as Machine);
  queue.apply('add', { tasks: ['0'], tasksMax: 1, bytesMax: 100 });
  limiter.apply('join', { member: 'm' });
  limiter.apply('ask', { member: 'm', ticket: 1, key: 'k', bounds: UNBOUNDED });
  const [{ waiting }, { buckets }] = [queue.state, limiter.state];
  expect([waiting.size, buckets.size]).toEqual([1, 1]);
  queue.upgrade(queueMachine);
  limiter.upgrade(limiterMachine);
  expect([waiting.size, buckets.size]).toEqual([0, 0]);
});

test('before the conversion, cancel aborts a run', async () => {
  const { world, queue } = await start();
  const signals: AbortSignal[] = [];
  queue.work(({ signal }) => signals.push(signal) && world.sleep(Infinity, signal));
  await world.settled(queue.add('a', { id: 'a' }));
  await world.pass(100);
  await world.settled(queue.cancel('a'));
  await world.pass(100);
  expect(signals).toMatchObject([{ aborted: true }]);
});
