/** The queues of a process share one account of memory, also if they load or fill at once. */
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
  });
});

describe('queues that fill at the same time share the memory limit', () => {
  const options = { memoryBytes: 256 * MIB };

  test.each(['has their workers', 'stands in for its equal', 'has created them'])('in a process that %s', async (role) => {
    const world = await SlowWorld.open();
    let instance = await join(world, 5, options);
    if (role !== 'has created them') await instance.work();
    if (role === 'stands in for its equal') instance = await instance.close().then(() => join(world, 5, options));
    expect(await world.settle(instance.add(12))).toBe(0);
    expect(await world.settle(instance.add(30))).toBeGreaterThan(0);
    expect(instance.peakBytes()).toBeLessThan(1.1 * instance.memory.roomBytes);
    expect(instance.memory.use.arrivingBytes).toBe(0);
  });
});
