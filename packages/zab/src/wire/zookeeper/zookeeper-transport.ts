import type { Clock, Random, Timer } from '@quorate/ports/internal';
import {
  borrowing,
  encodeUtf8,
  handOutTo,
  hostPort,
  isProtocolError,
  JuteWriter,
  membersOf,
  refuseUnknown,
} from '@quorate/protocol/internal';
import type { Config, Sid } from '../../membership/config.js';
import type { Notification } from '../../messages.js';
import type { Channel, ChannelHandler, Transport, TransportHandler } from '../../transport.js';
import { ByteQueue } from '../byte-queue.js';
import type { ByteChannelHandler } from '../byte-transport.js';
import { PAYLOAD_BYTES_MAX } from '../frame.js';
import type { WireViolation } from '../violation.js';
import { ElectionPeer } from './election-peer.js';
import { packetEncoder } from './packet-encoder.js';
import type { PacketContext, PacketLink } from './packet-link.js';
import type { AcceptedStream, PeerStreams } from './peer-streams.js';
import { takeElectionHello } from './zookeeper-election.js';
import { LeaderEnd } from './zookeeper-leader.js';
import { LearnerEnd } from './zookeeper-learner.js';
import type { ZookeeperPayloads } from './zookeeper-payloads.js';

export interface ZookeeperWireOptions {
  /** This server's sid. */
  readonly sid: Sid;
  /** All servers of the ensemble. A static ensemble refuses any other sid. */
  readonly peers: Iterable<Sid>;
  /**
   * True to accept non-members even before a configuration is recorded, and to learn configurations
   * from Apache servers. Default: false.
   */
  readonly reconfigEnabled?: boolean | undefined;
  /** This server's election address, as `host:port`. Apache servers expect it in the hello. */
  readonly electionAddress: string;
  /** The config to send until one is recorded, as `QuorumMaj.toString` writes it. Optional. */
  readonly configText?: string;
  readonly clock: Clock;
  /** The source of jitter for reconnection delays. */
  readonly random: Random;
  /** The conversions for Apache servers. Without them, this server follows no Apache leader. */
  readonly payloads?: ZookeeperPayloads;
  /** The timeout for an incoming hello. Default: 5,000, like ZooKeeper's `cnxTimeout`. */
  readonly answerTimeoutMs?: number;
  /** Called when a peer breaks the wire protocol. Its connection is then closed. */
  readonly onViolation?: (violation: WireViolation) => void;
}

/** The state that all connections of a server share. */
export interface ZookeeperContext extends PacketContext {
  readonly sid: Sid;
  readonly clock: Clock;
  readonly answerTimeoutMs: number;
  readonly payloads: ZookeeperPayloads | undefined;
  /** Returns true if a server with this sid may connect. */
  admits(sid: Sid): boolean;
  acceptLearner(from: Sid, channel: Channel): ChannelHandler;
}

const ANSWER_TIMEOUT_MS_DEFAULT = 5_000;

/**
 * Builds a Zab transport that speaks ZooKeeper's peer protocol, over an election stream and a
 * quorum stream to each server. Quorate servers use it among themselves, and to elect and follow
 * Apache servers (docs/decisions/servers.md#apache-peers).
 *
 * This protocol detects neither lost nor corrupt bytes, and authenticates nobody. It relies on TCP,
 * TLS and `AuthenticatedStreams` for that.
 */
export function zookeeperWire(streams: PeerStreams, options: ZookeeperWireOptions): Transport {
  refuseUnknown('zookeeperWire', options, {
    sid: true,
    peers: true,
    reconfigEnabled: true,
    electionAddress: true,
    configText: true,
    clock: true,
    random: true,
    payloads: true,
    answerTimeoutMs: true,
    onViolation: true,
  });
  return borrowing(new ZookeeperTransport(streams, options));
}

class ZookeeperTransport implements Transport {
  readonly payloadBytesMax = PAYLOAD_BYTES_MAX;
  readonly #streams: PeerStreams;
  readonly #options: ZookeeperWireOptions;
  readonly #context: ZookeeperContext;
  /** The election connections, made on demand. There are at most 254 sids. */
  readonly #electors = new Map<Sid, ElectionPeer>();
  /** The address in each server's last election hello. */
  readonly #announced = new Map<Sid, string>();
  #members: ReadonlySet<Sid>;
  /** True if the members can change, so that a non-member may be joining or leaving. */
  #isDynamic: boolean;
  #electionAddress: string;
  /** The timeouts of incoming election streams that have not sent their hello. */
  readonly #strangers = new Set<Timer>();
  #handler: TransportHandler | undefined;
  #stopped = false;

  constructor(streams: PeerStreams, options: ZookeeperWireOptions) {
    const { sid, peers, clock, payloads, answerTimeoutMs = ANSWER_TIMEOUT_MS_DEFAULT, onViolation } = options;
    this.#streams = streams;
    this.#options = options;
    this.#members = new Set(peers);
    this.#isDynamic = options.reconfigEnabled ?? false;
    this.#electionAddress = options.electionAddress;
    this.#context = {
      sid,
      clock,
      answerTimeoutMs,
      payloads,
      writer: new JuteWriter(),
      encoder: packetEncoder(),
      handOut: handOutTo(streams),
      links: new Set<PacketLink>(),
      admits: (peer) => peer !== sid && (this.#isDynamic || this.#members.has(peer)),
      acceptLearner: (from, channel) => (this.#handler as TransportHandler).onChannel(from, channel),
      onViolation: (violation) => {
        if (!this.#stopped) onViolation?.(violation);
      },
    };
  }

  start(handler: TransportHandler): void {
    this.#stopped = false;
    this.#handler = handler;
    this.#streams.start((stream) =>
      stream.purpose === 'ELECTION' ? this.#acceptElector(stream) : new LeaderEnd(this.#context, stream).link,
    );
  }

  notify(to: Sid, notification: Notification): void {
    if (!this.#stopped) this.#electorOf(to)?.send(notification);
  }

  open(to: Sid, handler: ChannelHandler): Channel {
    const end = new LearnerEnd(this.#context, to, handler);
    end.link.carry(this.#streams.open(to, 'LEARNER', end.link));
    return end;
  }

  setConfigs(configs: readonly Config[]): void {
    this.#isDynamic = true;
    this.#members = new Set(configs.flatMap(membersOf));
    this.#streams.setConfigs?.(configs);
    const own = configs[0]?.addresses?.get(this.#context.sid);
    if (own !== undefined) this.#electionAddress = hostPort(own.host, own.electionPort);
  }

  stop(): void {
    this.#stopped = true;
    for (const elector of this.#electors.values()) elector.stop();
    this.#electors.clear();
    for (const timer of this.#strangers) timer.cancel();
    for (const link of [...this.#context.links]) link.abandon();
    this.#streams.stop();
  }

  #electorOf(peer: Sid): ElectionPeer | undefined {
    if (!this.#electors.has(peer) && this.#context.admits(peer)) this.#electors.set(peer, this.#createElector(peer));
    return this.#electors.get(peer);
  }

  #createElector(peer: Sid): ElectionPeer {
    const { sid, configText = '', reconfigEnabled = false, random } = this.#options;
    const { clock, writer, answerTimeoutMs } = this.#context;
    return new ElectionPeer({
      sid,
      peer,
      address: () => this.#electionAddress,
      config: encodeUtf8(configText),
      reconfigEnabled,
      clock,
      random,
      writer,
      answerTimeoutMs,
      open: (handler) => this.#streams.open(peer, 'ELECTION', handler, this.#takeAnnounced(peer)),
      onNotification: (notification) => {
        if (!this.#stopped) this.#handler?.onNotification(peer, notification);
      },
      onBadMessage: (message) => this.#context.onViolation({ rule: 'BAD_MESSAGE', message, peer, purpose: 'ELECTION' }),
    });
  }

  /**
   * Returns the address at which a peer has asked to be dialled. A member may have moved while this
   * server was down, so its announcement counts for one attempt.
   */
  #takeAnnounced(peer: Sid): string | undefined {
    const address = this.#announced.get(peer);
    if (this.#members.has(peer)) this.#announced.delete(peer);
    return this.#isDynamic ? address : undefined;
  }

  /**
   * Accepts a connection to the election port, and buffers its bytes until the hello is complete.
   */
  #acceptElector(stream: AcceptedStream): ByteChannelHandler {
    const { clock, answerTimeoutMs } = this.#context;
    const queue = new ByteQueue();
    let taker: ByteChannelHandler | undefined;
    let refused = false;
    const timer = clock.setTimer(answerTimeoutMs, () => end());
    this.#strangers.add(timer);
    const known = (): void => {
      timer.cancel();
      this.#strangers.delete(timer);
    };
    const end = (): void => {
      known();
      refused = true;
      stream.close();
    };
    return {
      onBytes: (bytes) => {
        if (refused || this.#stopped) return;
        if (taker !== undefined) return taker.onBytes(bytes);
        queue.push(bytes);
        const elector = this.#electorIn(queue, stream);
        if (elector === undefined) return;
        if (elector !== 'REFUSED') taker = elector.accept(stream, queue);
        if (taker === undefined) return end();
        known();
        taker.onBytes(NOTHING);
      },
      onClose: () => {
        known();
        taker?.onClose();
      },
    };
  }

  /** Returns the peer that has connected, or undefined while its hello is incomplete. */
  #electorIn(queue: ByteQueue, stream: AcceptedStream): ElectionPeer | 'REFUSED' | undefined {
    try {
      const hello = takeElectionHello(queue);
      if (hello === undefined) return undefined;
      const { from, address } = hello;
      const elector = this.#electorOf(from);
      if (elector !== undefined && stream.mayBe(from, address)) {
        this.#announced.set(from, address);
        return elector;
      }
      const message = elector === undefined ? `server ${from} is not a member of this ensemble` : `the certificate is not server ${from}'s`;
      this.#context.onViolation({ rule: 'WRONG_SERVER', message, peer: from, purpose: 'ELECTION' });
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      this.#context.onViolation({ rule: 'BAD_HELLO', message: error.message, peer: undefined, purpose: 'ELECTION' });
    }
    return 'REFUSED';
  }
}

const NOTHING = new Uint8Array(0);
