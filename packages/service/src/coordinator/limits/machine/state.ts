/** The state of a limiter. It stores no limit: each request brings its own. */
import type { ActingContext } from '@quorate/machine';
import type { InstanceId } from '@quorate/recipes/internal';
import type { Chain, Link } from '../../members/chain.js';
import type { MemberTable } from '../../members/member-table.js';
import type { RoomState } from '../../memory/room.js';
import type { LimiterBounds } from '../limit.js';
import { newSteadyClock, type SteadyClock } from '../rate-window.js';

export const NO_KEY = 0;
export const ALL_KEYS = 1;

/** The calls that one limit counts: those of a key, those without a key, or all. */
export type Scope = string | typeof NO_KEY | typeof ALL_KEYS;

export interface LimiterState extends MemberTable<LimiterUser>, RoomState {
  /** The requests that wait or run, by their sequence numbers. */
  readonly requests: Map<number, StoredRequest>;
  lastSequence: number;
  /** The keys that have requests. */
  readonly lines: Map<Scope, Line>;
  /** The keys whose first request waits only for the total limit. They take turns. */
  readonly ready: Chain<Scope>;
  readonly total: Usage;
  /** The starts that may still count for a rate. */
  readonly histories: Map<Scope, History>;
  readonly clock: SteadyClock;
  /** The steady time for which the timer `forget` is set; null if there is no history. */
  forgetAtMs: number | null;
  /** The memory of the requests, the lines and the histories. */
  bytes: number;
}

export interface LimiterUser extends InstanceId {
  /** The sequence numbers of its requests, by the tickets under which it knows them. */
  readonly requests: Map<number, number>;
  /** The tickets that are granted, and whose start it has not reported. */
  readonly granted: Set<number>;
}

/** The limits by which a call is judged. */
export interface Demand extends LimiterBounds {
  readonly key: string | null;
}

export interface Ticket {
  readonly member: string;
  readonly ticket: number;
}

export interface StoredRequest extends Ticket, Demand, Link<number> {
  stage: Stage;
}

export type Stage = 'waiting' | 'granted' | 'started';

/** The number of a scope's requests in each stage. */
export interface Usage extends Record<Stage, number> {
  /** The machine's time for which the scope's timer `wake` is set; null if it has none. */
  wakeAtMs: number | null;
}

/** The use of one key, with the chain of its waiting requests, and its place in `ready`. */
export interface Line extends Usage, Chain<number>, Link<Scope> {
  isReady: boolean;
}

/** The starts of a scope, with the greatest `count` and `perMs` that have asked for them. */
export interface History {
  /** Their steady times. Most keys have one start, and an array would double their memory. */
  startsMs: number | number[];
  count: number;
  perMs: number;
}

/** The key of a timer `wake` is its scope. This is the key of the timer `forget`. */
export const FORGET_TIMER = 2;

export type LimiterContext = Pick<ActingContext<{ wake: Scope; forget: undefined; clear: number[] }>, 'now' | 'after' | 'cancel'>;

export function initialState(): LimiterState {
  return {
    members: new Map(),
    joins: 0,
    room: null,
    requests: new Map(),
    lastSequence: 0,
    lines: new Map(),
    ready: { first: null, last: null },
    total: { waiting: 0, granted: 0, started: 0, wakeAtMs: null },
    histories: new Map(),
    clock: newSteadyClock(),
    forgetAtMs: null,
    bytes: 0,
  };
}

export function scopeOf({ key }: Pick<Demand, 'key'>): Scope {
  return key ?? NO_KEY;
}

export function usageOf({ lines, total }: LimiterState, scope: Scope): Usage | undefined {
  return scope === ALL_KEYS ? total : lines.get(scope);
}
