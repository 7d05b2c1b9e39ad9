/**
 * A client's connection to an ensemble, over a channel of its medium. `listenFramed` does this for
 * a separate server, with Node's streams and with limits across all clients.
 */
import type { Clock, Random, Timer } from '@quorate/ports';
import {
  borrowing,
  decodeClientMessage,
  decodeConnectRequest,
  encodeServerMessage,
  FRAME_BYTES_MAX,
  FrameSplitter,
  isProtocolError,
  JuteWriter,
  type ServerMessage,
} from '@quorate/protocol/internal';
import { type ByteChannel, type ClientLink, type ClientPort, ClientStream } from '@quorate/server/internal';

/** The defaults of `handshakeTimeoutMs` and `outboxBytesMax` at a client port. */
const HANDSHAKE_TIMEOUT_MS = 10_000;
const OUTBOX_BYTES_MAX = 64 * 1024 * 1024;

export type AcceptLink = (link: ClientLink) => Pick<ClientPort, 'receive' | 'heard' | 'closed'>;

export class ChannelLink implements ClientLink {
  readonly stream: ClientStream;
  readonly #accept: AcceptLink;
  readonly #clock: Clock;
  readonly #onClosed: () => void;
  readonly #splitter = new FrameSplitter(FRAME_BYTES_MAX);
  readonly #writer = new JuteWriter();
  readonly #handshakeTimer: Timer;
  /** The server, after the handshake. */
  #port: ReturnType<AcceptLink> | undefined;
  #writtenBytes = 0;
  /** The function that lets the server answer the reads that it has postponed. */
  #retry: (() => void) | undefined;
  #isPaused = false;
  #isClosed = false;

  constructor(
    channel: ByteChannel,
    accept: AcceptLink,
    { clock, random, onClosed }: { clock: Clock; random: Random; onClosed: () => void },
  ) {
    this.#accept = accept;
    this.#clock = clock;
    this.#onClosed = onClosed;
    this.#handshakeTimer = clock.setTimer(HANDSHAKE_TIMEOUT_MS, () => this.close());
    const handler = {
      onBytes: (bytes: Uint8Array) => {
        this.#splitter.push(bytes);
        this.#read();
      },
      onDrain: () => this.#onDrain(),
      onClose: () => this.close(),
    };
    this.stream = ClientStream.accept(channel, handler, { clock, random, answerTimeoutMs: HANDSHAKE_TIMEOUT_MS });
  }

  send(message: ServerMessage): void {
    if (this.#isClosed) return;
    const bytes = encodeServerMessage(message, this.#writer);
    this.#writtenBytes += bytes.length;
    this.stream.send(bytes);
    if (this.#waitingBytes <= OUTBOX_BYTES_MAX) return;
    this.stream.abort();
    this.close();
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#handshakeTimer.cancel();
    this.stream.close();
    this.#onClosed();
    this.#clock.defer(() => this.#port?.closed());
  }

  pause(): void {
    this.#isPaused = true;
    this.stream.pause();
  }

  resume(): void {
    this.#isPaused = false;
    this.#clock.defer(() => {
      this.#read();
      if (!this.#isPaused) this.stream.resume();
    });
  }

  postpones(retry: () => void): boolean {
    if (this.#waitingBytes > 0) this.#retry = retry;
    return this.#waitingBytes > 0;
  }

  get #waitingBytes(): number {
    return this.#writtenBytes - this.stream.sentBytes;
  }

  #onDrain(): void {
    const retry = this.#retry;
    this.#retry = undefined;
    // A client that reads is alive, although its pings may wait behind its requests.
    this.#port?.heard();
    retry?.();
  }

  #read(): void {
    try {
      while (!this.#isClosed && !this.#isPaused) {
        const body = this.#splitter.next();
        if (body === undefined) return;
        if (this.#port === undefined) this.#onHandshake(body);
        else this.#port.receive(decodeClientMessage(body));
      }
    } catch (error) {
      this.close();
      if (!isProtocolError(error)) throw error;
    }
  }

  #onHandshake(body: Uint8Array): void {
    const request = decodeConnectRequest(body);
    this.#handshakeTimer.cancel();
    this.#port = this.#accept(borrowing(this));
    this.#port.receive(request);
  }
}
