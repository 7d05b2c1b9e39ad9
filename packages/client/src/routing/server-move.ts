/**
 * Opens a connection to the server that a client wants to move to, while its old connection still
 * serves. Nothing is sent here, so a target that cannot be reached does no harm.
 */
import type { Clock, Timer } from '@quorate/ports';
import { abort, type Connection, type ConnectionHandler, type Connector } from '../connection/connection.js';

interface Attempt {
  readonly server: number;
  readonly connection: Connection;
  readonly timer: Timer;
  isOpen: boolean;
  /** The client's handler, once the client has taken the connection. */
  handler?: ConnectionHandler;
}

export class ServerMove {
  readonly #connector: Connector;
  readonly #clock: Clock;
  readonly #onChange: () => void;
  #attempt: Attempt | undefined;

  /** @param onChange called when `isOpen` may have changed, except by `stop` and `take`. */
  constructor(connector: Connector, clock: Clock, onChange: () => void) {
    this.#connector = connector;
    this.#clock = clock;
    this.#onChange = onChange;
  }

  /** True if a connection is ready for `take`. */
  get isOpen(): boolean {
    return this.#attempt?.isOpen === true;
  }

  /** Tries each target once, until a connection opens. Replaces any earlier move. */
  start([server, ...others]: readonly number[], attemptMs: number): void {
    this.stop();
    if (server !== undefined) this.#open(server, attemptMs, () => this.start(others, attemptMs));
    this.#onChange();
  }

  stop(): void {
    const attempt = this.#attempt;
    this.#attempt = undefined;
    attempt?.timer.cancel();
    abort(attempt?.connection);
  }

  /** Returns the open connection, which reports to `handler` from now on. */
  take(handler: ConnectionHandler): Pick<Attempt, 'server' | 'connection'> {
    const attempt = this.#attempt as Attempt;
    this.#attempt = undefined;
    attempt.handler = handler;
    return attempt;
  }

  #open(server: number, attemptMs: number, onFailure: () => void): void {
    const connection = this.#connector.connect(server, {
      onOpen: () => {
        attempt.timer.cancel();
        attempt.isOpen = true;
        if (this.#attempt === attempt) this.#onChange();
      },
      onMessage: (message) => attempt.handler?.onMessage(message),
      onClose: (reason) => (this.#attempt === attempt ? onFailure() : attempt.handler?.onClose(reason)),
    });
    const attempt: Attempt = { server, connection, timer: this.#clock.setTimer(attemptMs, onFailure), isOpen: false };
    this.#attempt = attempt;
  }
}
