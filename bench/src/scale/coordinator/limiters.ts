/** Workloads of limiters. */
import assert from 'node:assert/strict';
import type { LimiterOptions } from '@quorate/service';
import { atOnce } from '../workload.js';
import { nothing, type Service } from './setup.js';

const AMPLE = { count: 1_000_000, perMs: 60_000 };

const LIMITS: Readonly<Record<string, LimiterOptions>> = {
  atOnce: { atOnce: 50 },
  rate: { rate: AMPLE },
  total: { rate: AMPLE, total: { atOnce: 50 } },
};

export async function permits({ coordinator, size, measure }: Service): Promise<void> {
  for (const [name, limit] of Object.entries(LIMITS)) {
    const limiter = coordinator.limiter(name, limit);
    await limiter.run(nothing);
    await measure(`limiter.run, ${name}, one key`, () => atOnce(size, () => limiter.run(nothing)));
    await measure(`limiter.run, ${name}, a key each`, () => atOnce(size, (i) => limiter.run(nothing, { key: `k${i}` })));
  }
  const usedUp = coordinator.limiter('used up', { rate: { count: 1, perMs: 600_000 } });
  await usedUp.run(nothing);
  const patience = new AbortController();
  const waits = atOnce(size, () => assert.rejects(usedUp.run(nothing, { signal: patience.signal })));
  const refusals = () => atOnce(size, () => usedUp.run(nothing, { ifAvailable: true }));
  await measure('limiter.run, ifAvailable behind waiting calls', refusals);
  await measure('limiter.run, aborted', async () => {
    patience.abort();
    await waits;
    await usedUp.run(nothing, { key: 'other' });
  });
}

export async function limiters({ coordinator, size, measure }: Service): Promise<void> {
  await measure('limiter', () => atOnce(size, (i) => coordinator.limiter(`n${i}`, { atOnce: 1 }).run(nothing)));
  await measure('close', () => coordinator.close());
}
