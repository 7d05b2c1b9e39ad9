/** Limits for calls that wait: the signal of the caller, and a time. */

import { type CallOptions, type Client, throwIfAborted } from '@quorate/client/internal';
import { checkMs, checkOptionsObject, checkSignal, type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import { type FindHolders, inquiryOf, withInquiry } from './timeout-inquiry.js';

/** Options of a call that waits. */
export interface WaitOptions extends CallOptions {
  /**
   * The longest wait, in milliseconds; no limit if absent. When it has passed, the call rejects
   * with RecipeError TIMEOUT and undoes what it has begun.
   */
  readonly timeoutMs?: number | undefined;
}

export const WAIT_OPTION_NAMES: OptionNames<WaitOptions> = { signal: true, timeoutMs: true, retry: true, idempotent: true };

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
  if (options !== undefined) checkOptionsObject('a call that waits', options, Object.keys(WAIT_OPTION_NAMES));
  refuseUnknown('a call that waits', options, WAIT_OPTION_NAMES);
  const { signal, timeoutMs } = options ?? {};
  checkSignal(signal);
  if (timeoutMs !== undefined) checkMs('timeoutMs', timeoutMs);
  throwIfAborted(signal);
  if (timeoutMs === undefined) return task({ signal });
  const wait = { what, clock: client.clock, timeoutMs, signal };
  return withInquiry(wait, inquiryOf(client, findHolders), (limited) => task({ signal: limited }));
}
