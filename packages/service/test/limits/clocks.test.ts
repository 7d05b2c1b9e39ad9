/** Rates, retries and delays under a leader's clock that goes back. */
import { describe, expect, test } from 'vitest';
import { World } from '../support/world.js';

const LIMIT = { rate: { count: 1, perMs: 1_000 } };

describe.each([
  ['serverSkewMs', undefined],
  ['clockErrorMs', undefined],
  ['serverSkewMs', '0.4'],
] as const)('if %s changes, with compatibleWith: %s', (clock, compatibleWith) => {
  test.each([5_000, 600_000, 400 * 86_400_000])('a step back by %i ms is logged, and at most doubles each wait', async (backMs) => {
    const world = await World.start();
    const { coordinator, log } = await world.join({ compatibleWith });
    const limited = await world.settled(coordinator.queue('limited', undefined, { limit: LIMIT }));
    const plain = await world.settled(coordinator.queue('plain'));
    const times = { limiter: [] as number[], rate: [] as number[], retries: [] as number[], delay: [world.nowMs] };
    limited.work(() => void times.rate.push(world.nowMs));
    const task = ({ data }: { data: unknown }): void => {
      if (data === 'delayed') times.delay.push(world.nowMs);
      else if (times.retries.push(world.nowMs) < 3) throw new Error('again');
    };
    plain.work(task, { backoff: { firstMs: 1_000, maxMs: 1_000 } });
    void Promise.all([plain.add('delayed', { delayMs: 1_000 }), plain.add('retried')]);
    for (const data of [1, 2, 3])
      void Promise.all([limited.add(data), coordinator.limiter('l', LIMIT).run(() => times.limiter.push(world.nowMs))]);
    await world.pass(500);
    world[clock] -= backMs;
    await world.pass(4_000);
    expect(Object.values(times).map(({ length }) => length)).toEqual([3, 3, 3, 2]);
    for (const [first = 0, second = 0, third = Infinity] of [times.limiter, times.rate, times.delay])
      expect(Math.min(second - first, third - second)).toBeGreaterThanOrEqual(1_000);
    expect(log.filter((line) => line.includes('Check the clocks of the servers'))).toHaveLength(3);
  });
});
