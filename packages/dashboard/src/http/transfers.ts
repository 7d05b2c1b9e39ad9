/**
 * Lets exports, imports and other large changes take turns. Each is held in memory until its
 * caller has taken the answer.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { onAbort } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { ApiError } from '../api-error.js';

/** The number of transfers that run at a time, and of those that may wait. */
export const TRANSFERS_MAX = 2;
export const WAITERS_MAX = 32;

/** The longest wait for a turn. It ends before a proxy or the admin port gives up. */
export const WAIT_MS_MAX = 25_000;

/** The longest turn, so that a caller who has stopped reading or sending does not keep it. */
export const TURN_MS_MAX = 600_000;

/** The response to a transfer. */
export interface Transfer {
  /** A signal that aborts once the answer is sent, or the caller has gone. */
  readonly ended: AbortSignal;
  /** Drops the caller, and so ends the transfer. */
  destroy(): void;
  /** Returns the handler's promise. The slot is held until it settles, even if the caller left. */
  work?(): Promise<unknown>;
}

export class Transfers {
  readonly #clock: Clock;
  readonly #running = new Set<Transfer>();
  /** The functions that begin the waiting transfers, the oldest first. */
  readonly #waiting = new Set<() => void>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Resolves when the transfer may begin. Its turn lasts until it ends.
   *
   * @throws ApiError UNAVAILABLE if too many wait, or no turn comes in time.
   */
  turn(transfer: Transfer): Promise<void> {
    return new Promise((resolve, reject) => {
      transfer.ended.throwIfAborted();
      const giveUp = (): void => {
        this.#waiting.delete(begin);
        reject(
          new ApiError('UNAVAILABLE', `${TRANSFERS_MAX} other exports, imports or large changes are running: try again`, {
            'retry-after': '5',
          }),
        );
      };
      const begin = (): void => {
        this.#waiting.delete(begin);
        this.#running.add(transfer);
        timer.cancel();
        timer = this.#clock.setTimer(TURN_MS_MAX, () => transfer.destroy());
        resolve();
      };
      let timer = this.#clock.setTimer(WAIT_MS_MAX, giveUp);
      onAbort(transfer.ended, () => {
        timer.cancel();
        if (this.#running.has(transfer)) void Promise.allSettled([transfer.work?.()]).then(() => this.#end(transfer));
        else giveUp();
      });
      if (this.#running.size < TRANSFERS_MAX) begin();
      else if (this.#waiting.size < WAITERS_MAX) this.#waiting.add(begin);
      else giveUp();
    });
  }

  #end(transfer: Transfer): void {
    this.#running.delete(transfer);
    this.#waiting.values().next().value?.();
  }
}

export function transferOf({ socket }: IncomingMessage, response: ServerResponse): Transfer {
  const ending = new AbortController();
  const end = (): void => {
    socket.off('close', end);
    ending.abort(new ApiError('UNAVAILABLE', 'the caller has gone'));
  };
  response.once('close', end);
  // A response that waits behind another on its connection does not hear when that closes.
  socket.once('close', end);
  if (socket.destroyed) end();
  return { ended: ending.signal, destroy: () => socket.destroy() };
}
