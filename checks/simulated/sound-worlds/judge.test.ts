import { expect, test } from 'vitest';
import { regressions } from './judge.ts';
import { build } from './play.ts';
import type { Outcome } from './world.ts';

function outcome(figure: string, value: number, violations = {}): Outcome {
  return { plan: {}, events: [], violations, figures: { [figure]: { value, noise: 10 } } };
}

test('a figure may be worse by a quarter and its noise', () => {
  expect(regressions(outcome('wait', 135), '0.5.0', outcome('wait', 100))).toEqual([]);
  expect(regressions(outcome('wait', 136), '0.5.0', outcome('wait', 100))).toHaveLength(1);
});

test('a release that has failed sets no standard', () => {
  expect(regressions(outcome('wait', 200), '0.5.0', outcome('wait', 1, { NoFailedCall: 'FULL' }))).toEqual([]);
});

test('a release that had nothing to measure sets no standard, but a count that it lacks is 0', () => {
  expect(regressions(outcome('wait', 200), '0.5.0', outcome('wait', Number.NaN))).toEqual([]);
  expect(regressions(outcome('failed calls', 200), '0.5.0', outcome('wait', 1))).toHaveLength(1);
});

test('a seed plays alike twice', async () => {
  expect(await build.play('listener', 7, new Map())).toEqual(await build.play('listener', 7, new Map()));
});

test('the memory of a stand-in includes its backlog', async () => {
  const { plan, figures } = await build.play('stated-memory', 1, new Map());
  expect(figures['memory of the web process, kB']?.value).toBeGreaterThan((plan as { backlogBytes: number }).backlogBytes / 1_000);
});
