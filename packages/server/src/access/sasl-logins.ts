/**
 * The SASL logins of one server's connections (`ZooKeeperServer.processSasl`).
 *
 * A connection has one attempt. The mechanism is a port and may answer later, so a connection must
 * wait for the outcome of a token before it presents the next. An outcome is never reported to a
 * connection that has closed. A token after the attempt fails, and takes no id away.
 */
import { asError, type Clock, isError, type SaslExchange, type SaslStep, takeSaslStep } from '@quorate/ports/internal';
import type { AuthIds } from '../messages/auth-ids.js';
import { AUTH_IDS_BYTES_MAX, authIdsBytes } from '../messages/sizes.js';
import { SaslIds } from './sasl-ids.js';
import type { SaslServerOptions } from './sasl-options.js';

/** The largest token. Active Directory's tickets, which list the user's groups, stay below it. */
export const TOKEN_BYTES_MAX = 64 * 1024;
/**
 * The tokens that one connection may send. DIGEST-MD5 needs two, and Kerberos three. Without this
 * limit, kazoo would never stop sending tokens to a server without SASL.
 */
export const ROUNDS_MAX = 10;
/** The time from a login's first token to its end. */
export const LOGIN_MS_MAX = 30_000;
/** The logins that one server has in progress. */
export const LOGINS_MAX = 4_096;

/** The connection that logs in. */
export interface LoginClient {
  readonly address: string | undefined;
  readonly authIds: AuthIds;
}

export type LoginOutcome =
  /** The token was accepted. `ids` are all ids of the connection from now on. */
  | { readonly type: 'accepted'; readonly token: Uint8Array | null; readonly ids: AuthIds }
  /** The server has no mechanism. The client may continue without an id. */
  | { readonly type: 'unsupported'; readonly reason: string }
  /** The login has failed. The options decide whether the client may continue. */
  | { readonly type: 'failed'; readonly reason: string }
  /** The client does not stop sending tokens, and must be told to give up. */
  | { readonly type: 'endless'; readonly reason: string }
  /** The server had no room or no more time. The client should connect again. */
  | { readonly type: 'abandoned'; readonly reason: string };

type Report = (outcome: LoginOutcome) => void;

interface Login {
  readonly exchange: SaslExchange;
  readonly sinceMs: number;
  /** The callback of the latest token. */
  report: Report;
}

export class SaslLogins {
  readonly #options: SaslServerOptions;
  readonly #clock: Clock;
  readonly #ids: SaslIds;
  /** The number of tokens of each connection that has sent one. */
  readonly #rounds = new Map<LoginClient, number>();
  /** The logins in progress, the oldest first. */
  readonly #logins = new Map<LoginClient, Login>();

  constructor(options: SaslServerOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
    this.#ids = new SaslIds(options);
  }

  /**
   * Passes a token to the mechanism, and reports the outcome at once or later. If the login then
   * runs out of time, `report` is called again.
   */
  step(client: LoginClient, token: Uint8Array, report: Report): void {
    const round = (this.#rounds.get(client) ?? 0) + 1;
    this.#rounds.set(client, round);
    const login = this.#loginFor(client, round, token, report);
    if ('type' in login) return this.#end(client, login, report);
    login.report = report;
    let isAnswered = false;
    const done = (result: SaslStep | Error): void => {
      if (isAnswered || this.#logins.get(client) !== login) return;
      isAnswered = true;
      if (isError(result)) this.#end(client, { type: 'failed', reason: result.message }, report);
      else if (result.isComplete) this.#end(client, this.#completion(client, result), report);
      else report({ type: 'accepted', token: result.token, ids: client.authIds });
    };
    takeSaslStep(login.exchange, token, done);
  }

  /** Abandons the logins that have taken too long. */
  tick(): void {
    for (const [client, { sinceMs, report }] of this.#logins) {
      if (this.#clock.now() - sinceMs < LOGIN_MS_MAX) return;
      this.#end(client, { type: 'abandoned', reason: `the login has taken more than ${LOGIN_MS_MAX} ms` }, report);
    }
  }

  /** Forgets a closed connection. */
  remove(client: LoginClient): void {
    if (this.#rounds.delete(client)) this.#closeExchange(client);
  }

  /** Returns the login that takes this token, or the outcome if there is none. */
  #loginFor(client: LoginClient, round: number, token: Uint8Array, report: Report): Login | LoginOutcome {
    const { mechanism } = this.#options;
    if (round > ROUNDS_MAX) return { type: 'endless', reason: `the client has sent more than ${ROUNDS_MAX} SASL tokens` };
    if (mechanism === undefined)
      return {
        type: 'unsupported',
        reason: 'the client uses SASL, but this server has no mechanism: give it a jaas.conf or the option sasl',
      };
    if (token.length > TOKEN_BYTES_MAX)
      return { type: 'failed', reason: `a SASL token has ${token.length} bytes, and the limit is ${TOKEN_BYTES_MAX}` };
    if (round > 1) return this.#logins.get(client) ?? { type: 'failed', reason: 'the client has sent a SASL token after its login ended' };
    if (this.#logins.size >= LOGINS_MAX) return { type: 'abandoned', reason: `${LOGINS_MAX} other logins are in progress` };
    try {
      const login = { exchange: mechanism.begin(client.address ?? ''), sinceMs: this.#clock.now(), report };
      this.#logins.set(client, login);
      return login;
    } catch (error) {
      return { type: 'failed', reason: asError(error).message };
    }
  }

  /** Takes the name that the client has proved. The name that it asks to act as does not count. */
  #completion(client: LoginClient, { token, authenticationId: name }: SaslStep): LoginOutcome {
    if (name === undefined || name === '') return { type: 'failed', reason: 'the mechanism has authenticated no name' };
    const added = this.#ids.of(name);
    if (added === undefined) return { type: 'failed', reason: `${JSON.stringify(name)} is not of the form name[/host][@REALM]` };
    const ids = [...client.authIds, ...added];
    if (authIdsBytes(ids) > AUTH_IDS_BYTES_MAX) return { type: 'failed', reason: `the client's ids exceed ${AUTH_IDS_BYTES_MAX} bytes` };
    return { type: 'accepted', token, ids };
  }

  #end(client: LoginClient, outcome: LoginOutcome, report: Report): void {
    this.#closeExchange(client);
    report(outcome);
  }

  #closeExchange(client: LoginClient): void {
    const login = this.#logins.get(client);
    this.#logins.delete(client);
    login?.exchange.close();
  }
}
