/** The signals of locks, leaders, jobs, queues and limiters. */
import { getEventListeners } from 'node:events';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { Tasks } from '../src/coordinator/tasks.js';
import type { Coordinator } from '../src/index.js';
import { World } from './support/world.js';

/** Moves the time beyond the lease without running a timer. Returns what undoes that. */
function stall(world: World): () => void {
  const spy = vi.spyOn(world.clock, 'now').mockReturnValue(world.clock.now() + 60_000);
  onTestFinished(() => spy.mockRestore());
  return () => spy.mockRestore();
}

type Work = (given: { readonly signal: AbortSignal }) => unknown;

async function workOnTask(coordinator: Coordinator, work: Work): Promise<void> {
  const queue = await coordinator.queue('a', z.string());
  await queue.add('task');
  queue.work(work);
}

const STARTS: [string, (coordinator: Coordinator, work: Work) => unknown][] = [
  ['lock', ({ locks }, work) => locks.request('a', work)],
  ['leader', (coordinator, work) => coordinator.lead('a', work)],
  ['job', (coordinator, work) => coordinator.job('a', '* * * * * *', work)],
  ['queue', workOnTask],
  ['limiter', (coordinator, work) => coordinator.limiter('a', { atOnce: 1 }).run(work)],
];

describe('a task', () => {
  it.each(STARTS)('of a %s finds its destructured signal aborted after a stall', async (_, start) => {
    const world = await World.start();
    const { coordinator } = await world.join();
    const seen = new Promise((resolve) =>
      start(coordinator, ({ signal }) => {
        const before = signal.aborted;
        const undo = stall(world);
        resolve([before, signal.aborted, signal.reason?.code]);
        undo();
      }),
    );
    expect(await world.settled(seen)).toEqual([false, true, 'CONNECTION_LOSS']);
  });

  it.each(STARTS)('of a %s that only listens to its signal is told before its session can expire', async (_, start) => {
    const world = await World.start();
    const { coordinator, client } = await world.join();
    const { sessionTimeoutMs } = client();
    let toldMs = Infinity;
    await world.settled(
      new Promise<void>((resolve) => {
        const work: Work = async ({ signal }) => {
          resolve();
          await world.sleep(Infinity, signal);
          toldMs = Math.min(toldMs, world.nowMs);
        };
        // The call may reject because of the lost connection.
        Promise.resolve(start(coordinator, work)).catch(() => {});
      }),
    );
    const lostMs = world.nowMs;
    world.ensemble.crash(1);
    await world.pass(sessionTimeoutMs);
    expect(toldMs - lostMs).toBeLessThan(sessionTimeoutMs);
    world.ensemble.restart(1);
  });

  it('was not aborted by a stall until somebody looks', async () => {
    const world = await World.start();
    const task = new Tasks().begin(world.operator);
    const { signal } = task;
    stall(world);
    expect([task.wasAborted, signal.aborted, task.wasAborted]).toEqual([false, true, true]);
  });

  it('shares one listener of the lease with 20,000 others', async () => {
    const world = await World.start();
    const tasks = new Tasks();
    const signals = Array.from({ length: 20_000 }, () => tasks.begin(world.operator).signal);
    expect(getEventListeners(world.operator.leaseSignal, 'abort')).toHaveLength(1);
    stall(world);
    expect(signals.every(({ aborted }) => aborted)).toBe(true);
  });
});
