/**
 * A `Transport` that passes its messages by `postMessage`, without `framed`.
 *
 * Every channel gets a `MessageChannel` of its own. So there are no channel numbers to mix up, and
 * a closed port tells the other end that the channel is gone.
 */
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { Channel, ChannelHandler, Message, Notification, Sid, Transport, TransportHandler } from '@quorate/zab';

/** The address book that all servers share: a port to the inbox of each running server. */
export type Directory = Map<Sid, MessagePort>;

/** An item in an inbox: a vote, or the far end of a new channel. */
type Envelope = { readonly from: Sid } & ({ readonly notification: Notification } | { readonly port: MessagePort });

export class PortTransport implements Transport {
  readonly #sid: Sid;
  readonly #directory: Directory;
  readonly #channels = new Set<PortChannel>();
  #inbox: MessagePort | undefined;

  constructor(sid: Sid, directory: Directory) {
    this.#sid = sid;
    this.#directory = directory;
  }

  start(handler: TransportHandler): void {
    const { port1: inbox, port2: address } = new MessageChannel();
    this.#directory.set(this.#sid, address);
    this.#inbox = inbox.on('message', (envelope: Envelope) => {
      if ('port' in envelope) {
        const channel = new PortChannel(envelope.port, this.#channels);
        if (this.#inbox === undefined) channel.close();
        else channel.listen(handler.onChannel(envelope.from, channel));
      } else if (this.#inbox !== undefined) {
        handler.onNotification(envelope.from, envelope.notification);
      }
    });
  }

  notify(to: Sid, notification: Notification): void {
    this.#addressOf(to)?.postMessage({ from: this.#sid, notification } satisfies Envelope);
  }

  open(to: Sid, handler: ChannelHandler): Channel {
    const { port1: near, port2: far } = new MessageChannel();
    const address = this.#addressOf(to);
    if (address === undefined) far.close();
    else address.postMessage({ from: this.#sid, port: far } satisfies Envelope, [far]);
    const channel = new PortChannel(near, this.#channels);
    channel.listen(handler);
    return channel;
  }

  stop(): void {
    if (this.#inbox === undefined) return;
    this.#directory.delete(this.#sid);
    this.#inbox.close();
    this.#inbox = undefined;
    for (const channel of this.#channels) channel.close();
  }

  #addressOf(sid: Sid): MessagePort | undefined {
    return this.#inbox === undefined ? undefined : this.#directory.get(sid);
  }
}

class PortChannel implements Channel {
  readonly #port: MessagePort;
  /** The transport's open channels. This one is open as long as it is in the set. */
  readonly #open: Set<PortChannel>;
  readonly #waitingForRoom: (() => void)[] = [];

  constructor(port: MessagePort, open: Set<PortChannel>) {
    this.#port = port;
    this.#open = open.add(this);
  }

  listen(handler: ChannelHandler): void {
    this.#port.on('message', (packet: Message | 'probe' | 'echo') => {
      if (!this.#open.has(this)) return;
      if (packet === 'probe') this.#port.postMessage('echo');
      else if (packet === 'echo') this.#waitingForRoom.shift()?.();
      else handler.onMessage(packet);
    });
    this.#port.on('close', () => {
      if (this.#open.delete(this)) handler.onClose();
    });
  }

  send(message: Message): void {
    if (this.#open.has(this)) this.#port.postMessage(message);
  }

  /** Sends a probe, since a port has no backpressure. Its echo means that the queue has drained. */
  awaitRoom(ready: () => void): void {
    if (!this.#open.has(this)) return;
    this.#waitingForRoom.push(ready);
    this.#port.postMessage('probe');
  }

  close(): void {
    if (this.#open.delete(this)) this.#port.close();
  }
}
