/** The reasons to refuse a call. Nothing here changes the state, so a replica may ask too. */
import { type Room, roomOf } from '../../memory/room.js';
import type { Bounds } from '../limit.js';
import { timeUntilRoom } from '../rate-window.js';
import { windowOf } from './histories.js';
import { firstRequest } from './requests.js';
import { ALL_KEYS, type Demand, type LimiterState, type Scope, scopeOf, usageOf } from './state.js';

/** The time after which to ask again if only `atOnce` is in the way. Nobody knows the real one. */
const GUESS_MS = 100;

/** The multiple of its room up to which a limiter serves the keys that it knows. */
const KNOWN_KEYS_FACTOR = 1.5;

/** The time after which to ask again, or the room that is full. */
export type Refusal = number | Room;

/** Returns the room if it is too full for this call. Calls without a key count as known. */
export function fullRoom(state: LimiterState, { key }: Demand): Room | undefined {
  const isKnown = key === null || state.histories.has(key) || state.lines.has(key);
  return state.bytes >= roomOf(state) * (isKnown ? KNOWN_KEYS_FACTOR : 1) ? (state.room as Room) : undefined;
}

/** Returns the time after which to ask again; undefined if the call would not have to wait. */
export function retryAfterMs(state: LimiterState, demand: Demand, nowMs: number): number | undefined {
  let isBusy = false;
  let waitMs = 0;
  for (const [scope, bounds] of limitsOf(demand)) {
    const { waiting = 0, granted = 0, started = 0 } = usageOf(state, scope) ?? {};
    const window = windowOf(state, scope);
    // The request that is next may be of another release, with a slower rate.
    const next = firstRequest(state, scope)?.[scope === ALL_KEYS ? 'total' : 'bounds'];
    if (next !== undefined) waitMs = Math.max(waitMs, timeUntilRoom(window, next, nowMs));
    waitMs = Math.max(waitMs, timeUntilRoom(window, bounds, nowMs, next === undefined ? 0 : waiting));
    isBusy ||= next !== undefined || granted + started >= bounds.atOnce;
  }
  if (waitMs > 0) return waitMs;
  return isBusy ? GUESS_MS : undefined;
}

/**
 * Returns true if a rate has no room until a time, whatever commands this state still lacks. Only
 * starts are that certain, and only those that are kept for as long as the rate counts them.
 */
export function isSpentUntil(state: LimiterState, demand: Demand, untilMs: number): boolean {
  return limitsOf(demand).some(([scope, bounds]) => {
    const { count = 0, perMs = 0 } = state.histories.get(scope) ?? {};
    const { startsMs } = windowOf(state, scope);
    return count >= bounds.count && perMs >= bounds.perMs && timeUntilRoom({ reserved: 0, startsMs }, bounds, untilMs) > 0;
  });
}

export function limitsOf(demand: Demand): (readonly [Scope, Bounds])[] {
  const own = [scopeOf(demand), demand.bounds] as const;
  return demand.total === undefined ? [own] : [own, [ALL_KEYS, demand.total]];
}
