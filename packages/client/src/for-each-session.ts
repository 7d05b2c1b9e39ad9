/**
 * Runs a program on one session after the other.
 *
 * A client never opens a new session by itself, as Curator's does. After an expiry another client
 * may hold its locks, and code that missed the news would go on without an error. Here every call
 * of the old client fails.
 */

import { isError, logTo, platformWarning, type Timer } from '@quorate/ports/internal';
import { checkBoolean, checkFunction, isZooKeeperError } from '@quorate/protocol/internal';
import { type CallOptions, signalOf, takes } from './calls/arguments.js';
import type { Client } from './client.js';
import { endedError } from './connection/failure-reasons.js';
import { clientUnlessAborted, nextClient, onEnd } from './next-client.js';
import { onAbort, throwIfAborted } from './waiting/aborts.js';

/** The pause after a failed attempt to make a new client, in milliseconds. */
const PAUSE_MS = 500;

/**
 * Runs `live` with a connected client, and again with a new client each time that the session has
 * expired.
 *
 * Create in `live` everything that belongs to a session: ephemerals, locks, watches, caches. `live`
 * may run several times, so it must be safe to repeat. The client is closed when `live` has ended.
 *
 * The next session begins only after `live` has ended. Every call and every loop of the client ends
 * with the session. For any other wait, set `sessionSignal: true`. Then `live` also gets a `signal`
 * that aborts when the client ends.
 *
 * @param connect makes a client: `() => connect('zk1:2181,zk2:2181')`. If the first call rejects
 * with CONNECTION_LOSS, because no server can be reached, that error is thrown. Later calls that
 * fail this way are retried, and so are those that lack a valid ticket or key of Kerberos.
 * @returns the result of `live`, if its session has not expired.
 * @throws the error of `live`, unless the end of the session has caused it.
 * @throws the reason of `signal`, which also closes the client.
 *
 * @example
 * await forEachSession(() => ensemble.connect(), async (client) => {
 *   await client.create('/members/me', '', { mode: CreateMode.EPHEMERAL });
 *   for await (const config of client.watchData('/config')) apply(config);
 * });
 */
export function forEachSession<T>(
  connect: () => Promise<Client>,
  live: (client: Client, session: { readonly signal: AbortSignal }) => Promise<T>,
  options: Pick<CallOptions, 'signal'> & { readonly sessionSignal: true },
): Promise<T>;
/**
 * Runs `live` with a client, and runs it again with a new client each time the session has
 * expired. Without `sessionSignal`, the client is its only argument.
 */
export function forEachSession<T>(
  connect: () => Promise<Client>,
  live: (client: Client) => Promise<T>,
  options?: Pick<CallOptions, 'signal'> & { readonly sessionSignal?: false | undefined },
): Promise<T>;
export async function forEachSession<T>(
  connect: () => Promise<Client>,
  live: (client: Client, session: { readonly signal: AbortSignal }) => Promise<T>,
  options?: Pick<CallOptions, 'signal'> & { readonly sessionSignal?: boolean | undefined },
): Promise<T> {
  checkFunction('connect', connect);
  checkFunction('live', live);
  const signal = signalOf(options, takes('forEachSession', 'sessionSignal'));
  const passesSignal = checkBoolean('sessionSignal', options?.sessionSignal ?? false);
  let last: Client | undefined;
  for (;;) {
    throwIfAborted(signal);
    const connecting = last === undefined ? connect() : nextClient(connect, { clock: last.clock, pauseMs: PAUSE_MS, signal });
    const client: Client = await clientUnlessAborted(Promise.resolve(connecting), signal);
    const session = new AbortController();
    let warning: Timer | undefined;
    const ignoreSignal = onAbort(signal, (reason) => {
      session.abort(reason);
      void client.close();
    });
    const ignoreEnd = onEnd(client, () => {
      session.abort(endedError(client.state, client.disconnectReason));
      if (client.state === 'EXPIRED') warning = client.clock.setTimer(client.sessionTimeoutMs, () => warnOfHoldUp(client));
    });
    try {
      throwIfAborted(signal);
      // Unasked, a second argument would fill an optional parameter of the callback.
      const result = await (passesSignal ? live(client, { signal: session.signal }) : (live as (client: Client) => Promise<T>)(client));
      // The callback may have returned early because of the abort.
      if (passesSignal) throwIfAborted(signal);
      if (client.state !== 'EXPIRED') return result;
    } catch (error) {
      throwIfAborted(signal);
      if (client.state !== 'EXPIRED' || !isEndOfSession(error)) throw error;
    } finally {
      ignoreSignal();
      ignoreEnd();
      warning?.cancel();
      session.abort(endedError('CLOSED', undefined));
      await client.close();
    }
    last = client;
  }
}

function warnOfHoldUp({ logger }: Client): void {
  const message =
    'the session has expired, and forEachSession opens no new one until its callback ends. Set the option sessionSignal: true, let the callback take (client, { signal }), and pass that signal to what it waits for';
  if (logger === undefined) platformWarning(message);
  else logTo(logger, 'warn', {}, message);
}

/**
 * Returns true if the end of the session has caused an error. Recipes throw errors of their own,
 * whose `cause` is the end of the session.
 */
function isEndOfSession(error: unknown): boolean {
  for (let each = error; isError(each); each = each.cause) if (isZooKeeperError(each, 'SESSION_EXPIRED')) return true;
  return false;
}
