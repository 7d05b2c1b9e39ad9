import type { Clock } from '@quorate/ports/internal';
import { borrowing, refuseUnknown } from '@quorate/protocol/internal';
import { empty } from '../empty.js';
import type { Sid } from '../membership/config.js';
import type { Message, Notification } from '../messages.js';
import type { Channel, ChannelHandler, Transport, TransportHandler } from '../transport.js';

/**
 * A network inside one process. It delivers messages by reference and in order, one turn after they
 * are sent.
 *
 * Like a real partition, a partition here reports no error. Messages across it are held until it
 * heals, and then arrive on the channels that are still open.
 *
 * @example
 * const clock = new VirtualClock();
 * const network = new MemoryNetwork({ clock });
 * const [one, two] = [network.transport(1), network.transport(2)];
 * const received: string[] = [];
 * const handler = { onMessage: ({ type }: Message) => received.push(type), onClose() {} };
 * for (const transport of [one, two]) {
 *   transport.start({ onNotification() {}, onChannel: () => handler });
 * }
 * network.partition([[1], [2]]);
 * one.open(2, handler).send({ type: 'ACK', zxid: makeZxid(1, 1) });
 * clock.advance(1_000);
 * console.log(received.length); // → 0
 * network.heal();
 * clock.advance(1);
 * console.log(received.join()); // → ACK
 */
export class MemoryNetwork {
  readonly #clock: Clock;
  /** The group of each server while the network is partitioned. */
  #groups: ReadonlyMap<Sid, number> | undefined;
  /** The deliveries for the next turn, oldest first. */
  #queue: Delivery[] = [];
  /** This turn's deliveries, from `#head` on. Swapped with `#queue` to avoid allocations. */
  #due: Delivery[] = [];
  #head = 0;
  /** Deliveries held by a partition, oldest first. They precede queued ones on the same link. */
  #held: Delivery[] = [];
  #scheduled = false;

  constructor(options: { readonly clock: Clock }) {
    refuseUnknown('MemoryNetwork', options, { clock: true });
    this.#clock = options.clock;
  }

  /** Returns a new transport for server `sid`. Call it again when the server restarts. */
  transport(sid: Sid): Transport {
    return borrowing(new MemoryTransport(sid, this.#links));
  }

  /** Splits the network. A server reaches only its own group; an unlisted server is isolated. */
  partition(groups: readonly (readonly Sid[])[]): void {
    const byServer = new Map<Sid, number>();
    groups.forEach((group, index) => {
      for (const sid of group) {
        if (byServer.has(sid)) throw new TypeError(`server ${sid} is named twice: the groups of a partition do not overlap`);
        byServer.set(sid, index);
      }
    });
    this.#groups = byServer;
    this.#releaseHeld();
  }

  /** Ends a partition. */
  heal(): void {
    this.#groups = undefined;
    this.#releaseHeld();
  }

  /** Requeues the held deliveries ahead of everything that was sent later. */
  #releaseHeld(): void {
    if (this.#held.length === 0) return;
    this.#queue = [...this.#held, ...this.#due.slice(this.#head), ...this.#queue];
    this.#due = [];
    this.#head = 0;
    this.#held = [];
    this.#schedule();
  }

  readonly #links: Links = {
    members: new Map(),
    post: (delivery) => {
      this.#queue.push(delivery);
      this.#schedule();
    },
  };

  #schedule(): void {
    if (this.#scheduled) return;
    this.#scheduled = true;
    this.#clock.defer(this.#deliver);
  }

  /** Delivers the queued messages. Any replies wait for the next turn. */
  readonly #deliver = (): void => {
    this.#scheduled = false;
    // If a receiver threw in the last turn, the rest of that turn goes first.
    if (this.#due.length === 0) [this.#due, this.#queue] = [this.#queue, this.#due];
    while (this.#head < this.#due.length) {
      const delivery = this.#due[this.#head++] as Delivery;
      if (this.#isCut(delivery.from, delivery.to)) this.#held.push(delivery);
      else delivery.run();
    }
    empty(this.#due);
    this.#head = 0;
    if (this.#queue.length > 0) this.#schedule();
  };

  #isCut(a: Sid, b: Sid): boolean {
    const groups = this.#groups;
    if (groups === undefined || a === b) return false;
    const group = groups.get(a);
    return group === undefined || group !== groups.get(b);
  }
}

/** Something on its way from one server to another. */
interface Delivery {
  readonly from: Sid;
  readonly to: Sid;
  run(): void;
}

/** The delivery of a channel message. This is the hot path, so it allocates no closure. */
class Arrival implements Delivery {
  readonly from: Sid;
  readonly to: Sid;
  readonly #sender: ChannelEnd;
  readonly #message: Message;

  constructor(end: ChannelEnd, message: Message) {
    this.from = end.from;
    this.to = end.to;
    this.#sender = end;
    this.#message = message;
  }

  run(): void {
    this.#sender.arrive(this.#message);
  }
}

/** The parts of its network that a transport needs. */
interface Links {
  readonly members: Map<Sid, MemoryTransport>;
  post(delivery: Delivery): void;
}

class MemoryTransport implements Transport {
  readonly #sid: Sid;
  readonly #links: Links;
  readonly #ends = new Set<ChannelEnd>();
  #handler: TransportHandler | undefined;

  constructor(sid: Sid, links: Links) {
    this.#sid = sid;
    this.#links = links;
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
    this.#links.members.set(this.#sid, this);
  }

  notify(to: Sid, notification: Notification): void {
    const from = this.#sid;
    if (this.#handler === undefined) return;
    this.#links.post({ from, to, run: () => this.#links.members.get(to)?.receive(from, notification) });
  }

  open(to: Sid, handler: ChannelHandler): Channel {
    const near = new ChannelEnd(this.#sid, to, this.#links, this.#ends);
    near.handler = handler;
    this.#links.post({ from: this.#sid, to, run: () => this.#connect(near) });
    return near;
  }

  /** Connects a newly opened channel, or closes it if the other server is down. */
  #connect(near: ChannelEnd): void {
    if (this.#links.members.get(near.to)?.accept(near) === true) return;
    this.#links.post({ from: near.to, to: near.from, run: () => near.closed() });
  }

  receive(from: Sid, notification: Notification): void {
    this.#handler?.onNotification(from, notification);
  }

  /** Creates the far end of a new channel. Returns false if this transport has stopped. */
  accept(near: ChannelEnd): boolean {
    if (this.#handler === undefined) return false;
    const far = new ChannelEnd(near.to, near.from, this.#links, this.#ends);
    near.pair(far);
    far.pair(near);
    far.handler = this.#handler.onChannel(near.from, far);
    return true;
  }

  stop(): void {
    this.#handler = undefined;
    if (this.#links.members.get(this.#sid) === this) this.#links.members.delete(this.#sid);
    for (const end of [...this.#ends]) end.close();
  }
}

/** One end of an in-process channel. Messages sent before the far end exists wait for it. */
class ChannelEnd implements Channel {
  readonly from: Sid;
  readonly to: Sid;
  readonly #links: Links;
  readonly #siblings: Set<ChannelEnd>;
  handler: ChannelHandler | undefined;
  #far: ChannelEnd | undefined;
  #open = true;

  constructor(from: Sid, to: Sid, links: Links, siblings: Set<ChannelEnd>) {
    this.from = from;
    this.to = to;
    this.#links = links;
    this.#siblings = siblings;
    siblings.add(this);
  }

  pair(far: ChannelEnd): void {
    this.#far = far;
  }

  send(message: Message): void {
    if (this.#open) this.#links.post(new Arrival(this, message));
  }

  /** Hands a message from this end to the far end. */
  arrive(message: Message): void {
    this.#far?.receive(message);
  }

  /** Calls `ready` once everything sent so far has arrived. */
  awaitRoom(ready: () => void): void {
    const tell = (): void => {
      if (this.#open) ready();
    };
    if (this.#open) this.#links.post({ from: this.from, to: this.to, run: tell });
  }

  close(): void {
    if (!this.#open) return;
    this.#markClosed();
    this.#links.post({ from: this.from, to: this.to, run: () => this.#far?.closed() });
  }

  /** Reports that the other end has closed or was unreachable. */
  closed(): void {
    if (!this.#open) return;
    this.#markClosed();
    this.handler?.onClose();
  }

  receive(message: Message): void {
    if (this.#open) this.handler?.onMessage(message);
  }

  #markClosed(): void {
    this.#open = false;
    this.#siblings.delete(this);
  }
}
