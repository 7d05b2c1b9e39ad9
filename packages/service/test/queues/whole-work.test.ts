/** Whatever blocks and kills a task meets, it succeeds only if it has done all its steps. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Coordinator, NonRetriableError } from '../../src/index.js';
import { EXPIRY_MS, type Instance, SESSION_MS, SlowWorld } from '../support/slow-world.js';

const STEPS = 4;
const STEP_MS = 100;

type Work = (given: { readonly signal: AbortSignal }) => Promise<unknown>;

/** The ways to use a signal. Each returns a test of whether the task should stop. */
const USES: Record<string, (signal: AbortSignal) => () => unknown> = {
  ignores: () => () => false,
  reads: (signal) => () => signal.aborted,
  throws: (signal) => () => signal.throwIfAborted(),
  derives(signal) {
    const derived = AbortSignal.any([signal]);
    return () => derived.aborted;
  },
  listens(signal) {
    let hasAborted = false;
    signal.addEventListener('abort', () => (hasAborted = true));
    return () => hasAborted;
  },
};

const SOURCES: Record<string, (coordinator: Coordinator, work: Work) => Work> = {
  own: (_, work) => work,
  lock: (coordinator, work) => () => coordinator.locks.request('l', work),
  permit: (coordinator, work) => () => coordinator.limiter('p', { atOnce: 1 }).run(work),
};

/** Starts the work in an instance. Returns a test of whether it counts as succeeded. */
type Runner = (world: SlowWorld, coordinator: Coordinator, work: Work, dueAt: Date) => Promise<() => Promise<boolean>>;

const RUNNERS: Record<string, Runner> = {
  async 'a task'(_, coordinator, work) {
    const queue = await coordinator.queue('q');
    await queue.add(null, { id: 'a' });
    queue.work(work);
    return async () => (await queue.find('a')) === undefined;
  },
  async 'a job'(_, coordinator, work, dueAt) {
    const job = coordinator.job('j', dueAt, { rerun: true }, work);
    return async () => (await job.lastRun())?.outcome === 'succeeded';
  },
  async onFailed(world, coordinator, work) {
    const queue = await coordinator.queue('q');
    await queue.add(null, { id: 'a' });
    queue.work(() => Promise.reject(new NonRetriableError('no')), { onFailed: work });
    return async () => world.linesWith(/^error: .*onFailed/).length === 0;
  },
};

const block = (min: number, max: number) => fc.integer({ min: Math.round(min * SESSION_MS), max: Math.round(max * SESSION_MS) });
const entryOf = <T>(table: Record<string, T>) => fc.constantFrom(...Object.entries(table));

/** The fault of one run. Most are blocks that end the lease, but not the session. */
const FAULT = fc.record({
  step: fc.nat(STEPS - 1),
  blockMs: fc.oneof({ weight: 5, arbitrary: block(0.7, 0.9) }, block(0, 0.7), block(0.9, 2), fc.constant('kill' as const)),
});

test.each(Object.entries(RUNNERS))('%s succeeds only after all its steps', async (_, runner) => {
  const outcomes = new Set<boolean>();
  const faultLists = fc.array(FAULT, { maxLength: 5, size: 'max' });
  const property = fc.property(entryOf(USES), entryOf(SOURCES), faultLists, async ([, use], [, within], faults) => {
    await using world = await SlowWorld.open();
    const dueAt = new Date(world.nowMs + 1_000);
    let [runs, wholeRuns, isAlive] = [0, 0, false];
    const work = async (instance: Instance, signal: AbortSignal): Promise<void> => {
      const [shouldStop, fault] = [use(signal), faults[runs++]];
      for (let step = 0; step < STEPS; step++) {
        if (shouldStop()) return;
        if (step === fault?.step) strike(instance, fault.blockMs);
        await world.sleep(instance, STEP_MS);
      }
      wholeRuns++;
    };
    const strike = ({ process }: Instance, blockMs: number | 'kill'): void => {
      if (blockMs !== 'kill') return process.block(blockMs);
      process.kill();
      isAlive = false;
    };
    const start = async (): ReturnType<Runner> => {
      const instance = await world.join();
      const { coordinator } = instance;
      const wrapped = within(coordinator, ({ signal }) => work(instance, signal));
      isAlive = true;
      return world.settle(runner(world, coordinator, wrapped, dueAt));
    };

    let isSuccess = await start();
    for (let runsBefore = -1; runs > runsBefore;) {
      runsBefore = runs;
      if (!isAlive) isSuccess = await start();
      await world.pass(3 * EXPIRY_MS);
    }
    const hasSucceeded = await world.settle(isSuccess());
    outcomes.add(hasSucceeded);
    if (hasSucceeded) expect(wholeRuns).toBeGreaterThan(0);
    else expect(faults.length).toBeGreaterThan(2);
  });
  await fc.assert(property, { numRuns: 100 });
  expect(outcomes).toEqual(new Set([true, false]));
});
