/**
 * The way of a request. It waits in the line of its key. When it is first, and the limit of the key
 * has room, the key waits in `ready` for the total limit. The request then takes from both limits
 * in one step, so it never holds a place in one while it waits for the other.
 */
import { assert } from '@quorate/protocol/internal';
import { append, existing, prepend, unlink } from '../../members/chain.js';
import { type Bounds, UNBOUNDED } from '../limit.js';
import { advance, timeUntilRoom } from '../rate-window.js';
import { bytesOfLine, bytesOfRequest } from './footprint.js';
import { keepFor, recordStart, windowOf } from './histories.js';
import {
  ALL_KEYS,
  type LimiterContext,
  type LimiterState,
  type Line,
  type Scope,
  type Stage,
  type StoredRequest,
  scopeOf,
  type Usage,
  usageOf,
} from './state.js';

/** The number of requests that one command grants, or takes from a member that has left. */
export const STEP_REQUESTS = 1_000;

/** Stores a request, in any stage. */
export function addRequest(state: LimiterState, sequence: number, request: StoredRequest): void {
  const scope = scopeOf(request);
  const line = state.lines.get(scope) ?? addLine(state, scope);
  state.requests.set(sequence, request);
  state.bytes += bytesOfRequest(request);
  tally(state, request, 1);
  if (request.stage === 'waiting') append(line, state.requests, sequence);
}

/** Lets a request that is granted count for the rates from now on. */
export function startRequest(state: LimiterState, request: StoredRequest, context: LimiterContext): void {
  if (request.stage !== 'granted') return;
  recordStart(state, scopeOf(request), request.bounds, context);
  recordStart(state, ALL_KEYS, request.total, context);
  moveTo(state, request, 'started');
  state.members.get(request.member)?.granted.delete(request.ticket);
}

/** Ends a request, in any stage. */
export function removeRequest(state: LimiterState, sequence: number, context: LimiterContext): void {
  const request = existing(state.requests, sequence);
  const user = state.members.get(request.member);
  if (request.stage === 'waiting') unlink(existing(state.lines, scopeOf(request)), state.requests, sequence);
  tally(state, request, -1);
  state.requests.delete(sequence);
  state.bytes -= bytesOfRequest(request);
  user?.requests.delete(request.ticket);
  user?.granted.delete(request.ticket);
  serve(state, scopeOf(request), context);
}

/** Grants what a change in a scope has made possible, one request for each key in turn. */
export function serve(state: LimiterState, changed: Scope, context: LimiterContext): void {
  const { ready, lines, requests, members } = state;
  if (lines.has(changed)) review(state, changed, context);
  for (let steps = 0; ready.first !== null; steps++) {
    if (steps === STEP_REQUESTS) return planWake(state, ALL_KEYS, 0, context);
    const scope = ready.first;
    const line = existing(lines, scope);
    assert(line.first !== null, 'a key that is ready has a waiting request');
    const request = existing(requests, line.first);
    const user = members.get(request.member);
    if (user !== undefined) {
      const waitMs = waitOf(state, ALL_KEYS, request.total ?? UNBOUNDED, context);
      if (waitMs > 0) return planWake(state, ALL_KEYS, waitMs, context);
      unlink(line, requests, line.first);
      moveTo(state, request, 'granted');
      user.granted.add(request.ticket);
    }
    leaveReady(state, scope, line);
    review(state, scope, context);
  }
  planWake(state, ALL_KEYS, Infinity, context);
}

/** Returns the request that is next in a scope. */
export function firstRequest({ ready, lines, requests }: LimiterState, scope: Scope): StoredRequest | undefined {
  const key = scope === ALL_KEYS ? ready.first : scope;
  const sequence = key === null ? null : (lines.get(key)?.first ?? null);
  return sequence === null ? undefined : existing(requests, sequence);
}

/** Lets a key wait in `ready`, or for its timer. Drops its line if that has no request. */
function review(state: LimiterState, scope: Scope, context: LimiterContext): void {
  const line = existing(state.lines, scope);
  const request = firstRequest(state, scope);
  // The request of a member that has left is about to be cleared.
  const waitMs = request !== undefined && state.members.has(request.member) ? waitOf(state, scope, request.bounds, context) : Infinity;
  // A request without a total limit does not wait behind those that have one.
  const goesFirst = request?.total === undefined;
  planWake(state, scope, waitMs === 0 ? Infinity : waitMs, context);
  if (line.isReady && (waitMs > 0 || goesFirst)) leaveReady(state, scope, line);
  if (waitMs === 0 && !line.isReady) {
    (goesFirst ? prepend : append)(state.ready, state.lines, scope);
    line.isReady = true;
  }
  if (line.waiting + line.granted + line.started > 0) return;
  state.lines.delete(scope);
  state.bytes -= bytesOfLine(scope);
}

/** Returns the time until a limit has room; Infinity if only a command can make room. */
function waitOf(state: LimiterState, scope: Scope, bounds: Bounds, { now }: LimiterContext): number {
  const { granted, started } = usageOf(state, scope) as Usage;
  keepFor(state, scope, bounds);
  if (granted + started >= bounds.atOnce || granted >= bounds.count) return Infinity;
  return timeUntilRoom(windowOf(state, scope), bounds, advance(state.clock, now));
}

/** Sets the timer of a scope. Infinity cancels it. */
function planWake(state: LimiterState, scope: Scope, delayMs: number, { now, after, cancel }: LimiterContext): void {
  const usage = usageOf(state, scope) as Usage;
  const atMs = delayMs === Infinity ? null : now + delayMs;
  if (atMs === usage.wakeAtMs) return;
  usage.wakeAtMs = atMs;
  if (atMs === null) cancel(scope);
  else after(delayMs, 'wake', scope, { key: scope });
}

function addLine(state: LimiterState, scope: Scope): Line {
  const line = { waiting: 0, granted: 0, started: 0, wakeAtMs: null, first: null, last: null, isReady: false, previous: null, next: null };
  state.lines.set(scope, line);
  state.bytes += bytesOfLine(scope);
  return line;
}

function leaveReady({ ready, lines }: LimiterState, scope: Scope, line: Line): void {
  unlink(ready, lines, scope);
  line.isReady = false;
}

function moveTo(state: LimiterState, request: StoredRequest, stage: Stage): void {
  tally(state, request, -1);
  request.stage = stage;
  tally(state, request, 1);
}

function tally({ lines, total }: LimiterState, request: StoredRequest, sign: 1 | -1): void {
  existing(lines, scopeOf(request))[request.stage] += sign;
  total[request.stage] += sign;
}
