/** Applies the options of a call, for a replica or a caller. */
import { onAbort } from '@quorate/client/internal';
import { checkNames, type OptionNames } from '@quorate/protocol/internal';
import { abortError, badCall, messageOf } from './core/machine-error.js';
import type { PendingCall } from './core/replica/call.js';
import { failCall } from './core/replica/outbox.js';
import type { SubmitOptions, WaitOptions } from './replica-options.js';

export const NO_OPTIONS = {};
export const WAIT_OPTION_NAMES: OptionNames<WaitOptions> = { signal: true, timeoutMs: true };
export const SUBMIT_OPTIONS: readonly (keyof SubmitOptions)[] = ['id', 'shrinks', 'signal', 'timeoutMs'];

/** Refuses an unknown option as BAD_CALL. A misspelt `id` would let a retry be applied twice. */
export function checkOptionNames(call: string, options: object, names: readonly string[]): void {
  try {
    if (options !== NO_OPTIONS && typeof options === 'object' && options !== null) checkNames(call, options, names);
  } catch (error) {
    throw badCall(messageOf(error));
  }
}

/** @throws MachineError if an option is invalid, or the signal has aborted. */
export function timeoutOf(options: WaitOptions, defaultMs: number): number {
  if (typeof options !== 'object' || options === null) throw badCall('the options must be an object, as in { id }');
  const { signal, timeoutMs = defaultMs } = options;
  if (typeof timeoutMs !== 'number' || !(timeoutMs > 0)) throw badCall('timeoutMs must be a number above 0');
  if (signal !== undefined && typeof signal?.addEventListener !== 'function') throw badCall('signal must be an AbortSignal');
  if (signal?.aborted === true) throw abortError(signal.reason);
  return timeoutMs;
}

/** Returns a call that the signal cancels. */
export function abortable<Kind extends PendingCall>(plain: Kind, signal: AbortSignal | undefined): Kind {
  if (signal === undefined) return plain;
  let ignoreSignal = (): void => {};
  const ending =
    <Value>(settle: (value: Value) => void) =>
    (value: Value): void => {
      ignoreSignal();
      settle(value);
    };
  const call: Kind = { ...plain, resolve: ending(plain.resolve), reject: ending(plain.reject) };
  ignoreSignal = onAbort(signal, (reason) => failCall(call, abortError(reason)));
  return call;
}
