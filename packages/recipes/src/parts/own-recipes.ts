/** The parts for a user's own recipes. They check options, which our recipes have done earlier. */

import { CALL_OPTION_NAMES, type CallOptions, type Client, pause as pauseUnchecked } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { persevere as persevereUnchecked } from './persevere.js';

/**
 * Resolves after a time, by the given clock.
 *
 * @throws the signal's reason.
 */
export function pause(clock: Clock, ms: number, options?: Pick<CallOptions, 'signal'>): Promise<void> {
  refuseUnknown('pause', options, CALL_OPTION_NAMES);
  return pauseUnchecked(clock, ms, options);
}

/**
 * Repeats a call for as long as the connection is lost or the server is too busy. The call must be
 * a read, or a write that may be performed twice.
 *
 * The pauses between the attempts grow, and they are random, so that a thousand clients do not come
 * back at the same time.
 *
 * @throws any other error of the call. This is SESSION_EXPIRED or AUTH_FAILED if the client has
 * ended meanwhile.
 * @throws the signal's reason.
 */
export function persevere<T>(client: Client, call: () => Promise<T>, options?: CallOptions): Promise<T> {
  refuseUnknown('persevere', options, CALL_OPTION_NAMES);
  return persevereUnchecked(client, call, options);
}
