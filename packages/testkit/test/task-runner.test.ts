import { VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { Verdict } from '../src/check/verdict.js';
import { TaskRunner } from '../src/self-test/simulation/task-runner.js';

/** Repeats a task for three virtual seconds, and returns the message of the violation, if any. */
function repeatEvery(ms: number): string | undefined {
  const [clock, verdict] = [new VirtualClock(), new Verdict()];
  const again = (): void => void clock.setTimer(ms, again);
  again();
  new TaskRunner(clock, verdict).runUntil(3000);
  return verdict.violation?.message;
}

test('a simulation fails if its time stands still', () => {
  expect(repeatEvery(0)).toMatch(/^endless loop/);
});

test('a simulation fails if its time hardly advances', () => {
  expect(repeatEvery(0.0005)).toMatch(/^storm/);
});

test('a simulation may run as many tasks over a longer time', () => {
  expect(repeatEvery(0.002)).toBeUndefined();
});
