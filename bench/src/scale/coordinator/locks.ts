/** Workloads of locks and leaders. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { LockRequestOptions } from '@quorate/service';
import { atOnce, countdown, repeat } from '../workload.js';
import { nothing, type Service } from './setup.js';

export async function locks({ coordinator, open, size, measure }: Service): Promise<void> {
  const [here, there] = [coordinator.locks, (await open()).locks];
  const requests = (options: LockRequestOptions) => atOnce(size, () => here.request('one', options, nothing));
  await measure('locks.request, in a row', () => repeat(size / 4, () => here.request('one', nothing), 1));
  await measure('locks.request, a name each', () => atOnce(size, (i) => here.request(`n${i}`, nothing)));
  await measure('locks.request, one name', () => requests({}));
  await measure('locks.request, one name, shared', () => requests({ mode: 'shared' }));
  await measure('locks.request, one name, timeoutMs', () => requests({ timeoutMs: 600_000 }));
  await measure('locks.request, one name, two instances', () => atOnce(size, (i) => (i % 2 ? here : there).request('one', nothing)));
  await there.request('one', async () => {
    await measure('locks.request, taken, ifAvailable', () => requests({ ifAvailable: true }));
    await measure('locks.request, taken, aborted', () => assert.rejects(requests({ signal: AbortSignal.timeout(20) })));
    await measure('locks.request, taken, timed out', () =>
      atOnce(size, () => assert.rejects(here.request('one', { timeoutMs: 50 }, nothing))),
    );
  });

  const [held, released] = [countdown(size), countdown(1)];
  const holds = atOnce(size, (i) => here.request(`n${i}`, () => (held.tick(), released.done)));
  await measure('locks.request, hold all', () => held.done);
  await measure('locks.query, all', () => here.query());
  await measure('locks.query, each name', () => repeat(size, (i) => here.query({ name: `n${i}` })));
  const waits = atOnce(size, (i) => there.request(`n${i}`, nothing));
  await measure('locks.request, wait for all', () => there.query());
  await measure('locks.request, hand over all', () => (released.tick(), Promise.all([holds, waits])));
}

export async function readers({ coordinator, size, measure }: Service): Promise<void> {
  const [held, released] = [countdown(size), countdown(1)];
  const read = (ifAvailable: boolean, task: () => unknown) => coordinator.locks.request('one', { mode: 'shared', ifAvailable }, task);
  const holds = atOnce(size, () => read(false, () => (held.tick(), released.done)));
  // After 50 ms, a holder begins to watch its entry.
  await measure('locks.request, shared, hold all', () => held.done.then(() => sleep(100)));
  await measure('locks.request, shared, ifAvailable beside them', () => repeat(size, () => read(true, nothing), 50));
  await measure('locks.request, shared, release all', () => (released.tick(), holds));
}

export async function leaders({ coordinator, open, size, measure }: Service): Promise<void> {
  const stand = (instance: typeof coordinator, terms: { tick(): void }) =>
    atOnce(size, async (i) => instance.lead(`n${i}`, ({ signal }) => (terms.tick(), once(signal, 'abort'))));
  const [other, first, second] = [await open(), countdown(size), countdown(size)];
  const [leaderships] = await measure('lead', () => Promise.all([stand(coordinator, first), first.done]));
  await stand(other, second);
  await measure('leadership.leader', () => Promise.all(leaderships.map((each) => each.leader())));
  await measure('leadership.stop, and others lead', () => Promise.all([...leaderships.map((each) => each.stop()), second.done]));
  await measure('close', () => other.close());
}
