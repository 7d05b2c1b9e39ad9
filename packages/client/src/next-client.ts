/** Going from one session to the next: noticing the end of a client, and getting another. */
import type { Clock } from '@quorate/ports';
import { isZooKeeperError } from '@quorate/protocol';
import type { Client } from './client.js';
import { isFinal } from './connection/client-state.js';
import { isCurableLogin } from './connection/failure-reasons.js';
import { type Abortable, onAbort } from './waiting/aborts.js';
import { pause, withDeadline } from './waiting/timers.js';

/** The pause after a failed login, which has cost a session and perhaps a request to a KDC. */
const LOGIN_PAUSE_MS = 3_000;

/**
 * Calls `listener` when the client ends, or at once if it has. Returns the function that removes
 * the listener.
 */
export function onEnd(client: Client, listener: () => void): () => void {
  if (!isFinal(client.state)) return client.onState((state) => isFinal(state) && listener());
  listener();
  return () => {};
}

interface NextClientOptions extends Abortable {
  readonly clock: Clock;
  /** The pause between two attempts. */
  readonly pauseMs: number;
  /** Is told of each attempt that has failed, and is repeated. */
  readonly onUnreachable?: ((error: unknown) => void) | undefined;
}

/**
 * Asks for a client until there is one. The servers may still be away after the outage in which the
 * last session has expired.
 *
 * @param connect is called again if it rejects with CONNECTION_LOSS or for want of a valid ticket
 * or key, and if it returns undefined.
 * @throws any other error of `connect`, or the signal's reason.
 */
export async function nextClient(connect: () => Promise<Client | undefined>, options: NextClientOptions): Promise<Client> {
  for (;;) {
    let { pauseMs } = options;
    try {
      const client = await connect();
      if (client !== undefined) return client;
    } catch (error) {
      if (isCurableLogin(error)) pauseMs = LOGIN_PAUSE_MS;
      else if (!isZooKeeperError(error, 'CONNECTION_LOSS')) throw error;
      options.onUnreachable?.(error);
    }
    await pause(options.clock, pauseMs, options);
  }
}

/** Waits for a client. If the signal aborts first, the client is closed when it comes. */
export function clientUnlessAborted(connecting: Promise<Client>, signal: AbortSignal | undefined): Promise<Client> {
  return new Promise((resolve, reject) => {
    const stop = onAbort(signal, (reason) => {
      reject(reason);
      connecting.then((client) => client.close()).catch(() => {});
    });
    connecting.finally(stop).then(resolve, reject);
  });
}

/** Closes a client, and waits only for a time until a server confirms it. Never rejects. */
export function closeWithin(client: Client, ms: number): Promise<void> {
  return withDeadline({ clock: client.clock, ms }, (signal) => client.close({ signal })).catch(() => {});
}
