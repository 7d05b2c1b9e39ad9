/** The queues of a process share one account of memory, also if they load or fill at once. */
import { MemoryBudget } from '@quorate/machine/internal';
import { describe, expect, test, vi } from 'vitest';
import { SlowWorld } from './support/slow-world.js';

const MIB = 2 ** 20;
const TEXT = 'x'.repeat(50_000);
const LATER = { delayMs: 1e9 };

async function join(world: SlowWorld, count: number, options: Parameters<SlowWorld['join']>[0]) {
  const { coordinator, process } = await world.join(options);
  const { memory } = coordinator.inspection;
  const queues = await world.settle(Promise.all(Array.from({ length: count }, (_, at) => coordinator.queue(`q${at}`))));
  let peakBytes = 0;
  memory.use.footprints.onChange(() => (peakBytes = Math.max(peakBytes, memory.use.footprints.bytes)));
  return {
    ...{ process, memory },
    peakBytes: () => peakBytes,
    close: () => world.settle(coordinator.close()),
    work(): Promise<void> {
      for (const queue of queues) queue.work(() => {});
      return world.pass(500);
    },
    /** Adds so many tasks to each queue in one turn. Resolves with the number of refusals. */
    async add(tasks: number): Promise<number> {
      const adds = queues.flatMap((queue) => Array.from({ length: tasks }, () => queue.add(TEXT, LATER)));
      return (await Promise.allSettled(adds)).filter(({ status }) => status === 'rejected').length;
    },
    /** Lets the application take all memory but this. */
    leaveFree(bytes: number): void {
      const { footprints, unbuilt } = memory.use;
      const measure = () => ({ heapBytes: bytes - footprints.bytes + unbuilt.bytes, residentBytes: Infinity });
      vi.spyOn(memory, 'measureFree').mockImplementation(measure);
    },
  };
}

describe('a web process stands in only for as many queues as fit', () => {
  const options = { hardware: { heapBytes: 256 * MIB } };

  test.each([
    { count: 3, tasks: 50, absence: 'busy' },
    { count: 20, tasks: 8, absence: 'busy' },
    { count: 6, tasks: 25, absence: 'away' },
  ])('$count queues, whose worker is $absence', async ({ count, tasks, absence }) => {
    const world = await SlowWorld.open();
    const worker = await join(world, count, options);
    await worker.work();
    await world.settle(worker.add(tasks)).then(() => world.pass(2_000));
    const web = await join(world, count, options);
    web.leaveFree(4 * MIB);
    if (absence === 'busy') worker.process.block(2_000);
    else await worker.close();
    const adding = web.add(1);
    await world.pass(3_000);
    if (absence === 'away') await (await join(world, count, options)).work();
    expect(await world.settle(adding)).toBe(0);
    expect(web.peakBytes()).toBeGreaterThan(2 * MIB);
    expect(web.peakBytes()).toBeLessThan(4 * MIB);
    expect(web.memory.use.loads.count).toBe(0);
  });

  test.each([
    ['busy', false],
    ['away', true],
  ])('if its application fills memoryBytes, and the worker is %s: %s', async (absence, standsIn) => {
    const world = await SlowWorld.open();
    const worker = await join(world, 1, { hardware: { heapBytes: 1_024 * MIB } });
    await worker.work();
    await world.settle(worker.add(60)).then(() => world.pass(2_000));
    const web = await join(world, 1, { memoryBytes: 256 * MIB });
    const measure = () => ({ heapBytes: 0, residentBytes: 300 * MIB });
    const measured = new MemoryBudget({
      heapBytes: 256 * MIB,
      containerBytes: 512 * MIB,
      statedBytes: 256 * MIB,
      hasServer: true,
      measure,
    });
    vi.spyOn(web.memory, 'measureFree').mockImplementation((how) => measured.measureFree(how));
    if (absence === 'busy') worker.process.block(2_000);
    else await worker.close();
    await world.settle(web.add(1));
    expect(web.peakBytes() > 0).toBe(standsIn);
  });

  test('also if they have grown since their summaries', async () => {
    const world = await SlowWorld.open();
    const worker = await join(world, 3, options);
    await worker.work();
    const web = await join(world, 3, options);
    web.leaveFree(3 * MIB);
    await world.settle(worker.add(50));
    worker.process.block(2_000);
    expect(await world.settle(web.add(1))).toBe(0);
    expect(web.peakBytes()).toBeLessThan(4 * MIB);
    expect(world.linesWith(/stops standing in/)).not.toEqual([]);
  });
});

describe('queues that fill at the same time share the memory limit', () => {
  const options = { memoryBytes: 256 * MIB };

  test.each(['has their workers', 'has created them'])('in a process that %s', async (role) => {
    const world = await SlowWorld.open();
    const instance = await join(world, 5, options);
    if (role !== 'has created them') await instance.work();
    expect(await world.settle(instance.add(12))).toBe(0);
    expect(await world.settle(instance.add(30))).toBeGreaterThan(0);
    expect(instance.peakBytes()).toBeLessThan(1.1 * instance.memory.roomBytes);
    expect(instance.memory.use.arrivingBytes).toBe(0);
  });

  test('but not in a stand-in for workers that have a process each', async () => {
    const world = await SlowWorld.open();
    for (const name of ['q0', 'q1', 'q2']) {
      const { coordinator } = await world.join(options);
      const queue = await world.settle(coordinator.queue(name));
      queue.work(() => {});
      await world.pass(500);
      await world.settle(Promise.all(Array.from({ length: 45 }, () => queue.add(TEXT, LATER))).then(() => coordinator.close()));
    }
    const web = await join(world, 3, options);
    await world.settle(web.add(1));
    expect(await world.settle(web.add(1))).toBe(0);
  });

  test('and tasks whose ids are known take none of it', async () => {
    const world = await SlowWorld.open();
    const { coordinator } = await world.join(options);
    const [one, other] = await world.settle(Promise.all([coordinator.queue('one'), coordinator.queue('other')]));
    for (const queue of [one, other]) queue.work(() => {});
    await world.pass(500);
    const fill = (queue: typeof one) => Promise.all(Array.from({ length: 42 }, (_, at) => queue.add(TEXT, { ...LATER, id: `${at}` })));
    await world.settle(Promise.all([fill(one), fill(other)])).then(() => world.pass(1_000));
    const [, added] = await world.settle(Promise.all([fill(one), other.add(TEXT, LATER)]));
    expect(added.isNew).toBe(true);
  });
});

test.each([
  [5_000, 0],
  [50_000, 1],
])('with tasks of %i characters, %i queues count the gaps of the heap', async (length, count) => {
  const world = await SlowWorld.open();
  const { coordinator } = await world.join({});
  const queue = await world.settle(coordinator.queue('q'));
  queue.work(() => {});
  await world.settle(Promise.all(Array.from({ length: 10 }, () => queue.add('x'.repeat(length), LATER))));
  expect(coordinator.inspection.memory.use.longStrings.count).toBe(count);
});
