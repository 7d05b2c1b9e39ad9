/** Campaigns for explore.test.ts. Each fails its seed 1 in another way, and passes the others. */
import type { Campaign } from './campaign.ts';
import { serveCampaigns } from './serve-campaigns.ts';

const SEED_MS_MAX = 500;

const FAULTS: Record<string, Campaign['play']> = {
  violates: () => ({ property: 'Safety', message: 'two leaders' }),
  throws: () => Promise.reject(new RangeError('too far')),
  exits: () => process.exit(0),
  rejects: () => void Promise.reject(new Error('nobody handles this, on purpose')),
  sticks: () => new Promise(() => {}),
  waits: () => new Promise(() => setInterval(() => {}, 1_000)),
  loops() {
    for (;;);
  },
};

const faulty = Object.entries(FAULTS).map(
  ([name, play]): Campaign => ({ name, check: name, play: (seed) => (seed === 1 ? play(seed) : undefined) }),
);

/** A seed that gets no processor for longer than its limit, as on a busy computer. */
const starves: Campaign = {
  name: 'starves',
  check: 'starves',
  play: () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1.5 * SEED_MS_MAX),
};

serveCampaigns([...faulty, starves], SEED_MS_MAX);
