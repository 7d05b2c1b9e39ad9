/** The rule by which the benchmarks take a contestant for warm. */
import { expect, test } from 'vitest';
import { isWarm, warmUp } from '../../bench/src/warm-up.ts';

/** Warms a contestant whose rate rises for a number of steps. */
async function warmed(rising: number, warmupFactor = 1): Promise<{ steps: number; text: string }> {
  let steps = 0;
  const [text = ''] = await warmUp({ warmupMs: 1, warmupFactor }, [{ run: async () => Math.min(++steps, rising) }]);
  return { steps, text };
}

test.each([1, 12, 100])('a warm-up outlasts a rise of %i steps, and the factor doubles it', async (rising) => {
  const { steps, text } = await warmed(rising);
  expect(steps).toBeGreaterThan(rising);
  expect(text).toMatch(new RegExp(`^warm after .* at ${rising} × its first rate`));
  expect((await warmed(rising, 2)).steps).toBe(2 * steps);
});

test('a warm side stays under load while another warms', async () => {
  const order: string[] = [];
  const side = (name: string, top: number) => ({ run: async () => Math.min(order.push(name), top) });
  await warmUp({ warmupMs: 1 }, [side('a', 1), side('b', 100)]);
  expect(order.join('')).toMatch(/^(ab){50,}$/);
});

test('a rate that keeps rising is reported', async () => {
  expect((await warmed(Number.POSITIVE_INFINITY)).text).toContain('not warm');
});

test('a level rate is not warm while Java compiles', () => {
  const level = (compilingShare: number) => Array.from({ length: 20 }, () => ({ perSecond: 100, compilingShare }));
  expect([isWarm(level(0.5)), isWarm(level(0))]).toEqual([false, true]);
});
