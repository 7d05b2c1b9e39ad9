/** Checks the numbered invariants of `StandInMemory` for several queues of one process. */
import { MemoryBudget } from '@quorate/machine/internal';
import { oneIn, pick, SeededRandom, VirtualClock } from '@quorate/ports/internal';
import { expect, test } from 'vitest';
import type { Context } from '../../src/coordinator/context.js';
import { StandInMemory } from '../../src/coordinator/memory/stand-in-memory.js';
import type { MachineSpec } from '../../src/coordinator/reopening-replica.js';

const MIB = 2 ** 20;
const SIZES = [0, 1_000, MIB, 3 * MIB, 20 * MIB, 60 * MIB, 100 * MIB, 1_000 * MIB];

function queueOf(shared: { memory: MemoryBudget; standsIn: boolean }, clock: VirtualClock) {
  const summary = { footprintBytes: 0, bytesMax: 0 };
  const run = async () => ({ data: Buffer.from(JSON.stringify({ memory: summary })), stat: { mzxid: clock.now() } });
  let warnedAtMs = -Infinity;
  const warn = (): void => {
    expect(clock.now() - warnedAtMs, 'invariant 5').toBeGreaterThanOrEqual(60_000);
    warnedAtMs = clock.now();
  };
  const context = { ...shared, sessions: { clock, run }, logger: { warn } } as unknown as Context;
  const spec = { path: '/q', subject: 'the queue' } as MachineSpec<unknown, unknown>;
  const policy = new StandInMemory(context, spec, { current: () => undefined, onLastLeaving() {} });
  const facts = { knownBytes: 0, hasReplicas: false, isWaiting: true };
  return { policy, summary, facts, stage: 'idle' as 'idle' | 'weighed' | 'loading', bytes: 0, reservedBytes: 0, failedAtMs: -Infinity };
}

test.each([1, 2, 3, 4])('stand-ins that load at the same time keep their invariants (seed %i)', async (seed) => {
  const [random, clock, standsIn] = [new SeededRandom(seed), new VirtualClock(), seed > 1];
  const usage = { heapBytes: 0, residentBytes: 0 };
  const memory = new MemoryBudget({ heapBytes: 256 * MIB, containerBytes: 1_024 * MIB, hasServer: false, measure: () => usage });
  const { loads, unbuilt } = memory.use;
  const queues = Array.from({ length: 5 }, () => queueOf({ memory, standsIn }, clock));
  type Queue = (typeof queues)[number];
  let hasLoaded = false;

  async function weigh(queue: Queue): Promise<void> {
    Object.assign(queue.summary, { footprintBytes: pick(random, SIZES), bytesMax: pick(random, SIZES) });
    queue.facts.hasReplicas = oneIn(random, 2);
    const bytes = await queue.policy.weigh(queue.facts);
    if (bytes !== undefined) Object.assign(queue, { bytes, stage: 'weighed' });
  }

  function reserve(queue: Queue): void {
    queue.stage = queue.policy.reserve(queue.facts) ? 'loading' : 'idle';
    if (queue.stage === 'idle') return;
    hasLoaded = true;
    queue.reservedBytes = queue.bytes;
    const isNegligible = queue.bytes < MIB || loads.bytes <= 2 * MIB;
    if (!isNegligible) expect(memory.measureFree()?.heapBytes, 'invariant 2').toBeGreaterThanOrEqual(loads.bytes + unbuilt.bytes);
    expect(clock.now() - queue.failedAtMs, 'invariant 3').toBeGreaterThanOrEqual(30_000);
  }

  function load(queue: Queue): void {
    const bytes = pick(random, SIZES);
    const goesOn = queue.policy.mayTake(bytes, bytes);
    queue.reservedBytes = Math.max(0, queue.bytes - bytes);
    if (!queue.facts.hasReplicas && queue.summary.bytesMax <= memory.bytesMax) expect(goesOn, 'invariant 4').toBe(true);
    if (!goesOn) {
      queue.policy.onTooLarge();
      queue.failedAtMs = clock.now();
    } else if (oneIn(random, 2)) return;
    queue.policy.release();
    Object.assign(queue, { reservedBytes: 0, stage: 'idle' });
  }

  for (let step = 0; step < 500; step++) {
    clock.advance(pick(random, [1, 10, 100, 1_000, 20_000]));
    usage.heapBytes = pick(random, [0, 100, 150, 190, 250]) * MIB;
    unbuilt.set(usage, pick(random, [0, 0, 50]) * MIB);
    const queue = pick(random, queues);
    await { idle: weigh, weighed: reserve, loading: load }[queue.stage](queue);
    expect(loads.bytes, 'invariant 1').toBe(queues.reduce((sum, { reservedBytes }) => sum + reservedBytes, 0));
  }
  expect(hasLoaded, 'invariant 3').toBe(standsIn);
});
