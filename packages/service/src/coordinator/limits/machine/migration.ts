/** The way from version 1 of a limiter, which has a timer for each start, to version 2. */
import type { Pending, PendingTimer } from '@quorate/machine';
import { advance, windowOfRefills } from '../rate-window.js';
import type { LimiterState as StateV1 } from '../v1/limiter-machine.js';
import { keepFor, setHistory } from './histories.js';
import { addRequest } from './requests.js';
import { FORGET_TIMER, initialState, type LimiterState, scopeOf } from './state.js';

export function migrate({ members, joins, lastNumber, requests, buckets }: StateV1, pending: Pending): LimiterState {
  const { now, timers } = pending;
  const state = { ...initialState(), members, joins, lastSequence: lastNumber, forgetAtMs: now };
  advance(state.clock, now);
  const refillTimers = new Map<unknown, PendingTimer>();
  for (const timer of timers) if (timer.command === 'refill') refillTimers.set(timer.args.number, timer);
  for (const [key, bucket] of buckets) {
    const refills = Array.from(bucket.refills.keys(), (number) => ({ ...refillTimers.get(number), starts: 1 }));
    const perMs = refills.reduce((longest, { delayMs = 0 }) => Math.max(longest, delayMs), 0);
    if (refills.length > 0)
      setHistory(state, scopeOf({ key }), windowOfRefills(bucket.spent, refills, now), { count: refills.length, perMs });
    buckets.delete(key);
  }
  for (const [sequence, request] of requests) {
    addRequest(state, sequence, request);
    keepFor(state, scopeOf(request), request.bounds);
  }
  pending.timers = timers.filter(({ command }) => command === 'clear');
  pending.timers.push({ command: 'forget', key: FORGET_TIMER, dueMs: now });
  for (const [scope, line] of state.lines) {
    if (line.waiting === 0) continue;
    line.wakeAtMs = now;
    pending.timers.push({ command: 'wake', args: scope, key: scope, dueMs: now });
  }
  return state;
}
