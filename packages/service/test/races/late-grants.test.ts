/** A grant that arrives after the lease has ended may belong to another instance by then. */
import { describe, expect, test, vi } from 'vitest';
import { z } from 'zod';
import type { Coordinator } from '../../src/index.js';
import { joinByWire, type WiredMember } from '../support/wire.js';
import { World } from '../support/world.js';

type Work = (held: { readonly signal: AbortSignal }) => unknown;

/** Ends the leases as the sleep of a computer does, and lets no renewal of one instance through. */
function endLease(world: World, member: WiredMember): void {
  member.wire.requests.hold();
  world.clockErrorMs += 3_000;
  expect(member.client().leaseSignal.aborted).toBe(true);
}

describe.each<[string, (coordinator: Coordinator, work: Work) => unknown]>([
  ['a job', (coordinator, work) => coordinator.job('x', '1 * * * * *', work)],
  ['a lock', (coordinator, work) => coordinator.locks.request('x', work)],
  ['a term', (coordinator, work) => coordinator.lead('x', work)],
])('%s whose claim is answered late', (_, ask) => {
  async function answerLate() {
    const world = await World.start();
    const member = await joinByWire(world);
    const starts: string[] = [];
    await world.pass(500);
    ask(member.coordinator, ({ signal }) => {
      starts.push(signal.aborted ? 'aborted' : 'safe');
      return world.sleep(3_000);
    });
    await member.wire.answers.holdFrom(/^multi .*\/x\//);
    await world.settled(world.sleep(Infinity, member.client().leaseSignal));
    member.wire.answers.releaseOne();
    await world.pass(10);
    expect(member.client().state).toBe('CONNECTED');
    return { world, member, starts };
  }

  test('begins only when the lease is good again', async () => {
    const { world, member, starts } = await answerLate();
    expect(starts).toEqual([]);
    member.wire.answers.release();
    await world.pass(2_000);
    expect(starts).toEqual(['safe']);
  });

  test('does not begin beside another instance, if the session has expired', async () => {
    const { world, member, starts } = await answerLate();
    member.expire();
    ask((await world.join()).coordinator, () => world.sleep(3_000));
    member.wire.cut();
    await world.pass(2_500);
    expect(starts).toEqual([]);
    await world.pass(1_000);
  });
});

test('a lock does not pass to the next caller of its instance without a lease', async () => {
  const world = await World.start();
  const member = await joinByWire(world);
  const work = vi.fn<Work>(({ signal }) => signal.aborted);
  void member.coordinator.locks.request('x', () => world.sleep(10).then(() => endLease(world, member)));
  const second = member.coordinator.locks.request('x', work);
  await world.pass(100);
  expect(work).not.toHaveBeenCalled();
  member.wire.requests.release();
  expect(await world.settled(second)).toBe(false);
});

describe.each<[string, (coordinator: Coordinator, work: Work) => Promise<() => unknown>]>([
  [
    'a permit',
    async (coordinator, work) => {
      const limiter = coordinator.limiter('x', { atOnce: 1 });
      await limiter.run(() => {});
      return () => limiter.run(work);
    },
  ],
  [
    'a task',
    async (coordinator, work) => {
      const queue = await coordinator.queue('x');
      queue.work(work);
      return () => queue.add(1);
    },
  ],
])('%s that is granted without a lease', (_, prepare) => {
  test.each(['is renewed', 'expires'])('begins once and safely, if the session %s', async (fate) => {
    const world = await World.start();
    const member = await world.join();
    const wereAborted: boolean[] = [];
    const ask = await world.settled(prepare(member.coordinator, ({ signal }) => wereAborted.push(signal.aborted)));
    await world.pass(100);
    // The next renewal is a second away.
    world.clockErrorMs += 3_000;
    ask();
    await world.pass(100);
    expect(wereAborted).toEqual([]);
    if (fate === 'expires') member.expire();
    await world.pass(5_000);
    expect(wereAborted).toEqual([false]);
  });
});

test('a task does not begin if the lease has ended while its schema was checking it', async () => {
  const world = await World.start();
  const { coordinator } = await world.join();
  const slow = z.number().refine(() => world.sleep(100).then(() => true));
  const queue = await world.settled(coordinator.queue('x', slow));
  const wereAborted: boolean[] = [];
  await world.settled(queue.add(1));
  queue.work(({ signal }) => wereAborted.push(signal.aborted));
  await world.pass(50);
  world.clockErrorMs += 3_000;
  await world.pass(5_000);
  expect(wereAborted).toEqual([false]);
});

test('an order of the dashboard is not carried out without a lease', async () => {
  const world = await World.start();
  const member = await joinByWire(world);
  const queue = await world.settled(member.coordinator.queue('x'));
  await world.pass(100);
  const order = world.operator.create('/quorate/queues/x/orders/o', JSON.stringify({ format: 1, command: 'pause' }));
  await member.wire.answers.holdFrom(/^setData .*orders/);
  world.clockErrorMs += 3_000;
  member.wire.answers.release();
  await world.pass(100);
  expect(String((await world.settled(world.operator.getData((await order).path))).data)).toContain('the lease of the session is over');
  expect(await world.settled(queue.isPaused())).toBe(false);
});
