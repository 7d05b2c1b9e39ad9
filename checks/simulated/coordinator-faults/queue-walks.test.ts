/** Long rows of any commands on the bare machine of a queue, which begins in version 1. */
import type { Machine } from '@quorate/machine';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TASK_STATES } from '../../../packages/recipes/src/formats/queue-summary.ts';
import { taskOf } from '../../../packages/service/src/coordinator/queues/machine/migration.ts';
import { queueMachine } from '../../../packages/service/src/coordinator/queues/machine/queue-machine.ts';
import { emptyQueue, type QueueState } from '../../../packages/service/src/coordinator/queues/machine/state.ts';
import { queries } from '../../../packages/service/src/coordinator/queues/queries.ts';
import type { QueueState as QueueV1 } from '../../../packages/service/src/coordinator/queues/v1/state.ts';
import { BareMachine } from '../../harness/bare-machine.ts';
import { QUEUE_COMMANDS } from './queue-commands.ts';
import { checkQueue } from './queue-invariant.ts';

const WALKS = process.env.QUORATE_THOROUGH === '1' ? 2_000 : 40;

/** The parts of a state that only count up, or that a worker brings. */
const LASTING = /^(joins|last.*|limit|clock|startsInWindow|members)$/;

class Walk extends BareMachine<QueueState> {
  override apply(name: string, args: unknown): void {
    super.apply(name, args);
    if (this.machine.version === 2) checkQueue(this.state);
  }

  async wander(steps: number, seed: number): Promise<void> {
    const known = Object.entries(QUEUE_COMMANDS).filter(([name]) => name in Object(this.machine.commands));
    const step = fc.tuple(fc.constantFrom(...known), fc.constantFrom(0, 0, 20, 500), fc.nat());
    const drawn = await fc.sample(fc.noBias(step), { seed, numRuns: steps });
    for (const [[name, given], ms, next] of drawn) {
      this.pass(ms);
      for (const args of await argumentsOf(() => (typeof given === 'function' ? given(this.state) : given), next)) this.apply(name, args);
    }
  }

  /** Lets one sound worker do all that is left, and then lets all timers fire. */
  async drain(): Promise<void> {
    const { state } = this;
    const member = 'last';
    for (const name of state.members.keys()) this.apply('leave', { member: name, isOrderly: true });
    const [joining] = await fc.sample(QUEUE_COMMANDS.join, { seed: this.now, numRuns: 1 });
    this.apply('join', { ...joining, member, onFailedSinceMs: 0 });
    this.apply('pause', false);
    this.apply('sweep', { action: 'retry', of: 'failed' });
    this.apply('claim', { member, sequences: [...state.rejected.keys()] });
    for (let round = 0; round < 30; round++) {
      const { runs = new Map(), notices = new Map() } = state.members.get(member) ?? {};
      if (runs.size > 0) this.apply('succeed', { member, tokens: [...runs.keys()], result: { type: 'returned' } });
      this.apply('takeNotices', { member, done: [...notices.keys()] });
      this.pass(600_000);
    }
  }
}

/** Returns one argument, or none if the state allows none. */
async function argumentsOf(generator: () => fc.Arbitrary<unknown>, seed: number): Promise<unknown[]> {
  try {
    return await fc.sample(fc.noBias(generator()), { seed, numRuns: 1 });
  } catch (error) {
    expect(String(error)).toContain('constantFrom');
    return [];
  }
}

/** Returns as much of a state of version 1 as a listing needs. */
function withTasksOfVersion2(old: QueueV1): QueueState {
  const tasks = TASK_STATES.map((state) => [state, new Map(Array.from(old[state], ([sequence, task]) => [sequence, taskOf(task)]))]);
  return { ...emptyQueue(), ...Object.fromEntries(tasks) };
}

test('a queue shows the same tasks after its migration, keeps its rules, and in the end holds nothing', async () => {
  const tasksOf = (queue: QueueState) => TASK_STATES.map((state) => queries.list(queue, { state, limit: 99 }).page);
  const restOf = (queue: QueueState) => Object.entries(queue).filter(([name]) => !LASTING.test(name));
  const property = fc.property(fc.nat(), async (seed) => {
    const walk = new Walk(queueMachine.previous as Machine);
    await walk.wander(60, seed);
    const before = tasksOf(withTasksOfVersion2(walk.state as never));
    walk.upgrade(queueMachine);
    expect(tasksOf(walk.state)).toEqual(before);
    await walk.wander(300, seed + 1);
    await walk.drain();
    expect([restOf(walk.state), walk.timers]).toEqual([restOf(emptyQueue()), []]);
  });
  await fc.assert(property, { numRuns: WALKS, endOnFailure: true });
});
