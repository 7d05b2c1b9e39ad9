import { expect, test } from 'vitest';
import { setTick, TickClock } from '../src/tick-clock.ts';
import { VirtualClock } from '../src/virtual-clock.ts';

test('ticks that began at any times come to share their timers, and keep their periods within a tenth', () => {
  const virtual = new VirtualClock();
  let timers = 0;
  const setTimer = virtual.setTimer.bind(virtual);
  virtual.setTimer = (delayMs, task) => {
    timers++;
    return setTimer(delayMs, task);
  };
  const clock = new TickClock(virtual);
  const shares: number[] = [];
  const repeat = (periodMs: number): void => {
    const setMs = clock.now();
    setTick(clock, periodMs, () => {
      shares.push((clock.now() - setMs) / periodMs);
      repeat(periodMs);
    });
  };
  for (let i = 0; i < 60; i++) {
    virtual.advance(7);
    repeat(i % 2 === 0 ? 50 : 100);
  }
  virtual.advance(1_200);
  expect([Math.min(...shares) >= 0.9, Math.max(...shares) <= 1.1]).toEqual([true, true]);
  timers = 0;
  shares.length = 0;
  virtual.advance(1_000);
  expect([timers, shares.length, new Set(shares)]).toEqual([20, 900, new Set([1])]);
});

test('a cancelled tick does not run, even if its timer has fired, and the last one cancels the timer', () => {
  const virtual = new VirtualClock();
  const clock = new TickClock(virtual);
  const ran: string[] = [];
  setTick(clock, 10, () => {
    ran.push('first');
    second.cancel();
  });
  const second = setTick(clock, 10, () => ran.push('second'));
  setTick(clock, 10, () => ran.push('third')).cancel();
  setTick(clock, 20, () => ran.push('alone')).cancel();
  virtual.advance(10);
  expect([ran, virtual.nextDue()]).toEqual([['first'], undefined]);
});
