/** A coordinator takes its memory and its pacing from the runtime of its clock. */
import { expect, test } from 'vitest';
import { openCoordinator } from '../src/index.js';
import { SlowWorld } from './support/slow-world.js';

const MIB = 2 ** 20;

test.each([
  ['its heap', { hardware: { heapBytes: 8 * MIB } }, 'FULL'],
  ['memoryBytes', { memoryBytes: 16 * MIB }, 'FULL'],
  ['its heap, whatever memoryBytes says', { hardware: { heapBytes: 8 * MIB }, memoryBytes: 4_096 * MIB }, 'FULL'],
  ['nothing without a runtime', {}, 'added'],
])('a process is limited by %s', async (_, options, outcome) => {
  const world = await SlowWorld.open();
  const [{ coordinator }, other] = [await world.join(options), await world.join(options)];
  const fill = async (): Promise<string> => {
    const queue = await coordinator.queue('q');
    for (let count = 0; count < 30; count++) await queue.add('x'.repeat(100_000));
    return 'added';
  };
  expect(await world.settle(fill().catch(({ code }) => code))).toBe(outcome);
  expect(other.coordinator.inspection.memory.use.footprints.bytes).toBe(0);
});

test('memoryBytes in another unit is refused', async () => {
  await expect(openCoordinator('memory', { memoryBytes: 512 })).rejects.toThrow('memoryBytes must be');
});

test.each([
  ['keeps its session with a runtime', { hardware: { messageMs: 1 } }, true],
  ['is not paced without one', {}, false],
])('a process that computes for a second after each of 100 calls %s', async (_, options, isKept) => {
  const world = await SlowWorld.open();
  const { coordinator, process } = await world.join(options);
  const queue = await world.settle(coordinator.queue('q'));
  let held: AbortSignal | undefined;
  const work = coordinator.locks.request('l', async ({ signal }) => {
    held = signal;
    await Promise.all(Array.from({ length: 100 }, () => queue.add(0).then(() => process.block(1_000))));
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
  });
  work.catch(() => {});
  await world.pass(200_000);
  expect(held?.aborted).toBe(!isKept);
});
