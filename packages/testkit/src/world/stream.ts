/**
 * A reliable two-way stream between two hosts. Each direction delivers a prefix of what was sent,
 * in order, and a closed end receives nothing. Learner channels and client connections use it.
 */
import type { Link } from './link.js';
import type { SimProcess } from './sim-process.js';

export interface StreamHandler<In> {
  /** Called at the dialling end when the other side has accepted the stream. */
  onOpen?(): void;
  onMessage(message: In): void;
  onClose(): void;
}

/** Control items, which travel in order with the messages. */
const CONNECT = Symbol('connect');
const OPENED = Symbol('opened');
const CLOSE = Symbol('close');

/** A marker that notifies its sender when everything before it has arrived. */
class RoomMark {
  readonly ready: () => void;

  constructor(ready: () => void) {
    this.ready = ready;
  }
}

/** Accepts a stream by returning its other end, or refuses it by returning undefined. */
export type Acceptor = (near: StreamEnd<unknown, unknown>) => StreamEnd<unknown, unknown> | undefined;

/** One end of a stream. */
export class StreamEnd<Out, In> {
  readonly host: string;
  readonly peerHost: string;
  readonly process: SimProcess;
  readonly #outgoing: Direction;
  #handler: StreamHandler<In> | undefined;
  #open = true;
  readonly #onEnd: ((end: StreamEnd<Out, In>) => void) | undefined;

  constructor(options: {
    readonly host: string;
    readonly peerHost: string;
    readonly process: SimProcess;
    readonly outgoing: Direction;
    readonly onEnd?: (end: StreamEnd<Out, In>) => void;
  }) {
    this.host = options.host;
    this.peerHost = options.peerHost;
    this.process = options.process;
    this.#outgoing = options.outgoing;
    this.#onEnd = options.onEnd;
  }

  get isOpen(): boolean {
    return this.#open;
  }

  get outgoing(): Direction {
    return this.#outgoing;
  }

  handle(handler: StreamHandler<In>): void {
    this.#handler = handler;
  }

  send(message: Out): void {
    if (this.#open) this.#outgoing.push(message);
  }

  /** Calls `ready` when everything that was sent so far has arrived. */
  awaitRoom(ready: () => void): void {
    const notifyIfOpen = (): void => {
      if (this.#open) ready();
    };
    if (this.#open) this.#outgoing.push(new RoomMark(() => this.process.enter(notifyIfOpen)));
  }

  /** Closes this end. The other end sees the close after all earlier messages. */
  close(): void {
    if (!this.#open) return;
    this.#markClosed();
    this.#outgoing.push(CLOSE);
  }

  /** Resets the connection from this host. Both ends get `onClose`, each as soon as it can. */
  reset(): void {
    if (!this.#open) return;
    this.#markClosed();
    this.#outgoing.push(CLOSE);
    this.process.enter(() => this.#handler?.onClose());
  }

  /** Closes this end as in a crash: the newest messages are lost, and the close arrives late. */
  vanish(options: { readonly unsent: number; readonly delayMs: number }): void {
    if (!this.#open) return;
    this.#markClosed();
    this.#outgoing.dropNewest(options.unsent);
    this.#outgoing.push(CLOSE, options.delayMs);
  }

  /** Passes an item that has arrived to the handler. */
  take(item: unknown): void {
    if (!this.#open) return;
    if (item === CLOSE) {
      this.#markClosed();
      this.#handler?.onClose();
    } else if (item === OPENED) {
      this.#handler?.onOpen?.();
    } else {
      this.#handler?.onMessage(item as In);
    }
  }

  /** Asks the other side to accept the stream. Messages may follow at once. */
  dial(): void {
    this.#outgoing.push(CONNECT);
  }

  #markClosed(): void {
    this.#open = false;
    this.#onEnd?.(this);
  }
}

interface InFlight {
  readonly item: unknown;
  due: number;
}

/** One direction of a stream: a queue in front of a link. */
export class Direction {
  readonly #link: Link;
  readonly #accept: Acceptor | undefined;
  readonly #near: () => StreamEnd<unknown, unknown>;
  /** The receiving end, once there is one. */
  far: StreamEnd<unknown, unknown> | undefined;
  /** The items in flight, oldest first. */
  readonly #queue: InFlight[] = [];
  #waiting = false;
  #lastDue = 0;

  constructor(link: Link, near: () => StreamEnd<unknown, unknown>, accept?: Acceptor) {
    this.#link = link;
    this.#near = near;
    this.#accept = accept;
  }

  get length(): number {
    return this.#queue.length;
  }

  push(item: unknown, extraMs = 0): void {
    const due = this.#link.clock.now() + this.#link.drawLatencyMs() + extraMs;
    this.#lastDue = due > this.#lastDue ? due : this.#lastDue;
    this.#queue.push({ item, due: this.#lastDue });
    if (!this.#waiting) this.#scheduleDelivery();
  }

  /** Drops the newest items in flight, except the one that opens the stream. */
  dropNewest(count: number): void {
    this.#queue.length = Math.max(this.#queue.length - count, this.#queue[0]?.item === CONNECT ? 1 : 0);
  }

  #scheduleDelivery(): void {
    this.#waiting = true;
    if (this.#link.isCut) this.#link.whenMended(this.#resume);
    else this.#link.clock.setTimer((this.#queue[0] as InFlight).due - this.#link.clock.now(), this.#deliver);
  }

  /** Resends the items that a cut has held up. */
  readonly #resume = (): void => {
    this.#waiting = false;
    if (this.length === 0) return;
    const due = this.#link.clock.now() + this.#link.drawLatencyMs();
    for (const held of this.#queue) held.due = Math.max(held.due, due);
    if (this.#lastDue < due) this.#lastDue = due;
    this.#scheduleDelivery();
  };

  readonly #deliver = (): void => {
    this.#waiting = false;
    const now = this.#link.clock.now();
    for (let next = this.#queue[0]; next !== undefined && next.due <= now && !this.#link.isCut; next = this.#queue[0]) {
      this.#queue.shift();
      this.#arrive(next.item);
    }
    if (this.length > 0 && !this.#waiting) this.#scheduleDelivery();
  };

  #arrive(item: unknown): void {
    if (item === CONNECT) {
      this.#connect();
      return;
    }
    if (item instanceof RoomMark) {
      item.ready();
      return;
    }
    const far = this.far;
    if (far === undefined) return;
    if (far.process.isPaused) far.process.enter(() => far.take(item));
    else if (!far.process.hasEnded) far.take(item);
  }

  #connect(): void {
    const near = this.#near();
    if (!near.isOpen) return;
    const far = this.#accept?.(near);
    this.far = far;
    if (far === undefined) this.#refusal?.push(CLOSE);
    else far.outgoing.push(OPENED);
  }

  /** The opposite direction, which carries a refusal. */
  #refusal: Direction | undefined;

  set refusal(direction: Direction) {
    this.#refusal = direction;
  }
}
