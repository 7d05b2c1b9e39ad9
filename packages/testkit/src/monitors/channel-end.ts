/**
 * The ends of channels, and which of them belong together.
 *
 * A transport does not say which `open` has caused an `onChannel`, and a server begins all its
 * channels with the same message. So the pairs are inferred from the traffic, and revised as it
 * goes on. A message is wrong only if no choice of pairs explains it.
 */
import type { Zxid } from '@quorate/protocol';
import type { Channel, ChannelHandler, Message, Sid, Transport, TransportHandler } from '@quorate/zab';
import { isEqual } from '../check/difference.js';

/** One server, from the start of its transport to its stop. */
export interface TestedServer {
  readonly sid: Sid;
  readonly transport: Transport;
  isStopped: boolean;
  /** The callbacks of the real server above the transport, if there is one. */
  handler?: TransportHandler | undefined;
}

/** One end of a channel. */
export class End {
  readonly server: TestedServer;
  readonly to: Sid;
  readonly sent: Message[] = [];
  readonly received: Message[] = [];
  readonly #openedAs: number | undefined;
  /** The end whose messages arrive here. Invariant: `this.#source.#target === this`. */
  #source: End | undefined;
  #target: End | undefined;
  channel: Channel | undefined;
  /** The callbacks of the server or the test that uses this end. */
  handler: Partial<ChannelHandler> | undefined;
  closedBy: 'close()' | 'onClose' | 'stop()' | undefined;
  /** True if the transport may close the channel although neither end has. */
  mayClose = false;
  /** The number of calls of `awaitRoom` that have not called back. */
  waiters = 0;

  /** @param number the number of the channel, if this end has opened it. */
  constructor(server: TestedServer, to: Sid, number?: number) {
    this.server = server;
    this.to = to;
    this.#openedAs = number;
  }

  get isOpener(): boolean {
    return this.#openedAs !== undefined;
  }

  get isOpen(): boolean {
    return this.closedBy === undefined;
  }

  /** The other end, known once the first message has arrived. */
  get peer(): End | undefined {
    return this.#source ?? this.#target;
  }

  /** The channel's number in failure messages; 0 until an accepted end has been paired. */
  get number(): number {
    return this.#openedAs ?? this.peer?.number ?? 0;
  }

  get route(): string {
    return `server ${this.server.sid} → ${this.to}, channel ${this.number}`;
  }

  /** The number of this end's messages that have arrived. */
  get arrived(): number {
    return this.peer?.received.length ?? 0;
  }

  get isDelivered(): boolean {
    return this.arrived >= this.sent.length;
  }

  /** Returns true if one end has opened a channel to the server at which the other has accepted. */
  leadsTo(other: End): boolean {
    return this.isOpener !== other.isOpener && this.to === other.server.sid && other.to === this.server.sid;
  }

  /** Returns true if the traffic so far allows that the two ends are those of one channel. */
  fits(other: End): boolean {
    return this.leadsTo(other) && isPrefix(this.received, other.sent) && isPrefix(other.received, this.sent);
  }

  /** Records a message. Returns false if it is not the next one of any end that could send it. */
  receive(message: Message, ends: readonly End[]): boolean {
    const at = this.received.push(message) - 1;
    const source = this.#source;
    if (source !== undefined && isEqual(message, source.sent[at])) return true;
    for (const end of ends) if (end.leadsTo(this)) splitRun(end.sent, at, message);
    if (source !== undefined) source.#target = undefined;
    if (this.#findSource(ends.toReversed(), new Set())) return true;
    if (source !== undefined) source.#target = this;
    return false;
  }

  /** Takes a source, from another end if that finds a new one: an augmenting path of a matching. */
  #findSource(ends: readonly End[], tried: Set<End>): boolean {
    for (const end of ends) {
      if (tried.has(end) || !this.fits(end)) continue;
      tried.add(end);
      if (end.#target !== undefined && !end.#target.#findSource(ends, tried)) continue;
      this.#source = end;
      end.#target = this;
      return true;
    }
    return false;
  }
}

function isPrefix(received: readonly Message[], sent: readonly Message[]): boolean {
  return received.length <= sent.length && received.every((message, at) => isEqual(message, sent[at]));
}

/** Splits `sent[at]` if `arrived` has only the first txns of its run. A transport may do that. */
function splitRun(sent: Message[], at: number, arrived: Message): void {
  const whole = sent[at];
  if (whole === undefined || !('run' in whole) || arrived?.type !== whole.type) return;
  const { zxid, payloads } = whole.run;
  const count = arrived.run?.payloads?.length;
  const head = { ...whole, run: { zxid, payloads: payloads.slice(0, count) } };
  if (count > 0 && count < payloads.length && isEqual(arrived, head))
    sent.splice(at, 1, head, { ...whole, run: { zxid: (zxid + count) as Zxid, payloads: payloads.slice(count) } });
}
