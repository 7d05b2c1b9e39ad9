/**
 * Version 1 of a limiter's machine. It only replays stored logs before their conversion, so its
 * state and its commands must never change.
 */
import { type ActingContext, defineMachine } from '@quorate/machine';
import { assert } from '@quorate/protocol/internal';
import type { InstanceId } from '@quorate/recipes/internal';
import { append, type Chain, existing, type Link, unlink } from '../../members/chain.js';
import type { LeaveArguments, MemberTable } from '../../members/member-table.js';
import type { Bounds } from '../limit.js';

/** The time after which to ask again if only `atOnce` is in the way. Nobody knows the real one. */
const GUESS_MS = 100;

/** The number of requests that one command grants, or takes from a member that has left. */
const STEP_REQUESTS = 1_000;

export interface LimiterState extends MemberTable<LimiterUser> {
  readonly requests: Map<number, StoredRequest>;
  /** The keys that are in use. Null stands for the requests without one. */
  readonly buckets: Map<string | null, Bucket>;
  lastNumber: number;
}

interface LimiterUser extends InstanceId {
  /** The numbers of its requests, by the tickets under which it knows them. */
  readonly requests: Map<number, number>;
  /** The tickets that are granted, and whose start it has not reported. */
  readonly granted: Set<number>;
}

interface StoredRequest extends Link<number> {
  readonly member: string;
  readonly ticket: number;
  readonly key: string | null;
  readonly bounds: Bounds;
  stage: 'waiting' | 'granted' | 'started';
}

/** The use of one key, and the chain of its waiting requests. */
interface Bucket extends Chain<number> {
  waiting: number;
  running: number;
  /** The number of grants that count for the rate. */
  spent: number;
  /** The times at which those that have started stop counting, by the number of their request. */
  readonly refills: Map<number, number>;
}

interface AskArguments extends TicketArguments {
  readonly key: string | null;
  readonly bounds: Bounds;
  readonly ifAvailable: boolean;
}

interface TicketArguments {
  readonly member: string;
  readonly ticket: number;
}

type LimiterContext = ActingContext<{ refill: { key: string | null; number: number | null }; clear: number[] }>;

export const limiterMachine = defineMachine({
  name: 'limiter',
  initial: (): LimiterState => ({ members: new Map(), joins: 0, requests: new Map(), buckets: new Map(), lastNumber: 0 }),
  commands: {
    join(state, { member, host, pid }: InstanceId & { member: string }) {
      state.joins++;
      if (!state.members.has(member)) state.members.set(member, { host, pid, requests: new Map(), granted: new Set() });
    },

    /** Returns the time after which to ask again, if `ifAvailable` and the request has to wait. */
    ask(state, { member, ticket, key, bounds, ifAvailable }: AskArguments, context: LimiterContext): number | undefined {
      const user = state.members.get(member);
      if (user === undefined || user.requests.has(ticket)) return undefined;
      const bucket = state.buckets.get(key) ?? { first: null, last: null, waiting: 0, running: 0, spent: 0, refills: new Map() };
      if (ifAvailable && (bucket.waiting > 0 || !allows(bucket, bounds))) return retryAfterMs(bucket, bounds, context.now);
      const number = ++state.lastNumber;
      state.buckets.set(key, bucket);
      state.requests.set(number, { member, ticket, key, bounds, stage: 'waiting', previous: null, next: null });
      user.requests.set(ticket, number);
      append(bucket, state.requests, number);
      bucket.waiting++;
      grant(state, key, context);
      return undefined;
    },

    start(state, { member, ticket }: TicketArguments, context: LimiterContext) {
      const number = state.members.get(member)?.requests.get(ticket);
      if (number !== undefined) start(state, number, context);
    },

    /** Ends a request, whether it waits or runs. */
    release(state, { member, ticket }: TicketArguments, context: LimiterContext) {
      const number = state.members.get(member)?.requests.get(ticket);
      if (number !== undefined) release(state, number, context);
    },

    leave(state, { member }: LeaveArguments, context: LimiterContext) {
      const numbers = [...(state.members.get(member)?.requests.values() ?? [])];
      state.members.delete(member);
      clear(state, numbers.splice(0, STEP_REQUESTS), context);
      while (numbers.length > 0) context.after(0, 'clear', numbers.splice(-STEP_REQUESTS));
    },

    clear,

    /** Lets a grant stop counting, if a number is given, and grants what has become possible. */
    refill(state, { key, number }: { key: string | null; number: number | null }, context: LimiterContext) {
      const bucket = state.buckets.get(key);
      if (bucket === undefined) return;
      if (number !== null && bucket.refills.delete(number)) bucket.spent--;
      grant(state, key, context);
    },
  },
});

function allows({ running, spent }: Bucket, { atOnce, count }: Bounds): boolean {
  return running < atOnce && spent < count;
}

/** Grants the first requests of a key while their limits allow it. An unused key is dropped. */
function grant(state: LimiterState, key: string | null, { after }: LimiterContext): void {
  const bucket = existing(state.buckets, key);
  for (let granted = 0; bucket.first !== null; granted++) {
    const number = bucket.first;
    const request = existing(state.requests, number);
    const user = state.members.get(request.member);
    // The request of a member that has left is about to be cleared.
    if (user === undefined || !allows(bucket, request.bounds)) return;
    if (granted === STEP_REQUESTS) return after(0, 'refill', { key, number: null });
    unlink(bucket, state.requests, number);
    bucket.waiting--;
    bucket.running++;
    if (request.bounds.perMs > 0) bucket.spent++;
    request.stage = 'granted';
    user.granted.add(request.ticket);
  }
  assert(bucket.waiting === 0, 'the chain of a key has all its waiting requests');
  if (bucket.running + bucket.spent === 0) state.buckets.delete(key);
}

function start(state: LimiterState, number: number, { now, after }: LimiterContext): void {
  const request = existing(state.requests, number);
  const { member, ticket, key, bounds } = request;
  if (request.stage !== 'granted') return;
  request.stage = 'started';
  state.members.get(member)?.granted.delete(ticket);
  if (bounds.perMs === 0) return;
  existing(state.buckets, key).refills.set(number, now + bounds.perMs);
  after(bounds.perMs, 'refill', { key, number });
}

function release(state: LimiterState, number: number, context: LimiterContext): void {
  // A member that has died may have started without a word.
  start(state, number, context);
  const { member, ticket, key, stage } = existing(state.requests, number);
  const bucket = existing(state.buckets, key);
  if (stage === 'waiting') {
    unlink(bucket, state.requests, number);
    bucket.waiting--;
  } else bucket.running--;
  state.requests.delete(number);
  state.members.get(member)?.requests.delete(ticket);
  grant(state, key, context);
}

/** Ends requests of a member that has left. */
function clear(state: LimiterState, numbers: number[], context: LimiterContext): void {
  for (const number of numbers) if (state.requests.has(number)) release(state, number, context);
}

/** Returns the earliest time at which the rate has room behind those that wait. */
function retryAfterMs({ waiting, spent, refills }: Bucket, { count, perMs }: Bounds, now: number): number {
  const ahead = spent + waiting - count;
  if (ahead < 0) return GUESS_MS;
  const laterMs = Math.floor(ahead / count) * perMs;
  let skipped = ahead % count;
  for (const atMs of refills.values()) if (skipped-- === 0) return laterMs + Math.max(1, Math.min(perMs, atMs - now));
  return laterMs + perMs;
}
