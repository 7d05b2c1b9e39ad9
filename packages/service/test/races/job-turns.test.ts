/** The timer and the queue of steps that all jobs of an instance share. */
import { VirtualClock } from 'quorate';
import { expect, test } from 'vitest';
import { StepQueue } from '../../src/coordinator/jobs/step-queue.js';
import { WallTimers } from '../../src/coordinator/jobs/wall-timers.js';
import { World } from '../support/world.js';

test('a job that becomes due during its step takes the next one afterwards', async () => {
  const world = new World();
  const steps = new StepQueue(world.clock);
  const times: number[] = [];
  const step = () => world.sleep(10).then(() => void times.push(world.clock.now()));
  const job = { isUrgent: false, step };
  steps.add(job);
  await world.pass(1);
  steps.addAll([job]);
  await world.pass(100);
  expect(times).toEqual([10, 20]);
});

test('a job that stops waiting leaves the others their times', () => {
  const clock = new VirtualClock();
  const due: string[] = [];
  const timers = new WallTimers<string>({ clock, onDue: (jobs) => due.push(...jobs), onSetBack() {} });
  const startMs = clock.wallNow();
  for (const [job, ms] of Object.entries({ a: 10, b: 10, c: 20, d: 30 })) timers.set(job, startMs + ms);
  for (const job of ['a', 'c']) timers.delete(job);
  clock.advance(10);
  timers.set('e', startMs + 10);
  timers.delete('b');
  clock.advance(20);
  expect(due).toEqual(['b', 'e', 'd']);
});
