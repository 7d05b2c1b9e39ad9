/**
 * Searches for a server that takes writes, while the connected server only reads (ZooKeeper:
 * `SendThread.pingRwServer`).
 *
 * ZooKeeper asks a server by a four-letter word, and connects after that. Here the handshake itself
 * is the question, on a second connection. A server that only reads closes it. A server that waits
 * for a leader answers when it has one. A server that accepts the session has it from then on. So
 * the client is never without a server.
 */
import { type Clock, type Random, randomBelow, type Timer } from '@quorate/ports';
import type { ConnectRequest, ConnectResponse, Zxid } from '@quorate/protocol';
import type { Connection, ConnectionHandler, Connector } from '../connection/connection.js';
import { type Moment, momentOf } from '../lease/lease.js';
import type { ServerRotation } from './server-rotation.js';

/** The first pause between two attempts, in milliseconds; it doubles with every attempt. */
const PAUSE_MIN_MS = 100;
/** The longest pause, in milliseconds (ZooKeeper: 60,000). */
const PAUSE_MAX_MS = 10_000;

/**
 * A server that has answered the handshake. It takes writes and has the session now, or it says
 * that the session does not exist any more.
 */
export interface Found {
  /** The index of the server. */
  readonly server: number;
  readonly connection: Connection;
  readonly response: ConnectResponse;
  /** The highest zxid that the client had seen, according to the handshake. */
  readonly lastZxidSeen: Zxid;
  /** The time at which the handshake was sent. */
  readonly sentAt: Moment;
  /** Sets the handler that hears of the connection from now on. */
  handTo(handler: ConnectionHandler): void;
}

export interface ReadWriteSearchOptions {
  readonly connector: Connector;
  readonly clock: Clock;
  readonly random: Random;
  readonly rotation: ServerRotation;
  /** Returns the handshake of a client that accepts no read-only server. */
  readonly handshake: () => ConnectRequest;
  readonly onFound: (found: Found) => void;
}

export class ReadWriteSearch {
  readonly #options: ReadWriteSearchOptions;
  #attemptMs = 0;
  #pauseMs = 0;
  /** The timer that ends the pause before the next attempt, or the current attempt. */
  #timer: Timer | undefined;
  #connection: Connection | undefined;
  /** The handler of the current attempt. What earlier attempts still report is ignored. */
  #handler: ConnectionHandler | undefined;

  constructor(options: ReadWriteSearchOptions) {
    this.#options = options;
  }

  /** @param attemptMs how long a server may take to answer, in milliseconds. */
  start(attemptMs: number): void {
    this.stop();
    this.#attemptMs = attemptMs;
    this.#pauseMs = PAUSE_MIN_MS;
    this.#pause();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#handler = undefined;
    const connection = this.#connection;
    this.#connection = undefined;
    connection?.close();
  }

  #pause(): void {
    const { clock, random } = this.#options;
    const pauseMs = this.#pauseMs / 2 + randomBelow(random, this.#pauseMs / 2);
    this.#pauseMs = Math.min(PAUSE_MAX_MS, this.#pauseMs * 2);
    this.#timer = clock.setTimer(pauseMs, () => this.#attempt());
  }

  #attempt(): void {
    const { connector, clock, rotation, handshake } = this.#options;
    const server = rotation.next();
    const request = handshake();
    let to: ConnectionHandler | undefined;
    let sentAt = momentOf(clock);
    const handler: ConnectionHandler = {
      onOpen: () => {
        if (this.#handler !== handler) return;
        sentAt = momentOf(clock);
        this.#connection?.send(request);
      },
      onMessage: (message) => {
        if (to !== undefined) to.onMessage(message);
        else if (this.#handler !== handler) return;
        else if (message.kind !== 'connected' || message.readOnly) this.#fail();
        else this.#find({ server, response: message, lastZxidSeen: request.lastZxidSeen, sentAt, handTo: (next) => (to = next) });
      },
      onClose: (reason) => {
        if (to !== undefined) to.onClose(reason);
        else if (this.#handler === handler) this.#fail();
      },
    };
    this.#handler = handler;
    this.#timer = clock.setTimer(this.#attemptMs, () => this.#fail());
    this.#connection = connector.connect(server, handler);
  }

  #fail(): void {
    this.stop();
    this.#pause();
  }

  #find(found: Omit<Found, 'connection'>): void {
    const connection = this.#connection as Connection;
    // The connection belongs to the client now, so `stop` must not close it.
    this.#connection = undefined;
    this.stop();
    this.#options.onFound({ ...found, connection });
  }
}
