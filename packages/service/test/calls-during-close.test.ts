/** Each call of a coordinator, however far it has come when `close()` is called. */
import { defineMachine } from '@quorate/machine';
import { expect, test } from 'vitest';
import { z } from 'zod';
import type { Coordinator, Value } from '../src/index.js';
import { World } from './support/world.js';

/** The number of tasks by which the longest of these calls is overtaken. */
const STEPS_MAX = 24;

const machine = defineMachine({ name: 'm', initial: () => ({}), commands: { nothing() {} } });

const CALLS: Record<string, (coordinator: Coordinator, value: Value<number>) => Promise<unknown>> = {
  set: (_, value) => value.set(1),
  update: (_, value) => value.update((count) => count + 1),
  'an update whose function hangs': (_, value) => value.update(() => new Promise(() => {})),
  get: (_, value) => value.get(),
  value: (coordinator) => coordinator.value('other', z.number(), { initial: 1 }),
  machine: (coordinator) => coordinator.machine(machine),
  'locks.request': ({ locks }) => locks.request('l', () => {}),
  'locks.query': ({ locks }) => locks.query(),
  lastRun: (coordinator) => coordinator.job('j', '@daily', () => {}).lastRun(),
  leader: (coordinator) => coordinator.lead('l', () => {}).leader(),
};

test.each(Object.entries(CALLS))('%s is finished, or rejects with DISPOSED', async (_, call) => {
  const world = await World.start();
  const outcomes = new Set<string>();
  for (let steps = -1; steps <= STEPS_MAX; steps++) {
    const { coordinator, log } = await world.join();
    const value = await world.settled(coordinator.value('count', z.number(), { initial: 0 }));
    // The first round has no server.
    if (steps < 0) world.ensemble.crash(1);
    const outcome = call(coordinator, value).then(
      () => 'finished',
      (error) => error.code,
    );
    for (let step = 0; step < steps; step++) {
      await new Promise((resolve) => setImmediate(resolve));
      world.clock.step(world.clock.now());
    }
    await world.settled(coordinator.close());
    outcomes.add(await world.settled(outcome));
    if (steps < 0) world.ensemble.restart(1);
    else expect(log).toEqual([]);
  }
  outcomes.delete('finished');
  expect([...outcomes]).toEqual(['DISPOSED']);
});
