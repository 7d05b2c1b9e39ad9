import { borrowing } from '@quorate/protocol/internal';
import type { Channel, ChannelHandler, Message, Notification, Sid, Transport, TransportHandler } from '@quorate/zab';
import { getOrAdd } from '../get-or-add.js';
import type { Link } from './link.js';
import type { SimByteTransportOptions } from './sim-byte-transport.js';
import { hostOf } from './sim-network.js';
import type { StreamEnd } from './stream.js';

interface SimTransportOptions extends Pick<SimByteTransportOptions, 'sid' | 'network' | 'process' | 'random'> {
  /** The current transport of each running server. */
  readonly transports: Map<Sid, SimTransport>;
}

/** A `Transport` over the simulated network, for one server process. */
export class SimTransport implements Transport {
  readonly #options: SimTransportOptions;
  readonly #ends = new Set<StreamEnd<Message, Message>>();
  readonly #links = new Map<Sid, Link>();
  #handler: TransportHandler | undefined;

  constructor(options: SimTransportOptions) {
    this.#options = options;
    borrowing(this);
  }

  start(handler: TransportHandler): void {
    const { sid, network, process, transports } = this.#options;
    this.#handler = handler;
    transports.set(sid, this);
    network.listen<Message, Message>(`${hostOf(sid)}/peer`, process, (from, end) => {
      this.#ends.add(end);
      return handler.onChannel(Number(from.slice(1)), end);
    });
  }

  notify(to: Sid, notification: Notification): void {
    const { sid, network, transports } = this.#options;
    const link = getOrAdd(this.#links, to, () => network.link(hostOf(sid), hostOf(to)));
    network.datagram(link, () => transports.get(to)?.receive(sid, notification));
  }

  open(to: Sid, handler: ChannelHandler): Channel {
    const { sid, network, process } = this.#options;
    const onEnd = (): void => void this.#ends.delete(end);
    const end = network.dial<Message, Message>({ from: hostOf(sid), process, to: hostOf(to), service: 'peer', handler, onEnd });
    this.#ends.add(end);
    return end;
  }

  receive(from: Sid, notification: Notification): void {
    this.#options.process.enter(() => this.#handler?.onNotification(from, notification));
  }

  /** Simulates a crash. */
  stop(): void {
    const { sid, network, process, random, transports } = this.#options;
    this.#handler = undefined;
    network.unlisten(`${hostOf(sid)}/peer`, process);
    if (transports.get(sid) === this) transports.delete(sid);
    for (const end of this.#ends) end.crash(random, 4000);
    this.#ends.clear();
  }
}
