/**
 * A reliable two-way stream between two hosts. Each direction delivers a prefix of what was sent,
 * in order, and a closed end receives nothing. Learner channels and client connections use it.
 */

import type { Random } from '@quorate/ports';
import type { Message } from '@quorate/zab';
import type { Link } from './link.js';
import { between, chance, millis } from './random-streams.js';
import type { SimProcess } from './sim-process.js';

export interface StreamHandler<In> {
  /** Called at the dialling end when the other side has accepted the stream. */
  onOpen?(): void;
  onMessage(message: In): void;
  onClose(): void;
}

/** Control items, which travel in order with the messages. */
const OPENED = Symbol('opened');
const CLOSE = Symbol('close');

/** An item in flight that runs a task when everything before it has arrived. */
class Marker {
  readonly onArrival: () => void;

  constructor(onArrival: () => void) {
    this.onArrival = onArrival;
  }
}

/** The first item of a stream. A crash cannot lose it. */
class Connect extends Marker {}

/** One end of a stream. */
export class StreamEnd<Out = never, In = unknown> {
  readonly process: SimProcess;
  readonly outgoing: Direction;
  readonly #onEnd: () => void;
  #handler: StreamHandler<In> | undefined;
  #open = true;

  /** @param onEnd called when this end closes, for whatever reason. */
  constructor(process: SimProcess, outgoing: Direction, onEnd: () => void) {
    this.process = process;
    this.outgoing = outgoing;
    this.#onEnd = onEnd;
  }

  get isOpen(): boolean {
    return this.#open;
  }

  handle(handler: StreamHandler<In>): void {
    this.#handler = handler;
  }

  send(message: Out): void {
    if (this.#open) this.outgoing.push(message);
  }

  /** Calls `ready` when everything that was sent so far has arrived. */
  awaitRoom(ready: () => void): void {
    const notifyIfOpen = (): void => {
      if (this.#open) ready();
    };
    if (this.#open) this.outgoing.push(new Marker(() => this.process.enter(notifyIfOpen)));
  }

  /** Closes this end. The other end sees the close after all earlier messages. */
  close(): void {
    if (!this.#open) return;
    this.#markClosed();
    this.outgoing.push(CLOSE);
  }

  /** Resets the connection from this host. Both ends get `onClose`, each as soon as it can. */
  reset(): void {
    if (!this.#open) return;
    this.close();
    this.process.enter(() => this.#handler?.onClose());
  }

  /** Closes this end as a crash does: some messages may be lost, and the close may be late. */
  crash(random: Random, delayMsMax: number): void {
    const unsent = chance(random, 500) ? between(random, 0, this.outgoing.length) : 0;
    this.vanish({ unsent, delayMs: chance(random, 300) ? millis(random, 0, delayMsMax) : 0 });
  }

  /** Closes this end so that the newest messages are lost, and the close arrives late. */
  vanish(options: { readonly unsent: number; readonly delayMs: number }): void {
    if (!this.#open) return;
    this.#markClosed();
    this.outgoing.dropNewest(options.unsent);
    this.outgoing.push(CLOSE, options.delayMs);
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

  #markClosed(): void {
    this.#open = false;
    this.#onEnd();
  }
}

interface InFlight {
  readonly item: unknown;
  due: number;
}

/** One direction of a stream: a queue in front of a link. */
export class Direction {
  readonly link: Link;
  /** The receiving end, once there is one. */
  far: StreamEnd | undefined;
  /** The items in flight, oldest first. */
  readonly #queue: InFlight[] = [];
  #waiting = false;
  #lastDue = 0;

  constructor(link: Link) {
    this.link = link;
  }

  get length(): number {
    return this.#queue.length;
  }

  /** Opens the stream. When that has arrived, `accept` returns the other end, or refuses. */
  connect(near: StreamEnd, back: Direction, accept: () => StreamEnd | undefined): void {
    back.far = near;
    const onArrival = (): void => {
      if (!near.isOpen) return;
      this.far = this.link.defect?.refusesDials === true ? undefined : accept();
      back.push(this.far === undefined ? CLOSE : OPENED);
    };
    this.push(new Connect(onArrival));
  }

  push(item: unknown, extraMs = 0): void {
    const due = this.link.clock.now() + this.link.drawLatencyMs() + extraMs;
    this.#lastDue = due > this.#lastDue ? due : this.#lastDue;
    const bytesPerMs = this.link.defect?.bytesPerMs;
    if (bytesPerMs !== undefined) {
      this.#lastDue += Math.ceil(bytesOf(item) / bytesPerMs);
      this.link.noteLate(this.#lastDue);
    }
    this.#queue.push({ item, due: this.#lastDue });
    if (!this.#waiting) this.#scheduleDelivery();
  }

  /** Drops the newest items in flight, except the one that opens the stream. */
  dropNewest(count: number): void {
    this.#queue.length = Math.max(this.#queue.length - count, this.#queue[0]?.item instanceof Connect ? 1 : 0);
  }

  /** True if the link does not carry the oldest item. */
  get #isBlocked(): boolean {
    const { isCut, defect } = this.link;
    if (isCut || defect === undefined) return isCut;
    if (defect.blocksStreams === true) return true;
    const item = this.#queue[0]?.item;
    return item instanceof Connect ? defect.dropsDials === true : bytesOf(item) > (defect.messageBytesMax ?? Number.POSITIVE_INFINITY);
  }

  #scheduleDelivery(): void {
    this.#waiting = true;
    if (this.#isBlocked) this.link.whenMended(this.#resume);
    else this.link.clock.setTimer((this.#queue[0] as InFlight).due - this.link.clock.now(), this.#deliver);
  }

  /** Resends the items that the link has held up. */
  readonly #resume = (): void => {
    this.#waiting = false;
    if (this.length === 0) return;
    const due = this.link.clock.now() + this.link.drawLatencyMs();
    for (const held of this.#queue) held.due = Math.max(held.due, due);
    if (this.#lastDue < due) this.#lastDue = due;
    this.#scheduleDelivery();
  };

  readonly #deliver = (): void => {
    this.#waiting = false;
    const now = this.link.clock.now();
    for (let next = this.#queue[0]; next !== undefined && next.due <= now && !this.#isBlocked; next = this.#queue[0]) {
      this.#queue.shift();
      this.#arrive(next.item);
    }
    if (this.length > 0 && !this.#waiting) this.#scheduleDelivery();
  };

  #arrive(item: unknown): void {
    if (item instanceof Marker) return item.onArrival();
    const far = this.far;
    if (far === undefined) return;
    if (far.process.isPaused) far.process.enter(() => far.take(item));
    else if (!far.process.hasEnded) far.take(item);
  }
}

/** The estimated size of a message or a txn, without its payload. */
const HEADER_BYTES = 20;

/** Returns the size of a chunk of bytes, or estimates that of a message between servers. */
function bytesOf(item: unknown): number {
  if (item instanceof Uint8Array) return item.length;
  if (typeof item === 'symbol' || item instanceof Marker) return 0;
  const message = item as Message;
  if ('run' in message) return message.run.payloads.reduce((sum, { length }) => sum + HEADER_BYTES + length, HEADER_BYTES);
  if ('bytes' in message) return HEADER_BYTES + message.bytes.length;
  return HEADER_BYTES + ('payload' in message ? message.payload.length : 0);
}
