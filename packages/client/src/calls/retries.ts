/**
 * Decides which failed calls are retried, and when.
 *
 * - After CONNECTION_LOSS the outcome is unknown. So only three kinds of calls are retried: reads,
 *   `sync`, and writes that the caller allows to be done twice.
 * - After THROTTLED_OP from a server, every call is retried, because nothing was done.
 *
 * A call is retried a limited number of times, within a limited time, after pauses that grow and
 * are partly random.
 *
 * A version does not make a write safe to retry: the caller would mistake its own success for a
 * conflict. The attempts are limited, because a request may itself be what closes the connection.
 */
import { type Clock, type Random, randomBelow } from '@quorate/ports';
import { checkNames, checkWhole, OpCode, type Request, unreachable } from '@quorate/protocol/internal';

/** The limits and the pauses by which a call is retried. */
export interface RetryPolicy {
  /** The number of attempts, the first one included; 5 when absent. */
  readonly attemptsMax?: number | undefined;
  /**
   * How long after its first failure a call may still be repeated, in milliseconds; 60,000 when
   * absent.
   */
  readonly totalMs?: number | undefined;
  /**
   * The first pause, in milliseconds; 20 when absent. It doubles with each attempt. Each pause is
   * shortened at random by up to a half.
   */
  readonly pauseMinMs?: number | undefined;
  /** The longest pause, in milliseconds; 1,000 when absent. */
  readonly pauseMaxMs?: number | undefined;
}

/** A policy in which no number is absent. */
export type RetryRule = { readonly [Name in keyof RetryPolicy]-?: number };

/**
 * The number of calls of a client that may wait for their next attempt. One more is not retried,
 * and fails.
 */
export const REPEATS_WAITING_MAX = 10_000;

export const DEFAULT_RULE: RetryRule = { attemptsMax: 5, totalMs: 60_000, pauseMinMs: 20, pauseMaxMs: 1000 };

/**
 * The rule that repeats a read for as long as the session lives.
 *
 * It is for loops and caches, which end only with the session. The client refuses none of their
 * reads, however many other calls are waiting. Each loop or cache makes only a few reads at a time.
 */
export const WHILE_IT_LIVES: RetryRule = { ...DEFAULT_RULE, attemptsMax: Number.MAX_SAFE_INTEGER, totalMs: Number.MAX_SAFE_INTEGER };

const RULE_NAMES = Object.keys(DEFAULT_RULE);

/**
 * Returns the rule of a policy, or undefined if calls are not retried.
 *
 * @throws TypeError if a part of the policy is wrong.
 */
export function retryRule(policy: RetryPolicy | false | undefined): RetryRule | undefined {
  if (policy === undefined) return DEFAULT_RULE;
  if (policy === false) return undefined;
  if (policy === WHILE_IT_LIVES) return WHILE_IT_LIVES;
  if (typeof policy !== 'object' || policy === null) throw new TypeError(`retry must be a RetryPolicy or false, not ${String(policy)}`);
  checkNames('retry', policy, RULE_NAMES);
  const { attemptsMax = 5, totalMs = 60_000, pauseMinMs = 20, pauseMaxMs = Math.max(1000, pauseMinMs) } = policy;
  checkWhole('retry.attemptsMax', attemptsMax, 1, Number.MAX_SAFE_INTEGER);
  checkWhole('retry.totalMs', totalMs, 0, Number.MAX_SAFE_INTEGER);
  checkWhole('retry.pauseMinMs', pauseMinMs, 1, 0x7fff_ffff);
  checkWhole('retry.pauseMaxMs', pauseMaxMs, pauseMinMs, 0x7fff_ffff);
  return { attemptsMax, totalMs, pauseMinMs, pauseMaxMs };
}

/** Returns true if a request changes nothing, so that it may be repeated any number of times. */
export function changesNothing({ type }: Request): boolean {
  switch (type) {
    case OpCode.exists:
    case OpCode.getData:
    case OpCode.getChildren:
    case OpCode.getChildren2:
    case OpCode.getACL:
    case OpCode.sync:
    case OpCode.multiRead:
    case OpCode.getEphemerals:
    case OpCode.getAllChildrenNumber:
    case OpCode.getChildrenPage:
    case OpCode.whoAmI:
    case OpCode.checkWatches:
    // Setting a watch twice leaves one watch on a connection, and a lost connection has no watches
    // any more.
    case OpCode.addWatch:
      return true;
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTTL:
    case OpCode.delete:
    case OpCode.setData:
    case OpCode.setACL:
    case OpCode.check:
    case OpCode.multi:
    case OpCode.reconfig:
    case OpCode.ping:
    case OpCode.auth:
    case OpCode.sasl:
    case OpCode.setWatches:
    case OpCode.setWatches2:
    case OpCode.removeWatches:
    case OpCode.closeSession:
      return false;
    default:
      return unreachable(type);
  }
}

/** The failed attempts of a call. */
export interface Failures {
  count: number;
  /** The time of the first failure. */
  firstAt: number;
  /** True if the outcome of an attempt is unknown, because its connection was lost. */
  lost: boolean;
}

export class Retries<C> {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #submit: (call: C) => void;
  /** The number of calls that wait for their next attempt. */
  #waiting = 0;

  constructor(clock: Clock, random: Random, submit: (call: C) => void) {
    this.#clock = clock;
    this.#random = random;
    this.#submit = submit;
  }

  /** Plans the next attempt of a failed call. Returns false if the call is not retried. */
  repeatLater(call: C, rule: RetryRule, failures: Failures): boolean {
    if (this.#waiting >= REPEATS_WAITING_MAX && rule !== WHILE_IT_LIVES) return false;
    const now = this.#clock.now();
    if (failures.count++ === 0) failures.firstAt = now;
    const longest = Math.min(rule.pauseMaxMs, rule.pauseMinMs * 2 ** Math.min(failures.count - 1, 31));
    const pauseMs = longest / 2 + (longest / 2) * (randomBelow(this.#random, 1024) / 1024);
    if (failures.count >= rule.attemptsMax || now + pauseMs - failures.firstAt > rule.totalMs) return false;
    this.#waiting++;
    this.#clock.setTimer(pauseMs, () => {
      this.#waiting--;
      this.#submit(call);
    });
    return true;
  }
}
