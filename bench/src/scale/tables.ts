/**
 * Workloads for the tables that a server is built of. The rows of a bare `Map` show what the size
 * alone costs, once a table has outgrown the processor's caches.
 */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { SessionTracker, WatchTable } from '@quorate/session';
import type { Setup, Workloads } from './workload.js';

export const tableWorkloads: Workloads = {
  entries: { title: 'Entries of a table', size: 20_000, run: entries },
};

const STEP = 10_000;

async function entries({ size, measure }: Setup): Promise<void> {
  const each = (step: string, call: (i: number) => unknown) =>
    measure(step, async () => {
      for (let i = 0; i < size; i++) {
        call(i);
        if (i % STEP === 0) await nextTurn();
      }
    });
  const [map, sessions, watches] = [new Map<string, unknown>(), new SessionTracker(1_000), new WatchTable<number>()];
  await each('a bare Map, set', (i) => map.set(`/n${i}`, { i }));
  await each('a bare Map, delete', (i) => map.delete(`/n${i}`));
  await each('SessionTracker, open', (i) => sessions.open(BigInt(i), 10_000, 0));
  await each('SessionTracker, touch', (i) => sessions.touch(BigInt(i), 5_000));
  await each('SessionTracker, expired', (i) => i % 100 === 0 && sessions.expired(60_000, 100));
  await each('SessionTracker, close', (i) => sessions.close(BigInt(i)));
  await each('WatchTable, add', (i) => watches.add('data', `/n${i}`, i % 1_000));
  await each('WatchTable, trigger', (i) => watches.trigger('dataChanged', `/n${i}`));
}
