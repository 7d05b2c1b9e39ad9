/** The port through which a core uses a SASL mechanism (RFC 4422), in either role. */
import { asError, isError } from './is-error.js';

/** A way to log in, or to check logins, with its credentials. */
export interface SaslMechanism {
  /** The registered name, such as `GSSAPI`. */
  readonly name: string;
  /**
   * Begins one login.
   *
   * @param peerHost the host of the other side, as it was configured; empty if it is unknown.
   */
  begin(peerHost: string): SaslExchange;
}

/** One side of one login. */
export interface SaslExchange {
  /**
   * Answers a token of the other side. The side that logs in begins with an empty token.
   *
   * `done` is called once, after `step` has returned, unless the exchange is closed first. The next
   * step must wait for it. An error ends the login. Its message names the cause and has no secret.
   * It has the property `isTemporary: true` if the cause may pass, as when a KDC is away.
   */
  step(token: Uint8Array, done: (result: SaslStep | Error) => void): void;
  /** Called if the other side refuses a ticket, so that the next login can present another. */
  onRefused?(): void;
  /** Frees what the exchange holds. It must be called in the end, and may be called at any time. */
  close(): void;
}

/** The result of a step. */
export interface SaslStep {
  /** The token for the other side; null if there is none, which only the last step may say. */
  readonly token: Uint8Array | null;
  /** True if this side needs no further token. */
  readonly isComplete: boolean;
  /** The name that the other side has proved. Only the last step of an acceptor has it. */
  readonly authenticationId?: string;
  /** The name as which the other side asks to act. The caller decides whether it may. */
  readonly authorizationId?: string;
}

/**
 * Takes a step of a mechanism that may be the user's own. `done` gets an error for any answer that
 * is no step. It also gets what the mechanism throws, which a stranger's token may cause.
 */
export function takeSaslStep(exchange: SaslExchange, token: Uint8Array, done: (result: SaslStep | Error) => void): void {
  let isAnswered = false;
  try {
    exchange.step(token, (result) => {
      isAnswered = true;
      const isStep = !isError(result) && ('isComplete' in Object(result) || 'token' in Object(result));
      done(isStep ? result : errorOfMechanism(result));
    });
  } catch (error) {
    if (isAnswered) throw error;
    done(errorOfMechanism(error));
  }
}

function errorOfMechanism(failure: unknown): Error {
  if (isError(failure)) return failure;
  const error = asError(failure ?? 'the mechanism has given no step: it must call done(step) or done(error)');
  return Object.assign(error, { isTemporary: Object(failure).isTemporary === true });
}
