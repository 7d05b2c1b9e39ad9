import type { Clock, Random } from '@quorate/ports/internal';
import { borrowing, JuteWriter, refuseUnknown } from '@quorate/protocol/internal';
import { type Config, checkSid, type Sid } from '../membership/config.js';
import type { Notification } from '../messages.js';
import type { Channel, ChannelHandler, Transport, TransportHandler } from '../transport.js';
import type { ByteTransport, MediumState } from './byte-transport.js';
import { ElectionSender } from './election-sender.js';
import { PAYLOAD_BYTES_MAX } from './frame.js';
import { FramedChannel } from './framed-channel.js';
import { EMPTY, FramedLink, type LinkContext } from './framed-link.js';
import { checkEnsembleId, decodeNotification } from './message-codec.js';
import { bodyEncoder } from './message-encoder.js';
import type { WireViolation } from './violation.js';

export interface FramedOptions {
  /** This server's sid. */
  readonly sid: Sid;
  /** This server's ensemble. Peers of other ensembles are refused. If empty, all are accepted. */
  readonly ensembleId?: string | undefined;
  readonly clock: Clock;
  /** The source of connection nonces. */
  readonly random: Random;
  /**
   * The timeout for a handshake and for the acknowledgement of a notification. Default: 5,000, like
   * ZooKeeper's `cnxTimeout`. Open learner channels rely on Zab's heartbeats instead.
   */
  readonly answerTimeoutMs?: number | undefined;
  /** Called when a byte channel breaks its contract. The channel is then closed. */
  readonly onViolation?: ((violation: WireViolation) => void) | undefined;
}

const ANSWER_TIMEOUT_MS_DEFAULT = 5000;

/**
 * Builds a Zab transport from a byte transport.
 *
 * Every frame carries a connection nonce, a sequence number and checksums. They detect loss,
 * duplication, reordering, corruption, crossed connections, wrong splits and delivery after a
 * close. Each such fault is reported and closes the channel.
 *
 * This is no defence against an attacker. For that, use TLS in the byte transport.
 *
 * @throws RangeError if the ensemble's name is too long.
 *
 * @example
 * const clock = new VirtualClock();
 * const bytes = new MemoryByteNetwork({ clock }); // or your own
 * const handler = { onMessage: ({ type }: Message) => console.log(type), onClose() {} };
 * function start(sid: Sid): Transport {
 *   const options = { sid, clock, random: realRandom, onViolation: console.warn };
 *   const transport = framed(bytes.transport(sid), options);
 *   transport.start({ onNotification() {}, onChannel: () => handler });
 *   return transport;
 * }
 * start(2);
 * start(1).open(2, handler).send({ type: 'ACK', zxid: makeZxid(1, 1) });
 * clock.advance(1); // → ACK
 */
export function framed(bytes: ByteTransport, options: FramedOptions): Transport {
  refuseUnknown('framed', options, { sid: true, ensembleId: true, clock: true, random: true, answerTimeoutMs: true, onViolation: true });
  checkSid(options.sid);
  return borrowing(new FramedTransport(bytes, options));
}

/** Returns undefined unless the transport is `framed` around `multiplexed`. */
export function mediumStateOf(transport: Transport): MediumState | undefined {
  return (transport as Partial<FramedTransport>).mediumState;
}

class FramedTransport implements Transport {
  readonly payloadBytesMax = PAYLOAD_BYTES_MAX;
  readonly #bytes: ByteTransport;
  readonly #context: Required<LinkContext>;
  readonly #writer = new JuteWriter();
  readonly #encoder = bodyEncoder();
  readonly #senders = new Map<Sid, ElectionSender>();
  /** The latest election channel from each peer. It may be closed. */
  readonly #electors = new Map<Sid, FramedLink>();
  #handler: TransportHandler | undefined;
  #stopped = false;

  constructor(bytes: ByteTransport, options: FramedOptions) {
    const { sid, ensembleId = '', clock, random, answerTimeoutMs = ANSWER_TIMEOUT_MS_DEFAULT, onViolation } = options;
    checkEnsembleId(ensembleId);
    this.#bytes = bytes;
    this.#context = {
      sid,
      ensembleId,
      clock,
      random,
      answerTimeoutMs,
      isForClients: false,
      links: new Set(),
      onAccepted: (link) => (link.purpose === 'LEARNER' ? this.#acceptLearner(link) : this.#acceptElector(link)),
      onViolation: (violation) => {
        if (!this.#stopped) onViolation?.(violation);
      },
    };
  }

  get mediumState(): MediumState | undefined {
    return this.#bytes.mediumState;
  }

  start(handler: TransportHandler): void {
    this.#stopped = false;
    this.#handler = handler;
    this.#bytes.start((channel) => FramedLink.accept(this.#context, channel));
  }

  notify(to: Sid, notification: Notification): void {
    if (this.#stopped) return;
    let sender = this.#senders.get(to);
    if (sender === undefined) {
      sender = this.#createSender(to);
      this.#senders.set(to, sender);
    }
    sender.send(notification);
  }

  open(to: Sid, handler: ChannelHandler): Channel {
    // A stopped transport reports nothing, and must leave no timer of a handshake.
    if (this.#stopped) return { send() {}, awaitRoom() {}, close() {} };
    const channel = new FramedChannel(FramedLink.open(this.#context, this.#bytes, { peer: to, purpose: 'LEARNER' }), this.#encoder);
    channel.handle(handler);
    return channel;
  }

  setConfigs(configs: readonly Config[]): void {
    this.#bytes.setConfigs?.(configs);
  }

  stop(): void {
    this.#stopped = true;
    for (const sender of this.#senders.values()) sender.stop();
    this.#senders.clear();
    for (const link of [...this.#context.links]) link.abandon();
    this.#bytes.stop();
  }

  #createSender(to: Sid): ElectionSender {
    const { clock, answerTimeoutMs } = this.#context;
    const open = () => FramedLink.open(this.#context, this.#bytes, { peer: to, purpose: 'ELECTION' });
    return new ElectionSender({ clock, answerTimeoutMs, writer: this.#writer, open });
  }

  #acceptLearner(link: FramedLink): void {
    const channel = new FramedChannel(link, this.#encoder);
    channel.handle((this.#handler as TransportHandler).onChannel(link.peer, channel));
  }

  /** Replaces a peer's election channel. Stale notifications on the old channel are dropped. */
  #acceptElector(link: FramedLink): void {
    this.#electors.get(link.peer)?.close();
    this.#electors.set(link.peer, link);
    link.handle({ onBody: (body) => this.#onNotification(link, body) });
  }

  #onNotification(link: FramedLink, body: Uint8Array): void {
    const notification = link.decode(body, decodeNotification);
    if (notification === undefined) return;
    link.send(EMPTY);
    this.#handler?.onNotification(link.peer, notification);
  }
}
