import { VirtualClock } from 'quorate';
import { expect, test } from 'vitest';
import type { Head } from '../../src/core/znode-layout.js';
import { CoveredEntries } from '../../src/znodes/covered-entries.js';
import type { Access } from '../../src/znodes/requests.js';

const HOUR_MS = 3_600_000;

test('a replica that never reports gets eight looks in each generation, and no more', async () => {
  const clock = new VirtualClock();
  const client = { clock, getChildren: async () => ({ children: ['silent'] }), getData: async () => ({ data: new Uint8Array(0) }) };
  const access = { client, layout: { replicas: '/replicas' }, replica: 'first' } as unknown as Access;
  const covered = new CoveredEntries(() => {});
  for (const generation of [1, 2]) {
    const head = { generation, snapshot: { entries: 5 } } as Head;
    const beganMs = clock.now();
    const lookedAtMs: number[] = [];
    while (covered.isDue(head)) {
      lookedAtMs.push(clock.now() - beganMs);
      await covered.free(access, head);
      clock.step(beganMs + HOUR_MS);
    }
    expect(lookedAtMs).toEqual([0, 500, 1_500, 3_500, 7_500, 15_500, 31_500, 63_500]);
  }
});
