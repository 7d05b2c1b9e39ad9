import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import type { Job, JobRun } from '../src/index.js';
import { joinByWire } from './support/wire.js';
import { World } from './support/world.js';

const EACH_SECOND = '* * * * * *';

async function storedJobs(world: World): Promise<string[]> {
  const folders = (await world.children('/quorate')).filter((name) => name.startsWith('job'));
  return (await Promise.all(folders.map((name) => world.children(`/quorate/${name}`)))).flat();
}

describe('a job', () => {
  test('goes with its history, its pause and its request, and stops here', async () => {
    const world = await World.start();
    const { coordinator } = await world.join();
    let runs = 0;
    const job = coordinator.job('j', EACH_SECOND, ({ signal }) => ++runs === 2 && world.sleep(Infinity, signal));
    await world.pass(3_000);
    await world.settled(Promise.all([job.pause(), job.runNow()]));
    expect(await storedJobs(world)).toHaveLength(3);
    await world.settled(Promise.all([coordinator.job('j').delete(), job.delete(), coordinator.job('unknown').delete()]));
    await world.pass(3_000);
    expect([runs, await storedJobs(world), await world.settled(job.history())]).toEqual([2, [], []]);
  });

  test.each(['completes', 'gives up', 'dies'])('has no two runs at once, and goes on elsewhere, if its deleter %s', async (fate) => {
    const world = await World.start();
    const deleter = await world.join();
    const events: string[] = [];
    const task = async ({ signal }: JobRun): Promise<void> => {
      events.push('start');
      await world.sleep(Infinity, signal);
      await world.sleep(3_000);
      events.push(signal.reason.message);
    };
    for (const { coordinator } of [await world.join(), await world.join()]) coordinator.job('j', EACH_SECOND, task, { rerun: true });
    await world.pass(2_000);
    const czxid = async () => (await world.settled(world.operator.exists('/quorate/jobs/j')))?.czxid;
    const before = await czxid();
    const patience = new AbortController();
    const deleted = Promise.allSettled([deleter.coordinator.job('j').delete({ signal: patience.signal })]);
    await world.pass(1_000);
    if (fate === 'gives up') patience.abort();
    if (fate === 'dies') await world.settled(deleter.client().close());
    await world.pass(5_000);
    expect(events).toEqual(['start', 'the job is being deleted', 'start']);
    expect([(await deleted)[0].status, (await czxid()) === before]).toEqual(
      fate === 'completes' ? ['fulfilled', false] : ['rejected', true],
    );
  });

  test('can be deleted by its own run, also during a shutdown', async () => {
    const world = await World.start();
    const { coordinator, log } = await world.join();
    const job: Job = coordinator.job('j', EACH_SECOND, ({ stopping, markComplete }) =>
      world
        .sleep(Infinity, stopping)
        .then(() => job.delete())
        .then(markComplete),
    );
    await world.pass(2_000);
    await world.settled(coordinator.close());
    expect([await storedJobs(world), log]).toEqual([[], []]);
  });
});

describe('a value', () => {
  test('leaves no znode, tells every instance, and can be set again', async () => {
    const world = await World.start();
    const [a, b] = [await world.join(), await world.join()];
    const here = await world.settled(a.coordinator.value('v', z.number(), { initial: 1 }));
    const there = await world.settled(b.coordinator.value('v', z.number()));
    await world.settled(there.set(5));
    const seen: unknown[] = [];
    there.onChange((value) => seen.push(value));
    await world.settled(here.delete());
    expect(here.current).toBe(1);
    await world.pass(1_000);
    expect([seen, await world.children('/quorate/values')]).toEqual([[undefined], []]);
    expect(await world.settled(here.get())).toBe(1);
    expect(await world.settled(there.update((old = 0) => old + 1))).toBe(2);
    expect([...a.log, ...b.log]).toEqual([]);
  });

  test('is not brought back by an update that has read it before', async () => {
    const world = await World.start();
    const { coordinator } = await world.join();
    const slow = await world.settled(coordinator.value('v', z.number()));
    await world.settled(slow.set(100));
    await world.settled(coordinator.value('v', z.number(), { initial: 1 }));
    const updated = slow.update((old = 0) => world.sleep(1_000).then(() => old + 1));
    await world.settled(slow.delete());
    expect(await world.settled(updated)).toBe(2);
  });

  test('is deleted once, although the answer is lost', async () => {
    const world = await World.start();
    const { coordinator, wire } = await joinByWire(world);
    const value = await world.settled(coordinator.value('v', z.number(), { initial: 1 }));
    const deleted = value.delete();
    await wire.answers.holdFrom(/^multi delete/);
    await world.settled(world.operator.create('/quorate/values/v', '7'));
    wire.cut();
    await world.settled(deleted);
    expect(value.current).toBe(7);
  });
});
