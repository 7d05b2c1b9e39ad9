/** Calls a user's handler of effects for the core, which knows neither promises nor signals. */

import { bindContext } from '@quorate/ports/internal';
import { callbackArgument } from '@quorate/protocol/internal';
import type { Handler } from './core/replica/dispatcher.js';

/** The second argument of the handler of an effect. */
export interface EffectContext {
  /** The name of this effect among all. It is the same in every attempt, at every replica. */
  readonly id: string;
  /**
   * Aborts if another replica may take over, or this one stops. The effect is then repeated, even
   * if the handler returns. A replica that is cut off aborts it before anybody takes over, but a
   * frozen process only when it runs again.
   */
  readonly signal: AbortSignal;
  /** The number of this attempt at this replica, from 1. */
  readonly attempt: number;
}

/**
 * Returns a handler for the core. The user's runs in the async context of this call.
 *
 * @param untilTurn resolves when an attempt may begin.
 */
export function attemptsOf(handler: (args: never, context: EffectContext) => unknown, untilTurn: () => Promise<void>): Handler {
  const run = bindContext(handler);
  return ({ args, id, attempt, onEnd }) => {
    const abort = new AbortController();
    const context = callbackArgument({
      id,
      attempt,
      // To make a signal costs more than the rest of an effect.
      get signal() {
        return abort.signal;
      },
    });
    // The handler may call its replica, which is in the middle of a turn.
    const handled = untilTurn().then(() => run(args as never, context));
    handled.then(
      () => onEnd(undefined),
      (error: unknown) => onEnd({ error }),
    );
    return (reason) => abort.abort(reason);
  };
}
