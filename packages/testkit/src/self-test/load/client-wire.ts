/**
 * Connects a client's `Connector` to a server's `ClientLink` through a simulated stream. In half of
 * the seeds, every message also passes through the real codecs.
 */

import type { Connection, ConnectionHandler, Connector } from '@quorate/client';
import { ServerMessageReader } from '@quorate/client/internal';
import {
  type ClientMessage,
  decodeClientMessage,
  decodeConnectRequest,
  encodeClientMessage,
  FRAME_BYTES_MAX,
  FrameSplitter,
  JuteWriter,
  type ServerMessage,
} from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';
import { hostOf } from '../../world/sim-network.js';
import type { SimProcess } from '../../world/sim-process.js';
import type { StreamEnd } from '../../world/stream.js';
import type { ClientChecker } from '../check/client-checker.js';
import type { WireConnection } from '../check/client-history.js';

/** A message in flight, encoded if codecs are on. It names its connection for the checker. */
export interface TaggedMessage<M> {
  readonly connection: WireConnection;
  readonly content: M | Uint8Array;
}

/** A client's end of its connection. */
export type ClientEnd = StreamEnd<TaggedMessage<ClientMessage>, TaggedMessage<ServerMessage>>;

interface ConnectorOptions {
  readonly client: number;
  /** True if the client asks for the session of another. */
  readonly isForeign?: boolean;
  readonly process: SimProcess;
  readonly sids: readonly Sid[];
  /** The set in which the connector tracks its open streams, for a crash. */
  readonly ends: Set<ClientEnd>;
}

export class ClientWire {
  readonly world: SimWorld;
  readonly checker: ClientChecker;
  readonly writer = new JuteWriter();
  /** The number of times that a serving server has stopped serving or changed its epoch. */
  disturbances = 0;
  /** Called when a client has received a watch event. */
  onEvent: ((client: number) => void) | undefined;
  /** Called when a leader is about to expire a session. */
  onExpiring: ((session: bigint) => void) | undefined;
  /** Called when a server stops serving but keeps these connections. */
  onHolding: ((server: Sid, connections: readonly WireConnection[]) => void) | undefined;
  /** Called when a server enters read-only mode. */
  onReadOnly: ((server: Sid) => void) | undefined;

  constructor(world: SimWorld, checker: ClientChecker) {
    this.world = world;
    this.checker = checker;
  }

  /** Returns the network name of a client's host. */
  static hostOf(client: number): string {
    return `c${client}`;
  }

  /** Returns a connector for one client process. */
  connector(options: ConnectorOptions): Connector {
    return { servers: options.sids.length, connect: (index, handler) => this.#dial(options, options.sids[index] as Sid, handler) };
  }

  #dial({ client, isForeign, process, ends }: ConnectorOptions, server: Sid, handler: ConnectionHandler): Connection {
    const { checker } = this;
    const { network, trace, knobs } = this.world;
    const connection = checker.onDialled(client, server, isForeign);
    const reader = new ServerMessageReader(FRAME_BYTES_MAX);
    const end: ClientEnd = network.dial<TaggedMessage<ClientMessage>, TaggedMessage<ServerMessage>>({
      from: ClientWire.hostOf(client),
      process,
      to: hostOf(server),
      service: 'client',
      handler: {
        onOpen: () => handler.onOpen(),
        onMessage: ({ content }) => {
          const message = content instanceof Uint8Array ? readFrame(reader, content) : content;
          trace.onReceived(client, server, message);
          checker.onReceived(connection, message);
          handler.onMessage(message);
          if (message.kind === 'event') this.onEvent?.(client);
        },
        onClose: () => handler.onClose(),
      },
      onEnd: () => {
        ends.delete(end);
        checker.onLost(connection);
      },
    });
    ends.add(end);
    return {
      send: (message) => {
        if (!end.isOpen) return;
        trace.onSent(client, server, message);
        checker.onSent(connection, message);
        if (knobs.codecs) reader.noteSent(message);
        end.send({ connection, content: knobs.codecs ? encodeClientMessage(message, this.writer) : message });
      },
      close: () => end.close(),
    };
  }
}

/** Decodes the frames of one client at its server. */
export class ServerCodec {
  readonly #splitter = new FrameSplitter();
  #handshake = true;

  decode(bytes: Uint8Array): ClientMessage {
    const body = readFrame(this.#splitter, bytes);
    if (!this.#handshake) return decodeClientMessage(body);
    this.#handshake = false;
    return decodeConnectRequest(body);
  }
}

/** Feeds a reader one frame in two halves, as a network might, and returns what it reads. */
function readFrame<T>(reader: { push(chunk: Uint8Array): void; next(): T | undefined }, bytes: Uint8Array): T {
  const cut = bytes.length >> 1;
  reader.push(bytes.subarray(0, cut));
  reader.push(bytes.subarray(cut));
  return reader.next() as T;
}
