/** Checks the numbered invariants of `Isolation` after each random step. */
import { oneIn, pick, SeededRandom, VirtualClock } from '@quorate/ports/internal';
import { LATE_MS_MAX } from '@quorate/recipes/internal';
import { expect, test } from 'vitest';
import { Isolation } from '../../src/coordinator/queues/isolation.js';

const QUEUES = ['a', 'b', 'c'];

interface Task {
  readonly queue: string;
  readonly runs: { calling: object | undefined };
  readonly firstUsesMs: Map<string, number>;
  end?: () => void;
}

test.each([1, 2, 3])('isolated tasks that use queues keep the invariants (seed %i)', async (seed) => {
  const [random, clock] = [new SeededRandom(seed), new VirtualClock()];
  const isolation = new Isolation(clock);
  const [waiting, running, begun]: [Task[], Task[], Task[]] = [[], [], []];
  let hasShared = false;
  const mayBegin = ({ queue }: Task): boolean =>
    running.length === 0 || (running.at(-1)?.firstUsesMs.get(queue) ?? Infinity) + LATE_MS_MAX <= clock.now();

  function arrive(): void {
    const task: Task = { queue: pick(random, QUEUES), runs: { calling: undefined }, firstUsesMs: new Map() };
    const work = () =>
      new Promise<void>((resolve, reject) => {
        task.end = oneIn(random, 2) ? resolve : () => reject(new Error('failed'));
        begun.push(task);
      });
    waiting.push(task);
    isolation.run(task, work).catch(() => {});
  }

  function use(): void {
    const [{ runs, firstUsesMs }, queue] = [pick(random, running), pick(random, QUEUES)];
    runs.calling = {};
    isolation.onUse(queue);
    runs.calling = undefined;
    if (!firstUsesMs.has(queue)) firstUsesMs.set(queue, clock.now());
  }

  const end = (): void => running.splice(running.indexOf(pick(random, running)), 1)[0]?.end?.();
  const pass = (): void => void clock.step();

  for (let step = 0; step < 300; step++) {
    // Each use has its own time, so that at most one timer fires in a step.
    if (!clock.step(clock.now() + 1)) {
      clock.advance(1);
      pick(random, running.length === 0 ? [arrive] : [arrive, use, use, end, pass])();
    }
    await new Promise(setImmediate);
    for (const task of begun.splice(0)) {
      expect(mayBegin(task), 'invariant 1').toBe(true);
      expect(waiting.find(mayBegin), 'invariant 2').toBe(task);
      running.push(...waiting.splice(waiting.indexOf(task), 1));
    }
    expect(waiting.filter(mayBegin), 'invariant 2').toEqual([]);
    if (running.length === 0) expect(clock.nextDue(), 'invariant 3').toBeUndefined();
    hasShared ||= running.length > 1;
  }
  expect(hasShared).toBe(true);
});
