/**
 * Runs a program on one session after the other.
 *
 * A client never opens a new session by itself, as Curator's does. After an expiry another client
 * may hold its locks, and code that missed the news would go on without an error. Here every call
 * of the old client fails.
 */

import { isError, platformWarning, type Timer } from '@quorate/ports/internal';
import { checkFunction, isZooKeeperError } from '@quorate/protocol/internal';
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
 * with the session. Pass `signal` to any other wait: it aborts when the client ends. A second
 * parameter that has a default keeps that default, and gets no signal.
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
  options?: Pick<CallOptions, 'signal'>,
): Promise<T>;
/** Runs a function whose further parameters have defaults of their own. */
export function forEachSession<T>(
  connect: () => Promise<Client>,
  live: (client: Client) => Promise<T>,
  options?: Pick<CallOptions, 'signal'>,
): Promise<T>;
export async function forEachSession<T>(
  connect: () => Promise<Client>,
  live: (client: Client, session: { readonly signal: AbortSignal }) => Promise<T>,
  options?: Pick<CallOptions, 'signal'>,
): Promise<T> {
  checkFunction('connect', connect);
  checkFunction('live', live);
  const signal = signalOf(options, takes('forEachSession'));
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
      let hasTakenSignal = false;
      const given = {
        get signal() {
          hasTakenSignal = true;
          return session.signal;
        },
      };
      // A function like `(client, path = '/here') => …` must keep its default.
      const result = await (live.length === 1 ? (live as (client: Client) => Promise<T>)(client) : live(client, given));
      // The callback may have returned early because of the abort.
      if (hasTakenSignal) throwIfAborted(signal);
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
    'the session has expired, and forEachSession opens no new one until its callback ends. Let the callback take (client, { signal }) without a default, and pass that signal to what it waits for';
  if (logger === undefined) platformWarning(message);
  else logger.warn({}, message);
}

/**
 * Returns true if the end of the session has caused an error. Recipes throw errors of their own,
 * whose `cause` is the end of the session.
 */
function isEndOfSession(error: unknown): boolean {
  for (let each = error; isError(each); each = each.cause) if (isZooKeeperError(each, 'SESSION_EXPIRED')) return true;
  return false;
}
