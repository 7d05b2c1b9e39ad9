/** Limits for calls that wait: the signal of the caller, and a time. */

import { CALL_OPTION_NAMES, type CallOptions, type Client, throwIfAborted } from '@quorate/client/internal';
import { type OptionNames, warnOfUnknown } from '@quorate/ports/internal';
import { checkMs, checkOptions } from '@quorate/protocol/internal';
import { type FindHolders, inquiryOf, withInquiry } from './timeout-inquiry.js';

/** Options of a call that waits. */
export interface WaitOptions extends CallOptions {
  /**
   * The longest wait, in milliseconds; no limit if absent. When it has passed, the call rejects
   * with RecipeError TIMEOUT and undoes what it has begun.
   */
  readonly timeoutMs?: number | undefined;
}

export const WAIT_OPTION_NAMES: OptionNames<WaitOptions> = { timeoutMs: true, ...CALL_OPTION_NAMES };

/** The options that are not refused. Only a lock takes `within`, and the other calls warn of it. */
const WAIT_OPTIONS: readonly string[] = ['signal', 'timeoutMs', 'within', 'retry', 'idempotent'];

/**
 * Runs a task with a signal that aborts when the caller's signal does, or when the time has passed.
 *
 * @param what the beginning of the message of TIMEOUT, such as "waiting for the lock /a".
 * @param findHolders finds the holders that TIMEOUT names.
 */
export async function beforeDeadline<T>(
  client: Client,
  what: string,
  options: WaitOptions | undefined,
  task: (options: CallOptions) => Promise<T>,
  findHolders?: FindHolders,
): Promise<T> {
  checkOptions('a call that waits', options, WAIT_OPTIONS);
  warnOfUnknown('a call that waits', options, WAIT_OPTION_NAMES, client.logger);
  const { signal, timeoutMs } = options ?? {};
  if (timeoutMs !== undefined) checkMs('timeoutMs', timeoutMs);
  throwIfAborted(signal);
  if (timeoutMs === undefined) return task({ signal });
  const wait = { what, clock: client.clock, timeoutMs, signal };
  return withInquiry(wait, inquiryOf(client, findHolders), (limited) => task({ signal: limited }));
}
