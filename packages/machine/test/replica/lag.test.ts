/** When a replica counts as lagging. */
import { VirtualClock } from '@quorate/ports';
import { expect, test } from 'vitest';
import { Lag } from '../../src/core/replica/lag.js';

function watched() {
  const clock = new VirtualClock();
  const changes: boolean[] = [];
  const lag: Lag = new Lag(clock, () => changes.push(lag.isLagging));
  lag.watch();
  return { clock, lag, changes };
}

test('an entry waits from its announcement until it is applied', () => {
  const { clock, lag } = watched();
  lag.onUnread(clock.now());
  clock.advance(100);
  lag.onDelivered();
  lag.onUnread(undefined);
  lag.onDelivered();
  clock.advance(20);
  for (const ms of [120, 20]) {
    expect(lag.ms).toBe(ms);
    lag.onApplied();
  }
  expect(lag.ms).toBe(0);
});

test.each([
  [[2_999, 2_999], []],
  [[9_000, 0, 9_000], []],
  [[3_000, 3_000, 1_500], [true]],
  [
    [3_000, 3_000, 1_499],
    [true, false],
  ],
])('the lags %j, a second apart, give the changes %j', (lags, expected) => {
  const { clock, lag, changes } = watched();
  for (const ms of lags) {
    lag.onUnread(clock.now() + 1_000 - ms);
    clock.advance(1_000);
  }
  expect(changes).toEqual(expected);
});
