/** The options and the errors that decide whether, and when, a task that has thrown runs again. */
import { warnOfUnknown } from '@quorate/client/internal';
import type { Random } from '@quorate/ports/internal';
import { checkBoolean, checkMs, checkOption, checkOptions, checkWhole } from '@quorate/protocol/internal';
import { fieldOf } from './failure.js';

/** `instanceof` fails between two copies of a package, and a registered symbol does not. */
const PAUSE = Symbol.for('quorate.retryPauseMs');
const POSTPONES = Symbol.for('quorate.postpones');

/** The shortest pause after a `PostponeError`, which a task may throw without end. */
const POSTPONE_MS_MIN = 100;

const FIRST_MS = 1_000;
const MAX_MS = 3_600_000;

/** The share by which a pause may be longer, so that tasks that fail together spread out. */
const JITTER = 0.25;

/** The longest `timeoutMs`, which is the longest delay of a timer. */
const TIMEOUT_MS_MAX = 2 ** 31 - 1;

export interface RetryOptions {
  /** The number of runs that a task gets if it throws, the first included. */
  readonly attempts?: number | undefined;
  /** The pause after the first attempt, and the one at which it stops doubling: 1 s and 1 h. */
  readonly backoff?: { readonly firstMs?: number | undefined; readonly maxMs?: number | undefined } | undefined;
  /** The time after which a run is aborted, and counts as failed. By default there is none. */
  readonly timeoutMs?: number | undefined;
}

export const RETRY_OPTIONS: readonly (keyof RetryOptions)[] = ['attempts', 'backoff', 'timeoutMs'];

export interface Backoff {
  readonly firstMs: number;
  readonly maxMs: number;
}

export interface RetryRules extends Backoff {
  readonly attempts: number;
  readonly timeoutMs: number | undefined;
}

/** The error of a task that is not to run again, although it has attempts left. */
export class NonRetriableError extends Error {
  override readonly name = 'NonRetriableError';

  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    Object.defineProperty(this, PAUSE, { value: Infinity });
    warnOfUnknown('NonRetriableError', options, ['cause']);
  }
}

/**
 * The error of a task that chooses the pause before its next attempt. As with any retry of a job,
 * that attempt may begin long after it was due. It is dropped if the job's next time comes first,
 * except with `catchUp: 'all'`.
 */
export class RetryAfterError extends Error {
  override readonly name = 'RetryAfterError';
  readonly delayMs: number;

  constructor(message: string, delayMs: number, options?: ErrorOptions) {
    super(message, options);
    checkMs('the delay of a RetryAfterError', delayMs);
    warnOfUnknown('RetryAfterError', options, ['cause']);
    this.delayMs = delayMs;
    Object.defineProperty(this, PAUSE, { value: delayMs });
  }
}

/**
 * The error of a task that is to run again later, and uses up no attempt. A task may throw it
 * without a limit.
 */
export class PostponeError extends Error {
  override readonly name = 'PostponeError';
  readonly delayMs: number;
  /**
   * True if no other task of the queue starts during the delay either.
   *
   * `resume` ends that pause.
   */
  readonly wholeQueue: boolean;

  constructor(message: string, delayMs: number, options: ErrorOptions & { readonly wholeQueue?: boolean | undefined } = {}) {
    super(message, options);
    checkMs('the delay of a PostponeError', delayMs);
    warnOfUnknown('PostponeError', options, ['wholeQueue', 'cause']);
    const { wholeQueue = false } = options;
    checkBoolean('wholeQueue', wholeQueue);
    this.delayMs = delayMs;
    this.wholeQueue = wholeQueue;
    Object.defineProperty(this, PAUSE, { value: Math.max(delayMs, POSTPONE_MS_MIN) });
    Object.defineProperty(this, POSTPONES, { value: wholeQueue ? 'queue' : 'task' });
  }
}

/** Returns what an error postpones, if it is a `PostponeError`. */
export function postponedBy(err: unknown): 'task' | 'queue' | undefined {
  const postpones = fieldOf(err, POSTPONES);
  return postpones === 'task' || postpones === 'queue' ? postpones : undefined;
}

/** Returns true for the errors by which a task chooses when it runs again. */
export function choosesPause(err: unknown): boolean {
  return typeof fieldOf(err, PAUSE) === 'number';
}

/** @throws TypeError if an option is invalid. */
export function retryRulesOf(options: RetryOptions, defaults: Pick<RetryRules, 'attempts'>): RetryRules {
  const { attempts = defaults.attempts, backoff = {}, timeoutMs } = options;
  checkWhole('attempts', attempts, 1);
  if (timeoutMs !== undefined) checkWhole('timeoutMs', timeoutMs, 1, TIMEOUT_MS_MAX);
  checkOptions('backoff', backoff, ['firstMs', 'maxMs']);
  if (backoff.maxMs !== undefined) checkMs('backoff.maxMs', backoff.maxMs);
  const { firstMs = Math.min(FIRST_MS, backoff.maxMs ?? Infinity) } = backoff;
  checkMs('backoff.firstMs', firstMs);
  const { maxMs = Math.max(MAX_MS, firstMs) } = backoff;
  checkOption(maxMs >= firstMs, 'backoff.maxMs', `at least backoff.firstMs, which is ${firstMs}`, maxMs);
  return { attempts, firstMs, maxMs, timeoutMs };
}

/** Returns the pause after an attempt that has thrown; undefined if there is no further attempt. */
export function pauseAfter(rules: RetryRules, { attempt, err }: { attempt: number; err: unknown }, random: Random): number | undefined {
  const chosenMs = fieldOf(err, PAUSE);
  if ((attempt >= rules.attempts && postponedBy(err) === undefined) || chosenMs === Infinity) return undefined;
  if (typeof chosenMs === 'number') return Math.ceil(chosenMs);
  const grownMs = rules.firstMs * 2 ** Math.min(attempt - 1, 64);
  return Math.ceil(Math.min(rules.maxMs, grownMs) * (1 + (JITTER * random.uint32()) / 2 ** 32));
}
