// The mistakes of a program that uses sessions and watches without a server.
import { expect, test } from 'vitest';
import { SessionTable, SessionTracker, WatchTable } from '../src/index.js';

function trackerOf(id: bigint): SessionTracker {
  const tracker = new SessionTracker(1_000);
  tracker.open(id, 4_000, 0);
  return tracker;
}

test.each([undefined, Number.NaN, '2000', 2_000n, new Date(0)])('the time %o is refused, and the session still expires', (value) => {
  const time = value as number;
  const tracker = trackerOf(7n);
  expect(() => tracker.open(7n, 9_000, time)).toThrow('nowMs must be');
  expect(() => tracker.touch(7n, time)).toThrow('nowMs must be');
  for (const call of ['look', 'expired', 'restart', 'rest'] as const) expect(() => tracker[call](time)).toThrow('Ms must be');
  expect(() => tracker.open(8n, time, 0)).toThrow('timeoutMs must be');
  expect(() => new SessionTable().add(8n, time)).toThrow('timeoutMs must be');
  expect(() => new SessionTracker(time)).toThrow('tickMs must be');
  expect(tracker.expired(5_000)).toEqual([7n]);
});

test.each([7, '7'])('the id %o is not taken for an unknown session', (value) => {
  const id = value as never;
  for (const call of ['open', 'touch', 'has', 'close', 'beginClosing'] as const)
    expect(() => trackerOf(7n)[call](id, 0, 0)).toThrow('a session id must be a bigint');
  for (const call of ['add', 'remove', 'has', 'timeoutMs'] as const)
    expect(() => new SessionTable()[call](id, 0)).toThrow('a session id must be a bigint');
});

test('a tracker works with strings for all its ids', () => {
  const tracker = trackerOf('ann' as never);
  expect(tracker.touch('bob' as never, 0)).toBe(false);
  expect(tracker.expired(Number.POSITIVE_INFINITY)).toEqual(['ann']);
});

test('a table refuses an id that its snapshot would change', () => {
  expect(() => new SessionTable().add(2n ** 63n, 4_000)).toThrow('a session id must be');
});

test('a closed session that was kept does not renew its successor', () => {
  const tracker = trackerOf(7n);
  const kept = tracker.find(7n) ?? expect.fail();
  tracker.close(7n);
  tracker.open(7n, 4_000, 0);
  tracker.touchFound(kept, 3_000);
  expect(tracker.expired(5_000)).toEqual([7n]);
});

test('a misspelt word is named, and uses up no watch', () => {
  const watches = new WatchTable<object>();
  watches.add('data', '/a', {});
  for (const call of ['add', 'has', 'remove'] as const)
    expect(() => watches[call]('children' as never, '/a', {})).toThrow(/the kind of a watch must be .*"child".*not "children"/);
  expect(() => watches.trigger('changed' as never, '/a')).toThrow(/a change must be .*"dataChanged", not "changed"/);
  expect(() => watches.add('data', {} as never, {})).toThrow('path must be a string');
  expect(() => watches.add('data', '/b', undefined as never)).toThrow('watcher must be');
  expect(watches.watchCount).toBe(1);
});
