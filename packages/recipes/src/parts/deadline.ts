/** Limits for calls that wait: the signal of the caller, and a time. */

import { type CallOptions, type Client, throwIfAborted } from '@quorate/client/internal';
import { checkMs, checkOptionsObject, checkSignal, type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import { asCaller } from './admission.js';
import { type FindHolders, inquiryOf, withInquiry } from './timeout-inquiry.js';

/** Options of a call that waits. */
export interface WaitOptions extends CallOptions {
  /**
   * The longest wait, in milliseconds; no limit if absent. When it has passed, the call rejects
   * with RecipeError TIMEOUT and undoes what it has begun.
   */
  readonly timeoutMs?: number | undefined;
}

/** The heap of a deadline, with its timer and its signal. */
const DEADLINE_BYTES = 3_000;
/** The heap of a place in a line, which a caller has who waits behind holders. */
const PLACE_BYTES = 4_000;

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
  const bytes = findHolders === undefined ? 0 : PLACE_BYTES;
  if (timeoutMs === undefined) return asCaller(client, () => task({ signal }), bytes);
  const wait = { what, clock: client.clock, timeoutMs, signal };
  return asCaller(
    client,
    () => withInquiry(wait, inquiryOf(client, findHolders), (limited) => task({ signal: limited })),
    bytes + DEADLINE_BYTES,
  );
}
