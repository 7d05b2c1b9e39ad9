import { makeZxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { Journal, type Observation, SAMPLE_MS } from '../src/monitoring/journal.js';

const WHOLE: Observation = { leader: 3, epoch: 1, voters: [1, 2, 3], observers: [], synchronized: [1, 2, 3] };

function eventsOf(...changes: readonly Partial<Observation>[]): string[] {
  const journal = new Journal();
  for (const [index, change] of changes.entries()) journal.observe(index, { ...WHOLE, ...change });
  return journal.events.reverse().map(({ atMs, ...event }) => `${atMs} ${Object.values(event).join(' ')}`);
}

test('a follower that arrives late is no event, but one that leaves and returns is', () => {
  const late = { synchronized: [2, 3] };
  expect(eventsOf(late, late, {}, late, late, {})).toEqual(['0 leader 3 1', '3 lost 1', '5 back 1']);
});

test('an election names the new leader, and then the server that has not come back', () => {
  const next = { leader: 2, epoch: 2, synchronized: [1, 2] };
  const events = eventsOf({}, {}, { leader: undefined, synchronized: [] }, { ...next, synchronized: [2] }, next);
  expect(events).toEqual(['0 leader 3 1', '2 no-leader', '3 leader 2 2', '4 lost 3']);
});

test('a removed voter is not lost', () => {
  const fewer = { voters: [2, 3], observers: [1], synchronized: [2, 3] };
  expect(eventsOf({}, {}, fewer, fewer)).toEqual(['0 leader 3 1', '2 members 2,3 1']);
});

test('a flood of expiries is bounded, and pushes out no election', () => {
  const journal = new Journal();
  journal.observe(0, WHOLE);
  for (let session = 1; session <= 10_000; session++) journal.onExpired(session, BigInt(session), 0);
  expect(journal.events).toHaveLength(21);
  expect([journal.events[0], journal.events.at(-1)]).toMatchObject([{ session: '0x2710' }, { type: 'leader' }]);
});

test('samples have rates, span an hour, and ascend even if the clock goes back', () => {
  const journal = new Journal();
  const count = (interval: number, step = interval): void =>
    journal.count(interval * SAMPLE_MS + 7, { requests: 50 * step, lastZxid: makeZxid(1, 20 * step), latencyMs: 3 });
  for (let interval = 0; interval <= 1_000; interval++) count(interval);
  expect(journal.samples).toHaveLength(360);
  expect(journal.samples.at(-1)).toEqual({ atMs: 1_000 * SAMPLE_MS, requestsPerSecond: 5, writesPerSecond: 2, latencyMs: 3 });
  count(900, 1_001);
  count(901, 1_002);
  expect(journal.samples.slice(-2).map(({ atMs }) => atMs / SAMPLE_MS)).toEqual([899, 901]);
});

test('a new epoch and a restarted counter make no absurd rate', () => {
  const journal = new Journal();
  journal.count(0, { requests: 900, lastZxid: makeZxid(1, 500), latencyMs: null });
  journal.count(SAMPLE_MS, { requests: 900, lastZxid: makeZxid(2, 30), latencyMs: null });
  journal.count(2 * SAMPLE_MS, { requests: 1, lastZxid: makeZxid(2, 30), latencyMs: null });
  expect(journal.samples).toMatchObject([{ requestsPerSecond: 0, writesPerSecond: 3 }]);
});
