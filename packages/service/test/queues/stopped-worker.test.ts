/** The memory of a stopped worker, if the application keeps the worker. */
import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { collectGarbage } from '../../../../checks/harness/garbage.ts';
import { WorkerSession } from '../../src/coordinator/queues/worker-session.js';
import { openQueue } from '../support/queues.js';
import { World } from '../support/world.js';

test('a stopped worker drops its session, which holds the whole queue', async () => {
  const world = await World.start();
  const [first, second] = [await openQueue(world), await openQueue(world)];
  const worker = first.queue.work(() => {});
  second.queue.work(() => {});
  await world.pass(1_000);
  const leave = vi.spyOn(WorkerSession.prototype, 'leave');
  await world.settled(worker.stop());
  const session = new WeakRef(leave.mock.contexts[0] as WorkerSession);
  leave.mockRestore();
  await world.pass(10_000);
  await setImmediate();
  collectGarbage();
  expect(session.deref() === undefined).toBe(true);
  await worker.stop();
});
