/** ZooKeeper's client port over the user's own byte channels. */
import { Duplex } from 'node:stream';
import { endsWithin } from '@quorate/client/internal';
import { realClock, realRandom } from '@quorate/ports';
import { checkFunction, checkOptions } from '@quorate/protocol/internal';
import { type ByteChannel, type ByteTransport, ClientStream, checkByteTransport, refuseChannel } from '@quorate/zab/internal';
import { CONNECTIONS_MAX, GOODBYE_MS, HANDSHAKE_TIMEOUT_MS } from './limits.js';
import { type Acceptor, checkListenOptions, type ListenOptions, newLinks, newListenerShare } from './listen.js';
import { refusals } from './refusals.js';

/** The options of `listen` that need no socket. */
export type FramedListenOptions = Pick<
  ListenOptions,
  'handshakeTimeoutMs' | 'outboxBytesMax' | 'linksBytesMax' | 'connectionsMax' | 'logger'
>;

export interface FramedListener extends Disposable {
  /** Closes every connection, and stops the transport. The server keeps running. */
  close(): void;
}

/**
 * Accepts the clients of `framedConnector`, with the limits of `listen`. It starts the transport,
 * which must not be that of the peers. Its clients have no address, so no `ip` ACL admits them.
 * The listener of a `RunningServer` closes when that server ends.
 *
 * @throws TypeError if an option is invalid; Error if the server has ended.
 */
export function listenFramed(acceptor: Acceptor, bytes: ByteTransport, options: FramedListenOptions = {}): FramedListener {
  checkFunction('accept of the server', acceptor?.accept);
  checkByteTransport(bytes);
  checkOptions('listenFramed', options, ['handshakeTimeoutMs', 'outboxBytesMax', 'linksBytesMax', 'connectionsMax', 'logger']);
  checkListenOptions(options);
  const { handshakeTimeoutMs = HANDSHAKE_TIMEOUT_MS, connectionsMax = CONNECTIONS_MAX } = options;
  const share = newListenerShare(options);
  const serve = newLinks(acceptor, options, share);
  const refuse = refusals(options, share.counts);
  const { log } = share;
  const sockets = new Set<FramedSocket>();
  let isOpen = false;
  // A listener that outlived its server would close the channels of the server's successor.
  acceptor.afterStop?.(async () => {
    const lastReplies = [...sockets]
      .filter((socket) => socket.writableEnded)
      .map((socket) => new Promise((resolve) => socket.once('close', resolve)));
    await endsWithin(realClock, GOODBYE_MS, Promise.all(lastReplies));
    try {
      close();
    } catch (err) {
      log.warn({ err }, "the stop of the clients' transport has failed");
    }
  });
  bytes.start((channel) => {
    if (sockets.size >= connectionsMax) {
      refuse('', 'total');
      return refuseChannel(channel);
    }
    const socket = new FramedSocket(channel, handshakeTimeoutMs, (reason) => log.warn({ reason }, "a client's channel has broken"));
    sockets.add(socket.once('close', () => sockets.delete(socket)));
    serve(socket, { address: '', remotePort: 0, ids: [], socket });
    return socket.stream.channelHandler;
  });
  isOpen = true;
  function close(): void {
    if (!isOpen) return;
    isOpen = false;
    for (const socket of sockets) socket.destroy();
    bytes.stop();
  }
  return { close, [Symbol.dispose]: close };
}

/** A client's stream in the form of a socket. */
class FramedSocket extends Duplex {
  readonly stream: ClientStream;
  /** The callback of the write that waits for the window. */
  #onSent: (() => void) | undefined;

  constructor(channel: ByteChannel, answerTimeoutMs: number, onBroken: (reason: string) => void) {
    super({ allowHalfOpen: false });
    const handler = {
      onBytes: (bytes: Uint8Array) => this.push(bytes) || this.stream.pause(),
      onDrain: () => this.#finishWrite(),
      onClose: (reason: string | undefined) => {
        if (reason !== undefined) onBroken(reason);
        this.push(null);
        this.#finishWrite();
      },
    };
    this.stream = ClientStream.accept(channel, handler, { clock: realClock, random: realRandom, answerTimeoutMs });
  }

  /** The bytes that are sent or wait, from which `ReadingWatch` learns that the client reads. */
  get bytesWritten(): number {
    return this.stream.sentBytes + this.writableLength;
  }

  override _read(): void {
    this.stream.resume();
  }

  override _write(chunk: Uint8Array, _encoding: BufferEncoding, done: () => void): void {
    if (this.stream.send(chunk)) done();
    else this.#onSent = done;
  }

  override _final(done: () => void): void {
    done();
    this.destroy();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.stream.abort();
    done(error);
  }

  #finishWrite(): void {
    const onSent = this.#onSent;
    this.#onSent = undefined;
    onSent?.();
  }
}
