/**
 * The bytes of a client's connection, over a framed link. A `ByteChannel` cannot be paused, so the
 * stream has a window of its own: an empty body confirms `CONFIRM_BYTES` that the reader has taken.
 */
import type { Clock, Random } from '@quorate/ports';
import { checkMethods } from '../driver/arguments.js';
import type { Sid } from '../membership/config.js';
import { ByteQueue } from './byte-queue.js';
import type { ByteChannel, ByteChannelHandler, ByteTransport } from './byte-transport.js';
import { CLIENT_BODY_BYTES_MAX, EMPTY, FramedLink, type LinkContext } from './framed-link.js';
import { CONFIRM_BYTES, SendWindow, WINDOW_BYTES } from './send-window.js';

/** The sid that both ends name in their hellos. A client has none, and may reach any server. */
const ANY_SID = 1;

/** The owner of a stream. It gets no calls after `onClose`, or after it has closed the stream. */
export interface ClientStreamHandler {
  /** Reports that the handshake is complete. Only the client's end gets this call. */
  onOpen?(): void;
  onBytes(bytes: Uint8Array): void;
  /** Reports that the bytes which had to wait are sent. */
  onDrain?(): void;
  /** @param reason undefined if the other end has closed the stream. */
  onClose(reason: string | undefined): void;
}

export interface ClientStreamOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly answerTimeoutMs: number;
}

export class ClientStream {
  readonly #link: FramedLink;
  readonly #window = new SendWindow();
  /** The bytes that have arrived during a pause. */
  readonly #unread = new ByteQueue();
  /** The number of bytes that the reader has taken since the last confirmation. */
  #takenBytes = 0;
  #isPaused = false;
  /** Undefined once either end has closed the stream. */
  #handler: ClientStreamHandler | undefined;
  sentBytes = 0;

  private constructor(options: ClientStreamOptions, handler: ClientStreamHandler, linkIn: (context: LinkContext) => FramedLink) {
    this.#handler = handler;
    this.#link = linkIn({ ...options, sid: ANY_SID, ensembleId: '', isForClients: true });
    this.#link.handle({
      onOpen: () => this.#handler?.onOpen?.(),
      onBody: (body) => (body.length === 0 ? this.#onConfirmation() : this.#onData(body)),
      onClose: (reason) => this.#onClose(reason),
    });
  }

  /** Opens a stream to a server, which can be used at once. */
  static open(bytes: ByteTransport, to: Sid, handler: ClientStreamHandler, options: ClientStreamOptions): ClientStream {
    const toServer: Pick<ByteTransport, 'open'> = { open: (_, link) => bytes.open(to, link) };
    return new ClientStream(options, handler, (context) => FramedLink.open(context, toServer, { peer: ANY_SID, purpose: 'CLIENT' }));
  }

  /** Accepts a client's channel. Give `channelHandler` to the transport. */
  static accept(channel: ByteChannel, handler: ClientStreamHandler, options: ClientStreamOptions): ClientStream {
    return new ClientStream(options, handler, (context) => FramedLink.accept(context, channel));
  }

  get isOpen(): boolean {
    return this.#handler !== undefined;
  }

  get channelHandler(): ByteChannelHandler {
    return this.#link;
  }

  /** Sends bytes, which must not change. Returns false if some wait: `onDrain` then follows. */
  send(bytes: Uint8Array): boolean {
    if (this.#handler === undefined) return true;
    this.#window.push(bytes);
    return this.#flush();
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#unread.length > 0) this.#deliver(this.#unread.take(this.#unread.length));
  }

  /** Closes the stream once the waiting bytes are sent. */
  close(): void {
    if (this.#window.queuedBytes === 0) this.abort();
    else this.#handler = undefined;
  }

  /** Closes the stream, and drops the waiting bytes. */
  abort(): void {
    this.#handler = undefined;
    this.#link.close();
  }

  #flush(): boolean {
    while (this.#window.maySend) {
      const body = this.#window.take(CLIENT_BODY_BYTES_MAX);
      this.sentBytes += body.length;
      this.#link.send(body);
    }
    return this.#window.queuedBytes === 0;
  }

  #onConfirmation(): void {
    if (!this.#window.confirm(CONFIRM_BYTES)) return this.#link.fail({ rule: 'BAD_MESSAGE', message: 'unsent bytes were confirmed' });
    if (this.#window.queuedBytes === 0 || !this.#flush()) return;
    if (this.#handler === undefined) this.#link.close();
    else this.#handler.onDrain?.();
  }

  #onData(body: Uint8Array): void {
    if (!this.#isPaused) this.#deliver(body);
    else if (this.#unread.length + body.length <= WINDOW_BYTES) this.#unread.push(body);
    else this.#link.fail({ rule: 'BAD_MESSAGE', message: 'the other end has sent beyond its window' });
  }

  #deliver(bytes: Uint8Array): void {
    for (this.#takenBytes += bytes.length; this.#takenBytes >= CONFIRM_BYTES; this.#takenBytes -= CONFIRM_BYTES) this.#link.send(EMPTY);
    this.#handler?.onBytes(bytes);
  }

  #onClose(reason: string | undefined): void {
    this.resume();
    const handler = this.#handler;
    this.#handler = undefined;
    handler?.onClose(reason);
  }
}

/** @throws TypeError if the value is no `ByteTransport`. */
export function checkByteTransport(bytes: ByteTransport): void {
  checkMethods('the byte transport', bytes, ['start', 'open', 'stop']);
  if ('notify' in bytes) throw new TypeError('clients need a ByteTransport: pass it without framed');
}

/** Closes an incoming channel, and returns a handler for the transport. */
export function refuseChannel(channel: ByteChannel): ByteChannelHandler {
  channel.close();
  return { onBytes() {}, onClose() {} };
}
