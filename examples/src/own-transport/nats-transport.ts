/**
 * A `ByteTransport` over a NATS broker. Wrapped in `framed`, it passes `transportSuite`.
 *
 * Each server subscribes to one subject. NATS loses messages while a client is disconnected, so a
 * reconnection closes all channels. `framed` notices any other gap, and a peer that never answers.
 */
import { randomUUID } from 'node:crypto';
import type { NatsConnection, Subscription } from '@nats-io/transport-node';
import type { ByteChannel, ByteChannelHandler, ByteTransport, Sid } from 'quorate/zab';

/** The size of the largest message. NATS allows 1 MiB by default. */
const CHUNK_BYTES_MAX = 256 * 1024;

type Kind = 'open' | 'data' | 'probe' | 'echo' | 'close';

interface End {
  readonly peer: Sid;
  readonly waitingForRoom: (() => void)[];
  handler?: ByteChannelHandler;
}

export class NatsTransport implements ByteTransport {
  readonly #nats: NatsConnection;
  readonly #ensemble: string;
  readonly #sid: Sid;
  /** The open channels. Their ids are random, so a restarted server repeats none. */
  readonly #ends = new Map<string, End>();
  #subscription: Subscription | undefined;

  /** @param ensemble the first token of the subjects. */
  constructor(nats: NatsConnection, ensemble: string, sid: Sid) {
    this.#nats = nats;
    this.#ensemble = ensemble;
    this.#sid = sid;
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    this.#subscription = this.#nats.subscribe(`${this.#ensemble}.${this.#sid}.*.*.*`, {
      callback: (error, { subject, data }) => {
        if (error !== null || this.#subscription === undefined) return;
        const [from, id, kind] = subject.split('.').slice(-3) as [string, string, Kind];
        if (kind !== 'open') return this.#receive(Number(from), id, kind, data);
        const end: End = { peer: Number(from), waitingForRoom: [] };
        end.handler = accept(this.#add(id, end));
      },
    });
    void this.#closeAfterReconnections();
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const id = randomUUID();
    this.#publish(to, id, 'open');
    return this.#add(id, { peer: to, waitingForRoom: [], handler });
  }

  stop(): void {
    for (const id of this.#ends.keys()) this.#close(id);
    this.#subscription?.unsubscribe();
    this.#subscription = undefined;
  }

  #add(id: string, end: End): ByteChannel {
    this.#ends.set(id, end);
    return {
      send: (bytes) => {
        if (!this.#ends.has(id)) return;
        for (let at = 0; at < bytes.length; at += CHUNK_BYTES_MAX)
          this.#publish(end.peer, id, 'data', bytes.subarray(at, at + CHUNK_BYTES_MAX));
      },
      // The echo of a probe means that everything before it has arrived.
      awaitRoom: (ready) => {
        if (!this.#ends.has(id)) return;
        end.waitingForRoom.push(ready);
        this.#publish(end.peer, id, 'probe');
      },
      close: () => void this.#close(id),
    };
  }

  #receive(from: Sid, id: string, kind: Kind, data: Uint8Array): void {
    const end = this.#ends.get(id);
    if (kind === 'close') {
      this.#ends.delete(id);
      end?.handler?.onClose();
    } else if (end === undefined) {
      // The sender has missed the close, or this server has restarted.
      this.#publish(from, id, 'close');
    } else if (kind === 'probe') this.#publish(from, id, 'echo');
    else if (kind === 'echo') end.waitingForRoom.shift()?.();
    else end.handler?.onBytes(data);
  }

  #close(id: string): End | undefined {
    const end = this.#ends.get(id);
    this.#ends.delete(id);
    if (end !== undefined) this.#publish(end.peer, id, 'close');
    return end;
  }

  async #closeAfterReconnections(): Promise<void> {
    for await (const { type } of this.#nats.status()) {
      if (this.#subscription === undefined) return;
      if (type === 'reconnect') for (const id of [...this.#ends.keys()]) this.#close(id)?.handler?.onClose();
    }
  }

  #publish(to: Sid, id: string, kind: Kind, data?: Uint8Array): void {
    if (this.#subscription !== undefined && !this.#nats.isClosed())
      this.#nats.publish(`${this.#ensemble}.${to}.${this.#sid}.${id}.${kind}`, data);
  }
}
