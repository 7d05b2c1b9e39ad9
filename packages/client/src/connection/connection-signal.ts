/**
 * The current connection of a client as an AbortSignal.
 *
 * Between two connections, the servers may have been put back to an earlier copy of their data.
 * Versions, sequential names and even zxids are then used again for other data, and no one-shot
 * watch fires for a change that was undone. During one connection that cannot happen. So a write
 * that relies on a read is sent on the connection of that read, and a wait reads again on the next.
 */
import { ZooKeeperError } from '@quorate/protocol';
import { onAbort } from '../waiting/aborts.js';

export class ConnectionSignal {
  /** Undefined until somebody asks for the signal in the current state of the client. */
  #controller: AbortController | undefined;

  /** Returns the signal of the current connection. It has aborted if there is none. */
  current(isConnected: boolean, disconnectReason: Error | undefined): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      // Without a lasting listener, each call would add one to the platform's signal and remove it.
      onAbort(this.#controller.signal, () => {});
      if (!isConnected) this.#controller.abort(lossError(disconnectReason));
    }
    return this.#controller.signal;
  }

  /** Notes a change of the client's state, each of which begins or ends a connection. */
  onState(disconnectReason: Error | undefined): void {
    const controller = this.#controller;
    this.#controller = undefined;
    controller?.abort(lossError(disconnectReason));
  }
}

function lossError(cause: Error | undefined): ZooKeeperError {
  return new ZooKeeperError('CONNECTION_LOSS', 'the connection to the server has ended', { cause });
}
