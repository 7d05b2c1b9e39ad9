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

test('a JVM begins alone, and leaves no side idle if it compiles again', async () => {
  let [order, steps, compiledMs] = ['', 0, 0];
  const java = {
    compilingMs: () => compiledMs,
    async run() {
      order += 'j';
      steps++;
      if (steps < 20 || (steps > 30 && steps < 50)) compiledMs += 1e6;
      return Math.min(steps, 40);
    },
  };
  const node = {
    async run() {
      order += 'n';
      return 1;
    },
  };
  await warmUp({ warmupMs: 1 }, [java, node]);
  expect(order).toMatch(/^jnj{19,}(jn){30,}$/);
});

test('a short pause in a rise does not end a warm-up', () => {
  const steps = [1, 2, 3, 5, 5, 5, 5, 5, 5].map((perSecond) => ({ perSecond, compilingShare: 0 }));
  expect(isWarm(steps)).toBe(false);
});

test('a rate that keeps rising is reported', async () => {
  expect((await warmed(Number.POSITIVE_INFINITY)).text).toContain('not warm');
});

test('a level rate is not warm while Java compiles', () => {
  const level = (compilingShare: number) => Array.from({ length: 20 }, () => ({ perSecond: 100, compilingShare }));
  expect([isWarm(level(0.5)), isWarm(level(0))]).toEqual([false, true]);
});
