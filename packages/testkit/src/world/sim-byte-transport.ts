/**
 * Byte channels over the simulated network for one server process, and the Zab transport that
 * `framed` builds on them.
 *
 * The bytes of one turn are joined and split at random positions, so a connection can end in the
 * middle of a frame. The channels keep their contract unless `faultRate` is set.
 */

import { type Random, randomBelow } from '@quorate/ports';
import { concatBytes } from '@quorate/protocol/internal';
import type { FramedOptions } from '@quorate/zab';
import { type ByteChannel, type ByteChannelHandler, type ByteTransport, framed, type Sid, type Transport } from '@quorate/zab';
import { type ByteFault, type ByteFaultRate, drawFault, flipped, splitWrongly } from './byte-faults.js';
import { between, chance, pick } from './random-streams.js';
import { hostOf, type SimNetwork } from './sim-network.js';
import type { SimProcess } from './sim-process.js';
import type { StreamEnd, StreamHandler } from './stream.js';

export interface SimByteTransportOptions {
  readonly sid: Sid;
  readonly network: SimNetwork;
  readonly process: SimProcess;
  readonly random: Random;
  /** The rate of contract violations; none if absent. */
  readonly faultRate?: ByteFaultRate;
  /** Called when a channel breaks its contract. */
  readonly onByteFault?: (fault: ByteFault) => void;
}

/** Returns a `Transport` that uses the real codec, frames and handshakes on simulated bytes. */
export function simFramedTransport(
  options: SimByteTransportOptions & Pick<FramedOptions, 'ensembleId' | 'answerTimeoutMs' | 'onViolation'>,
): Transport {
  const { sid, ensembleId, process, random, answerTimeoutMs, onViolation } = options;
  return framed(new SimByteTransport(options), { sid, ensembleId, clock: process, random, answerTimeoutMs, onViolation });
}

type Stream = StreamEnd<Uint8Array, Uint8Array>;

const SERVICE = 'wire';

/** The share of faulty channels that repeat their last chunk after closing, per thousand. */
const LATE_PERMILLE = 250;

export class SimByteTransport implements ByteTransport {
  readonly #options: SimByteTransportOptions;
  /** The channels that are open. */
  readonly #channels = new Set<SimByteChannel>();

  constructor(options: SimByteTransportOptions) {
    this.#options = options;
  }

  get #address(): string {
    return `${hostOf(this.#options.sid)}/${SERVICE}`;
  }

  start(accept: (channel: ByteChannel) => ByteChannelHandler): void {
    const { network, process } = this.#options;
    network.listen<Uint8Array, Uint8Array>(this.#address, process, (_from, end) => {
      const channel = this.#addChannel(end);
      return this.#createReceiver(channel, accept(channel));
    });
  }

  open(to: Sid, handler: ByteChannelHandler): ByteChannel {
    const { sid, network, process } = this.#options;
    // The network calls back only after `dial` has returned.
    const receiver: StreamHandler<Uint8Array> = {
      onMessage: (bytes) => inner.onMessage(bytes),
      onClose: () => inner.onClose(),
    };
    const end = network.dial<Uint8Array, Uint8Array>({ from: hostOf(sid), process, to: hostOf(to), service: SERVICE, handler: receiver });
    const channel = this.#addChannel(end);
    const inner = this.#createReceiver(channel, handler);
    return channel;
  }

  /** Simulates a crash. */
  stop(): void {
    const { network, process, random } = this.#options;
    network.unlisten(this.#address, process);
    for (const { end } of this.#channels) end.crash(random, 4000);
    this.#channels.clear();
  }

  #addChannel(end: Stream): SimByteChannel {
    const channel = new SimByteChannel(end, this.#channels, this.#options);
    this.#channels.add(channel);
    return channel;
  }

  /** Forwards a stream's events to the handler. A faulty channel may add bytes after the close. */
  #createReceiver(channel: SimByteChannel, handler: ByteChannelHandler): StreamHandler<Uint8Array> {
    const { faultRate, random, process, onByteFault } = this.#options;
    let last: Uint8Array | undefined;
    return {
      onMessage: (bytes) => {
        last = bytes;
        handler.onBytes(bytes);
      },
      onClose: () => {
        this.#channels.delete(channel);
        handler.onClose();
        if (last === undefined || faultRate === undefined || faultRate.permille === 0 || !chance(random, LATE_PERMILLE)) return;
        const bytes = last;
        onByteFault?.('late');
        process.defer(() => handler.onBytes(bytes));
      },
    };
  }
}

class SimByteChannel implements ByteChannel {
  readonly end: Stream;
  readonly #siblings: Set<SimByteChannel>;
  readonly #options: SimByteTransportOptions;
  /** The bytes that were sent in this turn. */
  #pending: Uint8Array[] = [];
  /** A chunk that is held back so that the next one overtakes it. */
  #held: Uint8Array | undefined;
  #isSilenced = false;

  constructor(end: Stream, siblings: Set<SimByteChannel>, options: SimByteTransportOptions) {
    this.end = end;
    this.#siblings = siblings;
    this.#options = options;
  }

  send(bytes: Uint8Array): void {
    if (!this.end.isOpen) return;
    this.#pending.push(bytes);
    if (this.#pending.length === 1) this.#options.process.defer(() => this.#flush());
  }

  awaitRoom(ready: () => void): void {
    this.#flush();
    this.end.awaitRoom(ready);
  }

  close(): void {
    this.#flush();
    this.#siblings.delete(this);
    this.end.close();
  }

  #flush(): void {
    if (this.#pending.length === 0) return;
    const bytes = concatBytes(this.#pending);
    this.#pending = [];
    for (const chunk of cut(this.#options.random, bytes)) this.#sendChunk(chunk);
  }

  #sendChunk(chunk: Uint8Array): void {
    const { faultRate, random } = this.#options;
    const fault = faultRate === undefined ? undefined : drawFault(random, faultRate);
    // The silence ends when the faults end.
    if (this.#isSilenced && faultRate?.permille !== 0) return;
    this.#isSilenced = false;
    const held = this.#held;
    this.#held = undefined;
    if (fault === undefined) this.end.send(chunk);
    else this.#sendFaulty(chunk, fault);
    if (held !== undefined) this.end.send(held);
  }

  #sendFaulty(chunk: Uint8Array, fault: ByteFault): void {
    const { random, onByteFault } = this.#options;
    onByteFault?.(fault);
    switch (fault) {
      case 'doubled':
        this.end.send(chunk);
        this.end.send(chunk);
        return;
      case 'swapped':
        this.#held = chunk;
        return;
      case 'flipped':
        return this.end.send(flipped(random, chunk));
      case 'cross-wired':
        return this.#pickOtherChannel()?.end.send(chunk);
      case 'split wrongly':
        for (const part of splitWrongly(random, chunk)) this.end.send(part);
        return;
      case 'silenced':
        this.#isSilenced = true;
        return;
      case 'lost':
      case 'late':
        return;
    }
  }

  #pickOtherChannel(): SimByteChannel | undefined {
    const others = [...this.#siblings].filter((sibling) => sibling !== this);
    return others.length === 0 ? undefined : pick(this.#options.random, others);
  }
}

/** The share of turns whose bytes are split into several chunks, per thousand. */
const CUT_PERMILLE = 300;

/** Splits the bytes into one to four chunks. */
function cut(random: Random, bytes: Uint8Array): readonly Uint8Array[] {
  const chunks: Uint8Array[] = [];
  let rest = bytes;
  for (let cuts = chance(random, CUT_PERMILLE) ? between(random, 1, 3) : 0; cuts > 0 && rest.length > 1; cuts--) {
    const at = 1 + randomBelow(random, rest.length - 1);
    chunks.push(rest.subarray(0, at));
    rest = rest.subarray(at);
  }
  chunks.push(rest);
  return chunks;
}
