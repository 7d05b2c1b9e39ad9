/** The starts that a limiter remembers. One timer forgets those of all keys. */
import { advance, type Rate, type RateWindow, recordStarts } from '../rate-window.js';
import { bytesOfHistory } from './footprint.js';
import { FORGET_TIMER, type LimiterContext, type LimiterState, type Scope, usageOf } from './state.js';

/** The share of its span for which an expired history may stay, so that many go at once. */
const SLACK = 1 / 16;

/** The least pause between two looks at all histories, and what each history adds to it. */
const PAUSE_MS = 500;
const PAUSE_MS_PER_HISTORY = 1 / 100;

/** The number of histories that one command drops. */
const STEP_HISTORIES = 50_000;

export function windowOf(state: LimiterState, scope: Scope): RateWindow {
  const { startsMs = [] } = state.histories.get(scope) ?? {};
  return { reserved: usageOf(state, scope)?.granted ?? 0, startsMs: typeof startsMs === 'number' ? [startsMs] : startsMs };
}

/** Lets a scope remember all the starts that this rate counts, for as long as it has any. */
export function keepFor(state: LimiterState, scope: Scope, rate: Rate | undefined): void {
  const history = state.histories.get(scope);
  if (history === undefined || rate === undefined || rate.perMs === 0) return;
  history.count = Math.max(history.count, rate.count);
  history.perMs = Math.max(history.perMs, rate.perMs);
}

/** Records the start of a request that is granted, unless no rate counts it. */
export function recordStart(state: LimiterState, scope: Scope, rate: Rate | undefined, context: LimiterContext): void {
  keepFor(state, scope, rate);
  const history = state.histories.get(scope);
  const kept = history ?? rate;
  if (kept === undefined || kept.perMs === 0) return;
  const nowMs = advance(state.clock, context.now);
  const window = windowOf(state, scope);
  if (history !== undefined) state.bytes -= bytesOfHistory(scope, history);
  recordStarts(window, 1, kept, nowMs);
  setHistory(state, scope, window, kept);
  planForgetting(state, nowMs + kept.perMs * (1 + SLACK), context);
}

/** Stores a history, and adds its memory to that of the state. */
export function setHistory(state: LimiterState, scope: Scope, { startsMs }: RateWindow, { count, perMs }: Rate): void {
  const history = { startsMs: startsMs.length === 1 ? (startsMs[0] as number) : startsMs, count, perMs };
  state.histories.set(scope, history);
  state.bytes += bytesOfHistory(scope, history);
}

/** Drops the histories whose last start no longer counts. */
export function forget(state: LimiterState, _: undefined, context: LimiterContext): void {
  const nowMs = advance(state.clock, context.now);
  let nextMs = Infinity;
  let dropped = 0;
  for (const [scope, history] of state.histories) {
    const { startsMs, perMs } = history;
    const endMs = (typeof startsMs === 'number' ? startsMs : (startsMs.at(-1) as number)) + perMs;
    if (endMs > nowMs) {
      nextMs = Math.min(nextMs, endMs + perMs * SLACK);
      continue;
    }
    state.histories.delete(scope);
    state.bytes -= bytesOfHistory(scope, history);
    if (++dropped === STEP_HISTORIES) return context.after(0, 'forget', undefined, { key: FORGET_TIMER });
  }
  state.forgetAtMs = null;
  planForgetting(state, nextMs, context);
}

function planForgetting(state: LimiterState, atMs: number, { now, after }: LimiterContext): void {
  const nowMs = advance(state.clock, now);
  const delayMs = Math.ceil(Math.max(atMs - nowMs, PAUSE_MS + state.histories.size * PAUSE_MS_PER_HISTORY));
  if (nowMs + delayMs >= (state.forgetAtMs ?? Infinity)) return;
  state.forgetAtMs = nowMs + delayMs;
  after(delayMs, 'forget', undefined, { key: FORGET_TIMER });
}
