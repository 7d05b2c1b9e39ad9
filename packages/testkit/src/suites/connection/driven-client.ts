/**
 * A real client on the connector under test. It has a clock of its own, which stands still while it
 * waits for the connector. So it never hides a fault by a timeout, and fails no slow connector.
 */
import { abort, Client, type Connection, type ConnectionHandler, type Connector } from '@quorate/client/internal';
import { VirtualClock } from '@quorate/ports';
import { type ClientMessage, OpCode, type ServerMessage } from '@quorate/protocol';
import type { Trial } from '../trial.js';

const SESSION_TIMEOUT_MS = 30_000;

interface Link {
  readonly handler: ConnectionHandler;
  readonly connection: Connection;
  /** The messages that await their answer, the oldest first. */
  readonly unanswered: ClientMessage[];
  isConnected: boolean;
}

export class DrivenClient {
  readonly client: Client;
  /** True if the server has a reason to close the connection. */
  mayClose = false;
  readonly #clock = new VirtualClock();
  readonly #trial: Trial;
  #link: Link | undefined;
  #arrivals = 0;
  #lastReason: Error | undefined;

  constructor(connector: Connector, trial: Trial) {
    this.#trial = trial;
    this.client = new Client({
      connector: { servers: 1, connect: (_, handler) => this.#connect(connector, handler) },
      clock: this.#clock,
      random: trial.random,
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      // The servers under test may grant a shorter session, which needs no warning.
      logger: { info() {}, warn() {}, error() {} },
    });
    trial.onCleanUp(() => this.#link?.connection.close());
  }

  /** Lets the client work until a promise has settled, and returns its result. */
  async settle<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    void Promise.allSettled([work]).then(() => (isSettled = true));
    await this.until(() => isSettled, 'the end of a call');
    return work;
  }

  until(holds: () => boolean, awaited: string): Promise<void> {
    const clock = this.#clock;
    const poll = (elapsedMs: number): boolean => {
      clock.advance(0);
      if (holds()) return true;
      if (this.#pending === undefined) clock.advance(elapsedMs);
      return false;
    };
    this.#trial.progress = () => this.#arrivals;
    return this.#trial.drive(poll, () => ({
      detail: `timed out waiting for ${this.#pending ?? awaited}; the client is ${this.client.state}`,
      cause: this.#lastReason,
    }));
  }

  /** Skips to the next heartbeat or attempt to connect, and waits for its end. */
  nextExchange(): Promise<void> {
    this.#skipUntilPending();
    return this.until(() => this.#pending === undefined, 'an answer');
  }

  /** Sends what the client has queued, and ends the connection as a timeout does. */
  disconnect(): void {
    this.#clock.advance(0);
    const link = this.#link;
    this.#link = undefined;
    abort(link?.connection);
    link?.handler.onClose();
  }

  /** Skips the pause before the next attempt, and waits for the session. */
  connect(): Promise<void> {
    this.#skipUntilPending();
    return this.settle(this.client.connected());
  }

  close(): Promise<void> {
    this.mayClose = true;
    return this.settle(this.client.close());
  }

  #skipUntilPending(): void {
    const endMs = this.#clock.now() + SESSION_TIMEOUT_MS;
    while (this.#pending === undefined) if (!this.#clock.step(endMs)) return;
  }

  get #pending(): string | undefined {
    if (this.#link?.isConnected === false) return 'a new connection and its handshake';
    const oldest = this.#link?.unanswered[0];
    if (oldest?.kind !== 'request') return undefined;
    const [name] = Object.entries(OpCode).find(([, code]) => code === oldest.request.type) ?? [];
    return `the reply to ${name} with xid ${oldest.xid}`;
  }

  #connect(connector: Connector, handler: ConnectionHandler): Connection {
    const connection = connector.connect(0, {
      onOpen: () => this.#admit(link, 'onOpen') && handler.onOpen(),
      onMessage: (message) => this.#admit(link, 'onMessage') && this.#onMessage(link, message),
      onClose: (reason) => this.#admit(link, 'onClose') && this.#onClose(link, reason),
    });
    const link: Link = { handler, connection, unanswered: [], isConnected: false };
    this.#link = link;
    return {
      send(message) {
        if (message.kind === 'request') link.unanswered.push(message);
        connection.send(message);
      },
      close: () => {
        if (this.#link === link) this.#link = undefined;
        connection.close();
      },
    };
  }

  #admit(link: Link, callback: string): boolean {
    if (this.#link !== link) this.#report(`${callback} was called after close(), abort() or onClose`);
    return this.#link === link;
  }

  #onMessage(link: Link, message: ServerMessage): void {
    if (message.kind === 'connected') link.isConnected = true;
    if (message.kind === 'reply') {
      const at = link.unanswered.findIndex((sent) => sent.kind === 'request' && sent.xid === message.xid);
      if (at === -1) return this.#report(`a reply with xid ${message.xid} arrived, expected ${this.#pending ?? 'none'}`);
      link.unanswered.splice(at, 1);
      // Heartbeats go on for ever, so they are no progress.
      if (message.xid > 0) this.#arrivals++;
    }
    link.handler.onMessage(message);
  }

  #onClose(link: Link, cause: Error | undefined): void {
    const when = this.#pending === undefined ? 'while the server ran' : `without ${this.#pending}`;
    const detail = `the connection closed ${when}${cause === undefined ? '' : `: ${String(cause)}`}`;
    if (link.isConnected && !this.mayClose) this.#report(detail, cause);
    this.#link = undefined;
    this.#lastReason = cause;
    link.handler.onClose(cause);
  }

  #report(detail: string, cause?: Error): void {
    this.#trial.report(() => ({ detail, cause }));
  }
}
