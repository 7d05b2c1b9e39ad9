/** Checks of the arguments that only a coordinator takes. Each throws a TypeError. */

import { warnOfUnknown } from '@quorate/client/internal';
import type { WarningLogger } from '@quorate/ports/internal';
import { checkMs, checkOption, checkOptions, checkOptionsObject, checkString } from '@quorate/protocol/internal';
import { KEY_LENGTH_MAX } from '@quorate/recipes/internal';

/** The options of a call that only takes a signal. */
export interface AbortOptions {
  /** A signal that ends the wait. The call then rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Returns the signal of a call that has no other option. */
export function signalOf(call: string, options: AbortOptions = {}): AbortSignal | undefined {
  checkOptions(call, options, ['signal']);
  return options.signal;
}

export function checkName(what: string, name: unknown): void {
  checkString(`the name of ${what}`, name);
}

/** Returns the `timeoutMs` of a call that closes. It goes on in spite of other options. */
export function timeoutOf(call: string, options: { readonly timeoutMs?: number | undefined }, logger: WarningLogger): number | undefined {
  checkOptionsObject(call, options, ['timeoutMs']);
  warnOfUnknown(call, options, ['timeoutMs'], logger);
  if (options.timeoutMs !== undefined) checkMs('timeoutMs', options.timeoutMs);
  return options.timeoutMs;
}

export function checkOptionalKey(name: string, key: unknown): void {
  if (key === undefined) return;
  checkString(name, key);
  const { length } = key as string;
  checkOption(length <= KEY_LENGTH_MAX, `the length of ${name}`, `at most ${KEY_LENGTH_MAX}`, length);
}
