/**
 * The login by SASL on one connection (ZooKeeper: class `ZooKeeperSaslClient`).
 *
 * It follows the handshake, and nothing else is sent until it ends: a server that demands a login
 * closes the connection at any other request, even at a ping. Each token gets one reply. The login
 * has succeeded when the mechanism is complete and the server has answered its last token.
 */
import { asError, isError, type SaslExchange, type SaslMechanism, type SaslStep, takeSaslStep } from '@quorate/ports/internal';
import { ErrorCode, OpCode, type ReplyMessage, type SaslRequest } from '@quorate/protocol/internal';
import { LoginError } from '../connection/failure-reasons.js';

/** The number of tokens that a client sends at most. Kerberos needs three. */
export const LOGIN_ROUNDS_MAX = 8;

/** The length of the longest token that a client takes from a server. */
export const LOGIN_TOKEN_BYTES_MAX = 65_536;

/**
 * The origin of a failure.
 * - `server`: the server has refused the login, or has no SASL.
 * - `credentials`: the client's own side has failed, as without a ticket. Or the server has refused
 *   a ticket, which may be for an older or a newer key than its own.
 * - `outage`: the cause may pass, as when a KDC is away.
 */
export type LoginFault = 'server' | 'credentials' | 'outage';

export interface LoginOptions {
  readonly mechanism: SaslMechanism;
  readonly host: string;
  /** Sends a request, and returns its xid. */
  send(request: SaslRequest): number;
  onSuccess(): void;
  onFailure(error: Error, fault: LoginFault): void;
}

const EMPTY = new Uint8Array(0);

export class Login {
  readonly #options: LoginOptions;
  #exchange: SaslExchange | undefined;
  /** The xid of the token that the server has not answered; undefined while the mechanism works. */
  #xid: number | undefined;
  #rounds = 0;
  #isComplete = false;

  constructor(options: LoginOptions) {
    this.#options = options;
  }

  /** The error for a caller that stops waiting now. */
  get delay(): Error {
    const awaited = this.#xid === undefined ? 'its credentials, which may come from a KDC that does not answer' : "the server's answer";
    return new LoginError(`the login by ${this.#options.mechanism.name} has waited too long for ${awaited}`, { isCurable: true });
  }

  start(): void {
    try {
      this.#exchange = this.#options.mechanism.begin(this.#options.host);
    } catch (error) {
      return this.#onStep(asError(error));
    }
    this.#step(EMPTY);
  }

  /** Ends the login. No callback is called after this. */
  stop(): void {
    this.#exchange?.close();
    this.#exchange = undefined;
  }

  /** Returns true if the reply is the one that the login waits for. */
  awaits(reply: ReplyMessage): boolean {
    return reply.xid === this.#xid;
  }

  onReply({ err, response }: ReplyMessage): void {
    this.#xid = undefined;
    if (err === ErrorCode.AUTH_FAILED || err === ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH) return this.#onRefusal(this.#refusal);
    if (err !== ErrorCode.OK) return this.#fail(`the server has answered with the error ${err}`, 'outage');
    if (this.#isComplete) return this.#succeed();
    const token = response?.type === OpCode.sasl ? response.token : null;
    // A server with `allowSaslFailedClients` refuses by a null token too.
    if (token === null) return this.#onRefusal(this.#rounds === 1 ? 'the server has no SASL, or another mechanism' : this.#refusal);
    if (token.length > LOGIN_TOKEN_BYTES_MAX)
      return this.#fail(`the server's token has ${token.length} bytes, but ${LOGIN_TOKEN_BYTES_MAX} are allowed`, 'server');
    this.#step(token);
  }

  #onRefusal(reason: string): void {
    // The first token of Kerberos is the ticket. A later refusal is about the principal.
    const isOfTicket = this.#options.mechanism.name === 'GSSAPI' && this.#rounds === 1;
    if (isOfTicket) this.#exchange?.onRefused?.();
    this.#fail(reason, isOfTicket ? 'credentials' : 'server');
  }

  #step(token: Uint8Array): void {
    if (this.#exchange === undefined) return;
    takeSaslStep(this.#exchange, token, (result) => {
      if (this.#exchange !== undefined) this.#onStep(result);
    });
  }

  #onStep(result: SaslStep | Error): void {
    if (isError(result))
      return this.#fail(result.message, 'isTemporary' in result && result.isTemporary === true ? 'outage' : 'credentials', result);
    this.#isComplete = result.isComplete;
    if (result.isComplete && result.token === null) return this.#succeed();
    if (this.#rounds === LOGIN_ROUNDS_MAX) return this.#fail(`it has not ended after ${LOGIN_ROUNDS_MAX} tokens`, 'server');
    this.#rounds++;
    this.#xid = this.#options.send({ type: OpCode.sasl, token: result.token ?? EMPTY });
  }

  /** The likely reasons for a refusal. The server tells only its log. */
  get #refusal(): string {
    const isKerberos = this.#options.mechanism.name === 'GSSAPI';
    const early = isKerberos ? 'it uses another mechanism, principal or key, or the clocks differ' : 'it uses another mechanism';
    const late = isKerberos ? 'it does not admit the principal' : 'the name or the password is wrong';
    return `the server has refused it, probably because ${this.#rounds === 1 ? early : late} (see the server's log)`;
  }

  #succeed(): void {
    this.stop();
    this.#options.onSuccess();
  }

  #fail(reason: string, fault: LoginFault, cause?: Error): void {
    this.stop();
    this.#options.onFailure(
      new LoginError(`the login by ${this.#options.mechanism.name} has failed: ${reason}`, { cause, isCurable: fault !== 'server' }),
      fault,
    );
  }
}
