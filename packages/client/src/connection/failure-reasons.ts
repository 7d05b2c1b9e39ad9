/** Errors that explain to an operator why a client has no connection or no session. */
import { isZooKeeperError, ZooKeeperError } from '@quorate/protocol';
import type { ClientState } from './client-state.js';
import type { Connector } from './connection.js';

/** The reason why a login by SASL has not succeeded. */
export class LoginError extends Error {
  /** True if a renewed ticket or key, on either side, may let a later login succeed. */
  readonly isCurable: boolean;

  constructor(message: string, { cause, isCurable }: { readonly cause?: Error | undefined; readonly isCurable: boolean }) {
    super(message, cause && { cause });
    this.isCurable = isCurable;
  }
}

/** Returns true if a client has ended by a login that a renewal may cure. */
export function isCurableLogin(error: unknown): boolean {
  return isZooKeeperError(error, 'AUTH_FAILED') && (error.cause as Partial<LoginError> | undefined)?.isCurable === true;
}

/**
 * Returns the message of an error. If a host name has several addresses, the error of an attempt
 * has no message of its own, but an error for each address. Then their messages are joined.
 */
export function messageOf(error: Error): string {
  const errors = (error as Partial<AggregateError>).errors as readonly Error[] | undefined;
  return error.message || errors?.map(({ message }) => message).join(', ') || String(error);
}

/** Returns the messages of errors as one text, in which none is repeated. */
export function messagesOf(errors: readonly Error[]): string {
  return [...new Set(errors.map(messageOf))].sort().join('; ');
}

/**
 * Returns the reason why a connection has ended. A client sees only the symptom, so the problem of
 * a local server comes first.
 */
export function deepestReason(connector: Connector, seen: Error): Error {
  const problem = seen instanceof LoginError ? undefined : connector.outlook?.().problem;
  return problem === undefined ? seen : new Error(problem, { cause: seen });
}

/**
 * Returns the error of a `connect` that was not connected in time. Its cause is the error of the
 * last attempt.
 */
export function notConnectedError(withinMs: number, reasons: readonly Error[]): ZooKeeperError {
  const why = messagesOf(reasons) || 'no server has answered yet';
  return new ZooKeeperError('CONNECTION_LOSS', `connect: no server has taken the client within ${withinMs} ms: ${why}`, {
    operation: 'connect',
    cause: reasons.at(-1),
  });
}

/**
 * Adds to the reason of a signal a `cause` that says why there was no connection. It does so only
 * if the platform made the reason and it has no cause yet.
 *
 * The reason stays the same object, because programs compare it.
 */
export function explainAbort(reason: unknown, cause: Error | undefined): unknown {
  const isPlatforms = Object.prototype.toString.call(reason) === '[object DOMException]';
  if (isPlatforms && cause !== undefined && (reason as Error).cause === undefined)
    Object.defineProperty(reason, 'cause', { value: cause, configurable: true, writable: true });
  return reason;
}

/**
 * Returns the error of a connection that ended before the server answered the handshake, for
 * connections that give no reason.
 */
export function refusedError(): Error {
  return new Error(
    'the server has closed the connection without an answer: it may have no leader, or too many connections from this address',
  );
}

export function protocolError(): Error {
  return new Error('the server does not keep to the protocol');
}

/**
 * Returns the error that says why the session has expired.
 *
 * @param stoodStillMs how long no timer of this process has run, in milliseconds; 0 if they ran in
 * time.
 */
export function expiredError(stoodStillMs: number, lastLoss: Error | undefined): Error {
  if (lastLoss instanceof LoginError) return new Error(`the session has expired, because ${lastLoss.message}`, { cause: lastLoss });
  const why =
    stoodStillMs > 0
      ? `no timer of this process ran for ${Math.round(stoodStillMs / 1000)} s, as in a hidden browser tab, on a computer that sleeps, or behind a long computation`
      : 'the servers have not heard of the client for longer than its session timeout';
  return new Error(`the session has expired: ${why}`, lastLoss && { cause: lastLoss });
}

/** Returns the error for callers that wait for a connection of a client that has ended. */
export function endedError(state: ClientState, cause: Error | undefined): ZooKeeperError {
  if (state === 'AUTH_FAILED' && cause !== undefined) return new ZooKeeperError('AUTH_FAILED', cause.message, { cause });
  if (state === 'AUTH_FAILED')
    return new ZooKeeperError('AUTH_FAILED', 'the client has ended: a server has refused the credentials of addAuth');
  const how = state === 'CLOSED' ? 'the client was closed' : 'the session is gone';
  return new ZooKeeperError('SESSION_EXPIRED', `${how}, for good: go on with a new client`, { cause });
}

/**
 * Replaces the stack of a ZooKeeperError by that of the caller, and returns the error.
 *
 * This must be called while the rejection is on its way to the caller, because the engine then
 * knows which functions wait for it. Where the error is made, the engine knows only the socket.
 */
export function withCallersLine(error: unknown): unknown {
  if (isZooKeeperError(error))
    (Error as { captureStackTrace?(error: object, below: unknown): void }).captureStackTrace?.(error, withCallersLine);
  return error;
}
