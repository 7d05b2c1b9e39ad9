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
    const travelling: Message[] = [];
    let freeMs = 0;
    return (message) => {
      const nowMs = this.#clock.now();
      freeMs = Math.max(freeMs, nowMs) + (MESSAGE_BYTES + dataBytesOf(message)) / this.bytesPerMs;
      this.worstWaitMs = Math.max(this.worstWaitMs, freeMs - nowMs);
      travelling.push(message);
      this.#clock.setTimer(Math.ceil(freeMs - nowMs + this.delayMs), () => arrive(travelling.shift() as Message));
    };
  }
}

function dataBytesOf(value: unknown): number {
  if (value instanceof Uint8Array) return value.length;
  return typeof value === 'object' && value !== null ? Object.values(value).reduce<number>((sum, part) => sum + dataBytesOf(part), 0) : 0;
}
