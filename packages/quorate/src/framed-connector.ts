/** Connects clients to `listenFramed`, over the user's own byte channels. */
import { type Connection, type ConnectionHandler, type Connector, RESPONSE_BYTES_MAX, ServerMessageReader } from '@quorate/client/internal';
import { type Clock, type Random, realClock, realRandom } from '@quorate/ports';
import {
  borrowing,
  type ClientMessage,
  checkOption,
  checkRequiredOptions,
  checkWhole,
  encodeClientMessage,
  JuteWriter,
  SID_MAX,
} from '@quorate/protocol/internal';
import {
  type ByteTransport,
  ClientStream,
  type ClientStreamHandler,
  checkByteTransport,
  refuseChannel,
  type Sid,
} from '@quorate/server/internal';

export interface FramedConnectorOptions {
  /** The sids of the servers that clients may use. */
  readonly servers: readonly Sid[];
  /** The length of the longest answer that a client accepts, in bytes; 128 MiB by default. */
  readonly responseBytesMax?: number | undefined;
  /** The real ones by default. */
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
}

export const FRAMED_OPTION_NAMES = ['servers', 'responseBytesMax', 'clock', 'random'];

/** The longest wait for the handshake of the frames. A client may give up sooner. */
const ANSWER_TIMEOUT_MS = 10_000;

/**
 * Returns a connector to servers that accept clients by `listenFramed` of `quorate/node`. As with
 * `framed`, bytes that are lost, repeated or changed close the connection.
 *
 * It starts the transport. Any number of clients may share it; stop it after the last has closed.
 *
 * @throws TypeError if an option is invalid.
 */
export function framedConnector(bytes: ByteTransport, options: FramedConnectorOptions): Connector {
  checkByteTransport(bytes);
  checkRequiredOptions('framedConnector', options, FRAMED_OPTION_NAMES);
  checkConnectorOptions(options);
  const { servers, responseBytesMax = RESPONSE_BYTES_MAX, clock = realClock, random = realRandom } = options;
  const [sids, ports] = [[...servers], { clock, random, answerTimeoutMs: ANSWER_TIMEOUT_MS }];
  bytes.useForClient?.(sids);
  bytes.start(refuseChannel);
  return {
    servers: sids.length,
    mediumTimeoutMs: bytes.mediumState?.timeoutMs,
    connect: (index, handler) =>
      borrowing(new FramedConnection((owner) => ClientStream.open(bytes, sids[index] as Sid, owner, ports), handler, responseBytesMax)),
  };
}

export function checkConnectorOptions({ servers, responseBytesMax }: FramedConnectorOptions): void {
  checkOption(Array.isArray(servers) && servers.length > 0, 'servers', 'a list of sids like [1, 2, 3]', servers);
  for (const sid of servers) checkWhole('each of servers', sid, 1, SID_MAX);
  if (responseBytesMax !== undefined) checkWhole('responseBytesMax', responseBytesMax, 1, 0x7fff_ffff);
}

class FramedConnection implements Connection {
  readonly #stream: ClientStream;
  readonly #reader: ServerMessageReader;
  readonly #writer = new JuteWriter();
  readonly #handler: ConnectionHandler;

  constructor(open: (owner: ClientStreamHandler) => ClientStream, handler: ConnectionHandler, responseBytesMax: number) {
    this.#handler = handler;
    this.#reader = new ServerMessageReader(responseBytesMax);
    this.#stream = open({
      onOpen: () => handler.onOpen(),
      onBytes: (bytes) => this.#onBytes(bytes),
      onClose: (reason) => handler.onClose(reason === undefined ? undefined : new Error(reason)),
    });
  }

  send(message: ClientMessage): void {
    this.#reader.noteSent(message);
    this.#stream.send(encodeClientMessage(message, this.#writer));
  }

  close(): void {
    this.#stream.close();
  }

  abort(): void {
    this.#stream.abort();
  }

  #onBytes(bytes: Uint8Array): void {
    try {
      this.#reader.push(bytes);
      for (let message = this.#reader.next(); message !== undefined && this.#stream.isOpen; message = this.#reader.next())
        this.#handler.onMessage(message);
    } catch (error) {
      if (!this.#stream.isOpen) return;
      this.abort();
      this.#handler.onClose(error as Error);
    }
  }
}
