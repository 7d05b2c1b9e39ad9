/** An instance whose server has not applied what the others have committed. */
import { ZooKeeperError } from 'quorate';
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { joinByWire } from '../support/wire.js';
import { World } from '../support/world.js';

async function start() {
  const world = await World.start(3);
  const leader = world.ensemble.leader as number;
  const follower = (leader % 3) + 1;
  const ahead = (await joinByWire(world, { sid: leader })).coordinator;
  const behind = (await joinByWire(world, { sid: follower })).coordinator;

  /** Makes a change that the follower lacks, and begins a read before it has caught up. */
  async function readAfter<T>(change: () => unknown, read: () => Promise<T>): Promise<T> {
    await world.pass(10);
    world.ensemble.stallDisk(follower);
    change();
    await world.pass(10);
    const result = read();
    await world.pass(10);
    world.ensemble.healDisk(follower);
    return world.settled(result);
  }
  return { world, ahead, behind, readAfter };
}

test('shows the newest state of a job, and acts on it', async () => {
  const { world, ahead, behind, readAfter } = await start();
  const job = ahead.job('j', '0 3 * * *', () => {});
  const handle = behind.job('j');
  const [run, pause] = [() => job.runNow(), () => job.pause()];
  expect(await readAfter(run, () => handle.lastRun())).toMatchObject({ outcome: 'succeeded' });
  expect(await readAfter(run, () => handle.history())).toHaveLength(2);
  await readAfter(pause, () => handle.resume());
  expect(await world.settled(job.isPaused())).toBe(false);
  expect(await readAfter(pause, () => handle.isPaused())).toBe(true);
});

test('shows the newest value', async () => {
  const { world, ahead, behind, readAfter } = await start();
  const [written, read] = await world.settled(Promise.all([ahead.value('v', z.number()), behind.value('v', z.number())]));
  const set = () => written.set(1);
  expect(await readAfter(set, () => read.get())).toBe(1);
});

test('shows the newest holder of a lock', async () => {
  const { world, ahead, behind, readAfter } = await start();
  const hold = () => ahead.locks.request('l', () => world.sleep(500));
  expect(await readAfter(hold, () => behind.locks.query())).toMatchObject({ held: [{ name: 'l' }] });
});

test('shows the newest leader', async () => {
  const { world, ahead, behind, readAfter } = await start();
  const observer = behind.lead('l', () => {});
  await world.settled(observer.stop());
  const lead = () => ahead.lead('l', () => world.sleep(500));
  expect(await readAfter(lead, () => observer.leader())).toMatchObject({ pid: process.pid });
});

test('shows the newest tasks', async () => {
  const { world, ahead, behind, readAfter } = await start();
  const [written, read] = await world.settled(Promise.all([ahead.queue('q'), behind.queue('q')]));
  const add = () => written.add(1);
  expect(await readAfter(add, () => read.counts())).toMatchObject({ waiting: 1 });
});

test('takes a member for dead only when a txn has confirmed that its znode is gone', async () => {
  const world = await World.start();
  const [observer, worker] = [await world.join(), await world.join()];
  const client = observer.client();
  const [getData, exists] = [client.getData.bind(client), client.exists.bind(client)];
  let staleReads = 3;
  const isStale = (path: string): boolean => path.includes('/q/members/') && staleReads-- > 0;
  const missing = new ZooKeeperError('NO_NODE', 'this server does not have it yet');
  vi.spyOn(client, 'getData').mockImplementation((path, options) => (isStale(path) ? Promise.reject(missing) : getData(path, options)));
  vi.spyOn(client, 'exists').mockImplementation(async (path, options) => (isStale(path) ? undefined : exists(path, options)));
  const queue = await world.settled(observer.coordinator.queue('q'));
  await world.settled(queue.add(1));
  const signals: AbortSignal[] = [];
  (await world.settled(worker.coordinator.queue('q'))).work(({ signal }) => {
    signals.push(signal);
    return world.sleep(Infinity, signal);
  });
  await world.pass(100);
  expect(staleReads).toBeLessThan(0);
  expect(signals.map(({ aborted }) => aborted)).toEqual([false]);
  await world.settled(worker.client().close());
  await world.pass(100);
  expect(await world.settled(queue.counts())).toMatchObject({ deferred: 1, running: 0 });
});
