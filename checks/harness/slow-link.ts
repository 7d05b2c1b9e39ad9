/** A connector whose messages take virtual time: a delay, and a rate for each direction. */
import type { Connection, ConnectionHandler, Connector } from '@quorate/client';
import type { Clock } from '@quorate/ports';

/** The size of a message besides its data. */
const MESSAGE_BYTES = 100;

export class SlowLink implements Connector {
  readonly servers = 1;
  delayMs = 0;
  bytesPerMs = Number.POSITIVE_INFINITY;
  /** The longest time that a message has waited behind others. */
  worstWaitMs = 0;
  readonly #inner: Connector;
  readonly #clock: Clock;

  constructor(inner: Connector, clock: Clock) {
    this.#inner = inner;
    this.#clock = clock;
  }

  connect(index: number, handler: ConnectionHandler): Connection {
    const connection = this.#inner.connect(index, {
      onOpen: () => handler.onOpen(),
      onClose: (reason) => handler.onClose(reason),
      onMessage: this.#direction((message) => handler.onMessage(message)),
    });
    return { send: this.#direction((message) => connection.send(message)), close: () => connection.close() };
  }

  #direction<Message>(arrive: (message: Message) => void): (message: Message) => void {
    const wire = new Wire(this.#clock, this);
    return (message) => {
      wire.carry(message, () => arrive(message));
      this.worstWaitMs = Math.max(this.worstWaitMs, wire.msUntilBelow(0));
    };
  }
}

export interface Line {
  readonly delayMs: number;
  readonly bytesPerMs: number;
}

/** One direction of a connection. */
export class Wire {
  readonly #clock: Clock;
  readonly #line: Line;
  readonly #travelling: (() => void)[] = [];
  #freeMs = 0;

  constructor(clock: Clock, line: Line) {
    this.#clock = clock;
    this.#line = line;
  }

  /** Calls `arrive` when a message has crossed the wire, behind all earlier ones. */
  carry(message: unknown, arrive: () => void): void {
    const { delayMs, bytesPerMs } = this.#line;
    const nowMs = this.#clock.now();
    this.#freeMs = Math.max(this.#freeMs, nowMs) + (MESSAGE_BYTES + dataBytesOf(message)) / bytesPerMs;
    this.#travelling.push(arrive);
    this.#clock.setTimer(Math.ceil(this.#freeMs - nowMs + delayMs), () => this.#travelling.shift()?.());
  }

  /** Returns the time after which no more than so many bytes are unsent. */
  msUntilBelow(bytes: number): number {
    return Math.max(0, this.#freeMs - this.#clock.now() - bytes / this.#line.bytesPerMs);
  }
}

/** Returns the length of all byte arrays in a message. */
export function dataBytesOf(value: unknown): number {
  if (value instanceof Uint8Array) return value.length;
  return typeof value === 'object' && value !== null ? Object.values(value).reduce<number>((sum, part) => sum + dataBytesOf(part), 0) : 0;
}
