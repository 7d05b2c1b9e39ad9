/** The ids of one connection, and the ways in which its client gets them. */
import { type AuthRequest, ErrorCode, type MalformedMessage, OpCode, type RequestMessage, type Response } from '@quorate/protocol';
import type { LoginOutcome } from '../access/sasl-logins.js';
import type { AuthIds } from '../messages/auth-ids.js';
import type { Connection } from '../messages/pending-request.js';
import type { ClientLink, PortHost } from './port-host.js';

/** The answer to a SASL token. With an error, it is the last reply of its connection. */
export interface LoginReply {
  readonly err: number;
  readonly response: Response;
}

type Port = Connection & { readonly address: string | undefined };

export class Credentials {
  readonly #port: Port;
  readonly #host: PortHost;
  #ids: AuthIds;
  /** False until the connection has an id in a scheme that the server enforces, if any. */
  #isAdmitted: boolean;

  constructor(port: Port, host: PortHost, link: ClientLink) {
    this.#port = port;
    this.#host = host;
    this.#ids = host.admission.idsOf(link);
    this.#isAdmitted = link.isAdmitted === true || host.admission.admits(this.#ids);
  }

  get ids(): AuthIds {
    return this.#ids;
  }

  /** Returns true if the client may send this message. Until it is admitted, it may only log in. */
  allow(message: RequestMessage | MalformedMessage): boolean {
    if (this.#isAdmitted) return true;
    const { type } = message.kind === 'request' ? message.request : message;
    return type === OpCode.auth || type === OpCode.sasl;
  }

  /**
   * Returns false if an addauth fails. New ids apply to all later requests, even to a write that is
   * forwarded before the reply.
   */
  addAuth({ scheme, auth }: AuthRequest): boolean {
    const ids = this.#host.admission.addAuth(this.#ids, scheme, auth);
    if (ids === undefined) this.noteFailure(`addauth has failed for the scheme ${JSON.stringify(scheme)}`);
    else this.#setIds(ids);
    return ids !== undefined;
  }

  /** Passes a SASL token on, and gives `done` the reply, unless the login is dropped. */
  logIn(token: Uint8Array, done: (reply: LoginReply) => void): void {
    this.#host.admission.logins.step(this.#port, token, (outcome) => {
      try {
        if (outcome.type === 'abandoned') this.dropLogin(outcome.reason);
        else done(this.#onLoginOutcome(outcome));
      } catch (error) {
        this.#host.fail(error as Error);
      }
    });
  }

  /** Closes the connection without a reply, which a client would take for a final refusal. */
  dropLogin(reason: string): void {
    this.noteFailure(reason);
    this.#port.close();
  }

  noteFailure(reason: string): void {
    this.#host.counts.authFailures++;
    this.#host.admission.report({ address: this.#port.address, session: this.#port.sessionId, reason });
  }

  #onLoginOutcome(outcome: LoginOutcome): LoginReply {
    if (outcome.type === 'accepted') this.#setIds(outcome.ids);
    else this.noteFailure(outcome.reason);
    const { keepsFailedClients, loginError } = this.#host.admission;
    const ends = outcome.type === 'endless' || (outcome.type === 'failed' && !keepsFailedClients);
    // Java's client looks only at the token, and takes null for a failure.
    const token = outcome.type === 'accepted' ? outcome.token : null;
    return { err: ends ? loginError : ErrorCode.OK, response: { type: OpCode.sasl, token } };
  }

  #setIds(ids: AuthIds): void {
    this.#ids = ids;
    this.#isAdmitted ||= this.#host.admission.admits(ids);
  }
}
