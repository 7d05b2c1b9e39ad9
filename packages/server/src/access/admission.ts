/** Decides which ids a connection has, and whether it is served (`AuthenticationHelper`). */

import type { Clock } from '@quorate/ports';
import { ErrorCode } from '@quorate/protocol';
import type { AuthIds } from '../messages/auth-ids.js';
import { authenticate, withSuperX509 } from './authentication.js';
import { SaslLogins } from './sasl-logins.js';
import type { AuthScheme, SaslServerOptions } from './sasl-options.js';

/** A client has failed to log in, or was refused because it has not logged in. */
export interface AuthFailure {
  /** The client's address; undefined if its link has none. */
  readonly address: string | undefined;
  readonly session: bigint;
  /** The cause. It holds no secret, but may quote a name that the client chose. */
  readonly reason: string;
}

/** The options of a server that concern logins. `ChosenOptions` describes them. */
export interface AdmissionOptions {
  readonly superDigest?: string | undefined;
  readonly superX509?: string | undefined;
  readonly sasl?: SaslServerOptions | undefined;
  readonly enforceAuth?: readonly AuthScheme[] | undefined;
  readonly onAuthFailure?: ((failure: AuthFailure) => void) | undefined;
}

/** The length at which a reason is cut, because a client chooses parts of it. */
const REASON_LENGTH_MAX = 500;

export class Admission {
  readonly logins: SaslLogins;
  readonly #options: AdmissionOptions;
  readonly #schemes: readonly string[] | undefined;

  constructor(options: AdmissionOptions, clock: Clock) {
    this.#options = options;
    this.#schemes = options.enforceAuth;
    this.logins = new SaslLogins(options.sasl ?? {}, clock);
  }

  /** The error for a failed SASL login. */
  get loginError(): number {
    return this.#isSaslEnforced ? ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH : ErrorCode.AUTH_FAILED;
  }

  /** True if a client stays connected after a failed SASL login. */
  get keepsFailedClients(): boolean {
    return this.#options.sasl?.allowFailedClients === true && !this.#isSaslEnforced;
  }

  /** The reason why a connection that is not admitted is refused. */
  get demand(): string {
    return `the client has not authenticated by ${this.#schemes?.join(' or ')}, which this server requires`;
  }

  /** Returns the ids that a connection has before its first message. */
  idsOf({ address, ids = [] }: { readonly address?: string; readonly ids?: AuthIds }): AuthIds {
    const proved = withSuperX509(ids, this.#options.superX509);
    return address === undefined ? proved : [{ scheme: 'ip', id: address }, ...proved];
  }

  /** Returns the connection's ids after an addauth, or undefined if it failed. */
  addAuth(ids: AuthIds, scheme: string, auth: Uint8Array): AuthIds | undefined {
    return authenticate(ids, { scheme, auth, superDigest: this.#options.superDigest });
  }

  /** Returns true if a connection with these ids may do more than authenticate. */
  admits(ids: AuthIds): boolean {
    const schemes = this.#schemes;
    return schemes === undefined || ids.some(({ scheme }) => schemes.includes(scheme));
  }

  report({ address, session, reason }: AuthFailure): void {
    this.#options.onAuthFailure?.({ address, session, reason: reason.slice(0, REASON_LENGTH_MAX) });
  }

  get #isSaslEnforced(): boolean {
    return this.#schemes?.includes('sasl') === true;
  }
}
