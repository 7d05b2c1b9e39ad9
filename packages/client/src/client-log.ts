/**
 * Reports what happens to a client, for logs, metrics and traces: to its logger, and through
 * `node:diagnostics_channel`.
 *
 * - `quorate:client.state` has a message after each change of the state, with `state`, `sessionId`,
 *   and the `reason` if no server is connected.
 * - `tracing:quorate:client.call:start`, `:asyncEnd`, `:error` and so on (a `TracingChannel`) have
 *   messages for each call, with its `operation`, `path` and `sessionId`.
 */
import { diagnosticsChannel, logTo, tracingChannel, warnOnce } from '@quorate/ports/internal';
import { formatSessionId } from '@quorate/protocol';
import type { ClientState } from './connection/client-state.js';
import { messageOf } from './connection/failure-reasons.js';

/** A logger with the methods of pino: fields first, then a message. Servers take the same. */
export interface ClientLogger {
  info(fields: object, message: string): void;
  warn(fields: object, message: string): void;
  error(fields: object, message: string): void;
}

const states = diagnosticsChannel('quorate:client.state');

/** The channel that traces each call of a client. */
export const calls = tracingChannel('quorate:client.call');

const levels: Readonly<Record<ClientState, keyof ClientLogger>> = {
  CONNECTING: 'warn',
  CONNECTED: 'info',
  CONNECTED_READ_ONLY: 'warn',
  EXPIRED: 'error',
  AUTH_FAILED: 'error',
  CLOSED: 'info',
};

/** Publishes a change of a client's state, and logs it. */
export function reportState(logger: ClientLogger | undefined, state: ClientState, sessionId: bigint, reason: Error | undefined): void {
  if (states.hasSubscribers) states.publish({ state, sessionId, reason });
  if (logger === undefined) return;
  const session = formatSessionId(sessionId);
  logTo(logger, levels[state], { state, session, ...(reason && { reason: messageOf(reason) }) }, `the ZooKeeper client is ${state}`);
}

/** Warns that a session, and so a lock, survives only a shorter outage than the client expects. */
export function reportShortSession(logger: ClientLogger | undefined, times: { requestedMs: number; grantedMs: number }): void {
  const message =
    `sessionTimeoutMs is ${times.requestedMs}, but the servers have granted only ${times.grantedMs} ms: ` +
    'ask for less, or raise their maxSessionTimeoutMs (maxSessionTimeout in zoo.cfg)';
  warnOnce(logger, message, times, message);
}
