/** A run that may have left its work because of a shutdown is not done. */
import { PassThrough } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { pause } from '@quorate/client/internal';
import { describe, expect, test } from 'vitest';
import type { Coordinator, TaskRun } from '../../src/index.js';
import { openQueue } from '../support/queues.js';
import { World } from '../support/world.js';

type Work = (run: TaskRun<string>, world: World, coordinator: Coordinator) => unknown;

/** Closes an instance one second into a task, and returns true if the task is still to be done. */
async function isGivenBack(work: Work): Promise<boolean> {
  const world = await World.start();
  const [{ queue, member }, other] = [await openQueue(world), await openQueue(world)];
  queue.work((run) => work(run, world, member.coordinator));
  const { id } = await world.settled(queue.add('letters'));
  await world.pass(1_050);
  await world.settled(member.coordinator.close());
  expect(member.log.join()).not.toMatch(/are aborted/);
  const found = await world.settled(other.queue.find(id));
  if (found !== undefined) expect(found).toMatchObject({ state: 'waiting', attempt: 1, interruptions: 1 });
  return found !== undefined;
}

async function loopUntil(signal: AbortSignal, world: World): Promise<void> {
  while (!signal.aborted) await world.sleep(100);
}

describe('a task that returns during a shutdown', () => {
  test.each<[string, Work]>([
    ['has left its loop at stopping', ({ stopping }, world) => loopUntil(stopping, world)],
    ['has left it at a signal that follows stopping', ({ stopping }, world) => loopUntil(AbortSignal.any([stopping]), world)],
    ['has left it at closing', (_, world, { closing }) => loopUntil(closing, world)],
    ['has first asked for stopping after the stop', (run, world) => world.sleep(2_000).then(() => run.stopping.aborted)],
    ['was woken by stopping', ({ stopping }, world) => world.sleep(60_000, stopping)],
    [
      'has swallowed the reason of stopping',
      ({ stopping }, world) =>
        world
          .sleep(2_000)
          .then(() => stopping.throwIfAborted())
          .catch(() => {}),
    ],
  ])('runs again if it %s', async (_, work) => {
    expect(await isGivenBack(work)).toBe(true);
  });

  test.each<[string, Work]>([
    ['has never looked', (_, world) => world.sleep(2_000)],
    ['has looked only before', ({ stopping }, world) => stopping.aborted || world.sleep(2_000)],
    ['has only taken the signal afterwards', (run, world) => world.sleep(2_000).then(() => void run.stopping)],
    [
      'has only listeners and followers left over',
      ({ stopping }, world, { closing }) => {
        for (const signal of [stopping, closing, AbortSignal.any([stopping])]) signal.addEventListener('abort', () => signal.reason);
        return world.sleep(2_000);
      },
    ],
    [
      'has given stopping and closing to calls that were granted before',
      async ({ stopping }, world, coordinator) => {
        const limiter = await coordinator.limiter('l', { atOnce: 1 });
        const signal = coordinator.closing;
        await pause(world.clock, 10, { signal });
        await coordinator.locks.request('l', { signal: stopping }, () => limiter.run(() => world.sleep(2_000), { signal }));
      },
    ],
    [
      'has begun loops that end at closing',
      (_, world, coordinator) => {
        coordinator.lead('l', () => {});
        coordinator.forEachSession(() => {});
        return world.sleep(2_000);
      },
    ],
    ['has called markComplete', ({ stopping, markComplete }, world) => loopUntil(stopping, world).then(markComplete)],
  ])('is done if it %s', async (_, work) => {
    expect(await isGivenBack(work)).toBe(false);
  });
});

test.each([
  [false, 'interrupted'],
  [true, 'succeeded'],
])('a job leaves its loop at stopping, markComplete: %s', async (isComplete, outcome) => {
  const world = await World.start();
  const [{ coordinator }, other] = [await world.join(), await world.join()];
  coordinator.job('letters', '* * * * *', async ({ stopping, markComplete }) => {
    await loopUntil(stopping, world);
    if (isComplete) markComplete();
  });
  await world.pass(62_000);
  await world.settled(coordinator.close());
  expect(await world.settled(other.coordinator.job('letters').lastRun())).toMatchObject({ outcome });
});

describe.each(['stopping', 'closing'] as const)('a task that catches the abort of %s, saves its progress and returns', (name) => {
  test.each<[string, (signal: AbortSignal, world: World) => Promise<unknown>]>([
    ['a timer of Node', (signal) => sleep(60_000, undefined, { signal })],
    ['a pipeline', (signal) => pipeline(new PassThrough(), new PassThrough(), { signal })],
    ['a call of Quorate', (signal, world) => pause(world.clock, 60_000, { signal })],
  ])('runs again after %s', async (_, wait) => {
    const work: Work = async ({ stopping }, world, { closing }) => {
      await wait({ stopping, closing }[name], world).catch(() => {});
      await world.sleep(500);
    };
    expect(await isGivenBack(work)).toBe(true);
  });
});

test('a task that learns of the stop only by its own listener counts as done', async () => {
  const work: Work = ({ stopping }, world) => {
    const own = new AbortController();
    stopping.addEventListener('abort', () => own.abort());
    return loopUntil(own.signal, world);
  };
  expect(await isGivenBack(work)).toBe(false);
});
