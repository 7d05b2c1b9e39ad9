import { getEventListeners } from 'node:events';
import { VirtualClock } from '@quorate/ports';
import { describe, expect, test, vi } from 'vitest';
import { endsWithin, leavableLoop, onAbort, pause, waitFor, withDeadline } from '../src/internal.js';

const listenersOf = (signal: AbortSignal): number => getEventListeners(signal, 'abort').length;

describe('onAbort', () => {
  test('gives a signal one listener for any number of callers, and removes it with the last', () => {
    const { signal } = new AbortController();
    const stops = Array.from({ length: 100 }, () => onAbort(signal, () => {}));
    expect(listenersOf(signal)).toBe(1);
    for (const stop of stops) stop();
    expect(listenersOf(signal)).toBe(0);
  });

  test('calls the listeners in their order, except one that an earlier one has removed', () => {
    const controller = new AbortController();
    const heard: unknown[] = [];
    onAbort(controller.signal, () => stopSecond());
    const stopSecond = onAbort(controller.signal, () => heard.push('second'));
    onAbort(controller.signal, (reason) => heard.push(reason));
    controller.abort('why');
    onAbort(controller.signal, (reason) => heard.push(`late ${reason}`));
    expect(heard).toEqual(['why', 'late why']);
  });
});

describe('waitFor cleans up once', () => {
  test('if the wait ends at once', async () => {
    const { signal } = new AbortController();
    const unsubscribe = vi.fn();
    const found = waitFor<number>(signal, (resolve) => {
      resolve(1);
      resolve(2);
      return unsubscribe;
    });
    expect([await found, unsubscribe.mock.calls.length, listenersOf(signal)]).toEqual([1, 1, 0]);
  });

  test('if the signal aborts', async () => {
    const controller = new AbortController();
    const unsubscribe = vi.fn();
    const waiting = waitFor(controller.signal, () => unsubscribe);
    controller.abort('why');
    await expect(waiting).rejects.toBe('why');
    expect(unsubscribe).toHaveBeenCalledOnce();
  });
});

test('a deadline aborts the work with its reason, and leaves no timer or listener', async () => {
  const clock = new VirtualClock();
  const { signal } = new AbortController();
  const work = withDeadline({ clock, ms: 10, signal, reason: () => 'late' }, (limit) => pause(clock, 20, { signal: limit }));
  clock.advance(10);
  await expect(work).rejects.toBe('late');
  expect([clock.nextDue(), listenersOf(signal)]).toEqual([undefined, 0]);
});

test('work that fails has ended in time, and work that goes on has not', async () => {
  const clock = new VirtualClock();
  expect(await endsWithin(clock, 10, Promise.reject(new Error('failed')))).toBe(true);
  const ending = endsWithin(clock, 10, pause(clock, 20));
  clock.advance(10);
  expect(await ending).toBe(false);
});

test('a loop that is left while it waits ends at once, without an error', async () => {
  const clock = new VirtualClock();
  const { signal } = new AbortController();
  const loop = leavableLoop(signal, async function* (ending) {
    yield await pause(clock, 10, { signal: ending });
  });
  const results = await Promise.all([loop.next(), loop.return()]);
  expect(results.map(({ done }) => done)).toEqual([true, true]);
  expect([clock.nextDue(), listenersOf(signal)]).toEqual([undefined, 0]);
});

test('a loop within a loop that is left does not end as if it had no more values', async () => {
  const clock = new VirtualClock();
  const inner = (signal: AbortSignal) =>
    leavableLoop(signal, async function* (ending) {
      yield await pause(clock, 10, { signal: ending });
    });
  const loop = leavableLoop(undefined, async function* (ending) {
    yield* inner(ending);
    throw new Error('the inner loop has ended');
  });
  const results = await Promise.all([loop.next(), loop.return()]);
  expect(results.map(({ done }) => done)).toEqual([true, true]);
});
