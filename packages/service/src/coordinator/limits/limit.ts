/** The limit of a limiter or a queue, as its user gives it and as its machine applies it. */
import { checkRequiredOptions, checkWhole } from '@quorate/protocol/internal';

/** The greatest `count`. The state has the time of each start that still counts. */
const COUNT_MAX = 1_000_000;

/** A limit among all instances. It needs at least one of its parts. */
export interface Limit {
  /** The number of tasks that may run at the same time. */
  readonly atOnce?: number | undefined;
  /**
   * The number of tasks that may start within any span of `perMs` milliseconds.
   *
   * They may all start at once. A start counts for `perMs` plus the duration of one write, so a
   * very short span allows fewer.
   */
  readonly rate?: { readonly count: number; readonly perMs: number } | undefined;
}

/**
 * The limit of a limiter for each key, and the one for all keys together.
 *
 * If releases have different limits, the tasks of all count. A call does not overtake one that
 * waits for the same key or for `total`. A longer `perMs` cannot count the starts that a shorter
 * one has forgotten.
 */
export interface LimiterOptions extends Limit {
  /**
   * A limit on the calls of all keys together. The keys take turns at it. A task starts when both
   * limits allow it. The `limit` of a queue has no such part.
   */
  readonly total?: Limit | undefined;
}

/** A limit without optional parts. Without a rate, `perMs` is 0. */
export interface Bounds {
  readonly atOnce: number;
  readonly count: number;
  readonly perMs: number;
}

export interface LimiterBounds {
  readonly bounds: Bounds;
  readonly total?: Bounds | undefined;
}

export const UNBOUNDED: Bounds = { atOnce: Infinity, count: Infinity, perMs: 0 };

/** @throws TypeError if the limit is invalid. */
export function boundsOf(call: string, limit: Limit): Bounds {
  checkRequiredOptions(call, limit, ['atOnce', 'rate']);
  const { atOnce, rate } = limit;
  if (atOnce === undefined && rate === undefined) throw new TypeError(`${call} needs atOnce, rate or both`);
  if (atOnce !== undefined) checkWhole('atOnce', atOnce, 1);
  if (rate === undefined) return { ...UNBOUNDED, atOnce: atOnce as number };
  checkRequiredOptions('rate', rate, ['count', 'perMs']);
  checkWhole('rate.count', rate.count, 1, COUNT_MAX);
  checkWhole('rate.perMs', rate.perMs, 1);
  return { atOnce: atOnce ?? Infinity, count: rate.count, perMs: rate.perMs };
}

/** @throws TypeError if a limit is invalid. */
export function limiterBoundsOf(options: LimiterOptions): LimiterBounds {
  checkRequiredOptions('limiter', options, ['atOnce', 'rate', 'total']);
  const { atOnce, rate, total } = options;
  if (total === undefined) return { bounds: boundsOf('limiter', { atOnce, rate }) };
  const limitsKeys = atOnce !== undefined || rate !== undefined;
  return { bounds: limitsKeys ? boundsOf('limiter', { atOnce, rate }) : UNBOUNDED, total: boundsOf('total', total) };
}

/** Returns the lower `atOnce` of two limits, with the slower rate. */
export function stricterOf(one: Bounds, other: Bounds): Bounds {
  const { count, perMs } = other.count / other.perMs < one.count / one.perMs ? other : one;
  return { atOnce: Math.min(one.atOnce, other.atOnce), count, perMs };
}
