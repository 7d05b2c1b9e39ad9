/**
 * One client connection of a listener (ZooKeeper: `NIOServerCnxn`).
 *
 * A client can harm only itself. A stream with invalid framing is closed, and a malformed request
 * gets an error reply. If a client stops reading, the link first stops reading from it and later
 * disconnects it.
 */
import { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { closeAtEnd, FrameWriter } from '@quorate/connect/internal';
import {
  borrowing,
  type ConnectResponse,
  decodeConnectRequest,
  type EventMessage,
  encodeConnectResponse,
  FRAME_BYTES_MAX,
  FrameSplitter,
  type Id,
  isProtocolError,
  type JuteReader,
  readClientMessage,
  type ServerMessage,
  writeServerMessage,
} from '@quorate/protocol/internal';
import type { ClientLink, ClientPort } from '@quorate/server';
import type { Logger } from '../../logging/logger.js';
import { LINGER_MS } from '../../net/limits.js';
import type { ListenerCounts } from '../../net/listener-counts.js';
import { plainAddress } from '../../net/plain-address.js';
import { certificateIds } from '../../net/tls/client-tls.js';
import type { EventFrames } from './event-frames.js';
import type { FlushScheduler } from './flush-scheduler.js';
import {
  ANSWER_BYTES_PER_TURN,
  HANDSHAKE_BYTES_MAX,
  LINGER_CHECKS,
  OUTBOX_PAUSE_BYTES,
  PART_BYTES_MIN,
  REQUESTS_PER_CHECK,
  UNREAD_MS_MAX,
  UNREAD_SHARE_MAX,
  WORD_PIECE_BYTES,
} from './limits.js';
import type { LinkMemory } from './link-memory.js';
import type { ReadTurns } from './read-turns.js';
import { ReadingWatch, type WatchedSocket } from './reading-watch.js';

/** Gives a link to a server. */
export type Accept = (link: ClientLink) => LinkPort;

/** The server's end of a link. */
export interface LinkPort extends Pick<ClientPort, 'receive' | 'heard' | 'closed'> {
  /** @internal */
  mayDecode?(bytes: number): boolean;
}

/** The limits for one client. */
export interface LinkLimits {
  readonly handshakeTimeoutMs: number;
  readonly outboxBytesMax: number;
}

/** The state shared by the links of one listener. */
export interface LinkShare {
  readonly flushes: FlushScheduler;
  /** A separate queue for large replies, so that small ones need not wait for all of them. */
  readonly largeFlushes: FlushScheduler;
  readonly events: EventFrames;
  readonly memory: LinkMemory;
  readonly counts: ListenerCounts;
  readonly log: Pick<Logger, 'warn'>;
  readonly turns: Pick<ReadTurns, 'isOver' | 'isLate' | 'wait'>;
  /** A separate queue for four-letter words, so that their long answers delay no session. */
  readonly wordTurns: Pick<ReadTurns, 'isOver' | 'wait'>;
  /** Returns the reply to a four-letter word, or undefined for an unknown word. */
  readonly answerWord: (word: string) => string | undefined;
}

/** The remote end of a link. */
export interface LinkOrigin {
  readonly address: string;
  readonly remotePort: number;
  readonly isLocal?: boolean;
  /** The ids that the connection itself proves, such as that of a certificate. */
  readonly ids: readonly Id[];
  /** The underlying socket. */
  readonly socket: WatchedSocket;
}

const WORD_BYTES = 4;

export class StreamLink implements ClientLink {
  readonly address: string;
  readonly remotePort: number;
  readonly isLocal: boolean;
  readonly ids: readonly Id[];
  readonly onlyEncodes = true;
  readonly #socket: Duplex;
  readonly #reading: ReadingWatch;
  readonly #accept: Accept;
  readonly #splitter = new FrameSplitter(HANDSHAKE_BYTES_MAX);
  readonly #writer: FrameWriter;
  readonly #share: LinkShare;
  /** The first bytes, kept until it is clear whether they are a four-letter word. */
  #opening: Uint8Array | undefined = new Uint8Array(0);
  readonly #outboxBytesMax: number;
  readonly #handshakeTimer: NodeJS.Timeout;
  /** The server, after the handshake. */
  #port: LinkPort | undefined;
  /** True if the client's handshake included the optional `readOnly` byte. */
  #withReadOnly = true;
  /** A frame that the server had no room to decode. */
  #waitingFrame: JuteReader | undefined;
  /** The function that lets the server answer the reads that it has buffered. */
  #retry: (() => void) | undefined;
  /** True if the next flush has watch events. */
  #hasEvents = false;
  /** True if the latest flush was left to the queue of large replies. */
  #isFlushDeferred = false;
  #pausedByServer = false;
  #pausedByOutbox = false;
  /** True if this client has used up its share of the turn. */
  #pausedByTurn = false;
  /** The bytes last reported to the shared `LinkMemory`. */
  #keptBytes = 0;
  /** The time the client may leave buffered bytes unread. It runs while `#isUnread` is true. */
  #unreadMsMax = UNREAD_MS_MAX;
  #isUnread = false;
  #ended = false;

  constructor(socket: Duplex, accept: Accept, limits: LinkLimits, share: LinkShare, origin: LinkOrigin) {
    const { address, remotePort, ids } = origin;
    this.#socket = socket;
    this.#reading = new ReadingWatch(origin.socket, () => this.destroy());
    this.#accept = accept;
    this.#outboxBytesMax = limits.outboxBytesMax;
    this.#share = share;
    this.#writer = new FrameWriter(socket, {
      onWritten: () => this.#onWritten(),
      onUnread: () => this.#reportMemory(),
      schedule: this.#scheduleFlush,
      gathers: socket instanceof Socket,
    });
    this.address = address;
    this.remotePort = remotePort;
    this.isLocal = origin.isLocal === true;
    this.ids = ids;
    this.#handshakeTimer = setTimeout(() => {
      share.counts.handshakesExpired++;
      this.destroy();
    }, limits.handshakeTimeoutMs);
    socket.on('data', (chunk) => {
      share.counts.bytesReceived += chunk.length;
      if (this.#ended) return;
      const bytes = this.#opening === undefined ? chunk : this.#handleOpening(this.#opening, chunk);
      if (bytes === undefined) return;
      this.#splitter.adopt(bytes);
      this.#read();
    });
    // Errors need no handling, because 'close' follows.
    socket.on('error', () => {});
    socket.on('close', () => this.#onClose());
    closeAtEnd(socket);
  }

  send(message: ServerMessage): void {
    if (this.#ended) return;
    if (message.kind === 'connected') this.#sendConnected(message);
    else if (message.kind === 'event') this.#sendEvent(message);
    else writeServerMessage(this.#writer.frames, message);
    const { waitingBytes } = this.#writer;
    if (waitingBytes > this.#outboxBytesMax) this.destroy();
    else if (waitingBytes > this.#share.memory.pauseBytes) this.#pausedByOutbox = true;
  }

  close(): void {
    if (!this.#ended) this.#closeAfter(new Uint8Array(0));
  }

  pause(): void {
    this.#pausedByServer = true;
  }

  resume(): void {
    this.#pausedByServer = false;
    this.#read();
  }

  get isEnded(): boolean {
    return this.#ended;
  }

  postpones(retry: () => void): boolean {
    if (this.#share.turns.isLate) this.#waitForTurn();
    if (!this.#ended && !this.#pausedByOutbox && !this.#pausedByTurn) return false;
    this.#retry = retry;
    return true;
  }

  /** Closes the connection immediately. */
  destroy(): void {
    // The server counts the lost connections of sessions, but knows nothing of one that is closing.
    if (this.#ended && this.#socket.writableLength > 0 && !this.#socket.destroyed)
      this.#share.log.warn({ address: this.address }, 'a reply was cut short, because its client reads too slowly');
    // Write callbacks still run before 'close'. They must not report the memory as held again.
    this.#ended = true;
    this.#socket.destroy();
  }

  get #partBytes(): number {
    return this.#splitter.length + (this.#waitingFrame?.remaining ?? 0);
  }

  get #paused(): boolean {
    return this.#pausedByServer || this.#pausedByOutbox || this.#pausedByTurn;
  }

  /**
   * Events never wait among large replies. The reply to a write would overtake its events there,
   * and the writer could cause new ones more quickly than they are sent.
   */
  #sendEvent(message: EventMessage): void {
    this.#hasEvents = true;
    this.#writer.writeShared(this.#share.events.of(message));
    if (this.#isFlushDeferred) this.#scheduleFlush();
  }

  readonly #scheduleFlush = (): void => {
    this.#isFlushDeferred = false;
    this.#share.flushes.schedule(this.#flush);
  };

  /** Writes the buffered bytes, or leaves large replies to their own queue. */
  readonly #flush = (): void => {
    this.#isFlushDeferred = !this.#hasEvents && this.#writer.waitingBytes > ANSWER_BYTES_PER_TURN;
    this.#hasEvents = false;
    if (this.#isFlushDeferred) this.#share.largeFlushes.schedule(this.#writer.flush);
    else this.#writer.flush();
  };

  /**
   * Sends the handshake reply. Also shortens the read timeout, so that a disconnected slow reader
   * can reconnect before its session expires.
   */
  #sendConnected(message: ConnectResponse): void {
    this.#writer.frames.raw(encodeConnectResponse(message, { withReadOnly: this.#withReadOnly }));
    this.#unreadMsMax = Math.min(UNREAD_MS_MAX, Math.max(1, message.timeOut * UNREAD_SHARE_MAX));
  }

  /**
   * Answers a four-letter word if the stream starts with one. Returns the bytes to read as frames,
   * or undefined after a word or if more bytes are needed.
   */
  #handleOpening(before: Uint8Array, chunk: Uint8Array): Uint8Array | undefined {
    const bytes = before.length === 0 ? chunk : Buffer.concat([before, chunk]);
    this.#opening = bytes.length < WORD_BYTES ? bytes : undefined;
    if (bytes.length < WORD_BYTES) return undefined;
    // The first byte of a frame's length is always zero, and that of a word never is.
    if (bytes[0] === 0) return bytes;
    const word = String.fromCharCode(...bytes.subarray(0, WORD_BYTES));
    const { wordTurns } = this.#share;
    clearTimeout(this.#handshakeTimer);
    // A client such as `nc` may end its side before the answer.
    this.#socket.allowHalfOpen = true;
    this.#socket.pause();
    if (wordTurns.isOver) wordTurns.wait(() => this.#sendAnswer(word));
    else this.#sendAnswer(word);
    return undefined;
  }

  #sendAnswer(word: string): void {
    const answer = this.#ended ? undefined : this.#answerWord(word);
    if (answer === undefined) this.destroy();
    else this.#closeAfter(Buffer.from(answer));
  }

  /** Sends the buffered replies and then `last`, for as long as the client goes on reading. */
  #closeAfter(last: Uint8Array): void {
    const socket = this.#socket;
    this.#ended = true;
    clearTimeout(this.#handshakeTimer);
    this.#writer.flush();
    let at = 0;
    // The end of each piece shows progress, also where `unsentBytes` shows none.
    const writePieces = (): void => {
      for (; at < last.length && socket.writable && socket.writableLength === 0; at += WORD_PIECE_BYTES)
        socket.write(last.subarray(at, at + WORD_PIECE_BYTES), writePieces);
      if (at >= last.length && socket.writable) socket.end(() => socket.destroyed || this.#keep(this.#partBytes));
    };
    writePieces();
    // Keep reading and discard the input. Closing a socket with unread input resets the connection,
    // which can lose what we have sent. Otherwise the kernel delivers its bytes even after a close.
    socket.resume();
    this.#reading.end();
    this.#reading.begin(LINGER_MS / LINGER_CHECKS, LINGER_CHECKS);
    this.#keep(this.#partBytes + (socket.writableLength === 0 ? 0 : Math.max(socket.writableLength, last.length)));
  }

  /**
   * Returns the reply to a word. The reply is empty if building it fails, for example because it
   * exceeds the maximum string length.
   */
  #answerWord(word: string): string | undefined {
    try {
      return this.#share.answerWord(word);
    } catch {
      return '';
    }
  }

  /** Handles the complete frames, now or in this client's next turn. */
  #read(): void {
    if (this.#share.turns.isOver) this.#waitForTurn();
    else this.#handleFrames();
  }

  /** Handles complete frames until the link is paused. */
  #handleFrames(): void {
    const { turns } = this.#share;
    const retry = this.#retry;
    this.#retry = undefined;
    retry?.();
    try {
      for (let taken = 1; !this.#ended && !this.#paused && this.#handleNextFrame(); taken++)
        if (
          this.#writer.waitingBytes > ANSWER_BYTES_PER_TURN ||
          (taken % REQUESTS_PER_CHECK === 0 ? turns.isOver : this.#splitter.length > 0 && turns.isLate)
        )
          this.#waitForTurn();
    } catch (error) {
      // The framing of the rest of the stream cannot be trusted.
      this.destroy();
      if (!isProtocolError(error)) throw error;
      return;
    }
    if (this.#ended) return;
    if (this.#keptBytes > 0 || this.#partBytes >= PART_BYTES_MIN) this.#reportMemory();
    if (this.#paused) this.#socket.pause();
    else this.#socket.resume();
  }

  /** Pauses until this client's next turn. */
  #waitForTurn(): void {
    if (this.#pausedByTurn) return;
    this.#pausedByTurn = true;
    this.#socket.pause();
    this.#share.turns.wait(this.#onTurn);
  }

  readonly #onTurn = (): void => {
    this.#pausedByTurn = false;
    this.#handleFrames();
  };

  /** Handles the next frame. Returns false if it is incomplete, or has to wait. */
  #handleNextFrame(): boolean {
    if (this.#port === undefined) return this.#handleHandshake();
    const reader = this.#waitingFrame ?? this.#splitter.nextReader();
    if (reader === undefined) return false;
    this.#waitingFrame = this.#port.mayDecode?.(reader.remaining) === false ? reader : undefined;
    if (this.#waitingFrame !== undefined) return false;
    this.#port.receive(readClientMessage(reader));
    return true;
  }

  #handleHandshake(): boolean {
    const body = this.#splitter.next();
    if (body === undefined) return false;
    const { hasReadOnly, ...request } = decodeConnectRequest(body);
    clearTimeout(this.#handshakeTimer);
    this.#splitter.bytesMax = FRAME_BYTES_MAX;
    this.#withReadOnly = hasReadOnly;
    this.#port = this.#accept(borrowing(this));
    this.#port.receive(request);
    return true;
  }

  /**
   * Reports the memory that this client holds, and runs the read timeout while bytes are unread.
   */
  #reportMemory(): void {
    if (this.#ended) return;
    const unread = this.#socket.writableLength;
    const part = this.#partBytes;
    if (this.#isUnread !== unread > 0) {
      this.#isUnread = unread > 0;
      if (this.#isUnread) this.#reading.begin(this.#unreadMsMax);
      else this.#reading.end();
    }
    this.#keep(unread + (part < PART_BYTES_MIN ? 0 : part));
  }

  #keep(bytes: number): void {
    this.#keptBytes = bytes;
    this.#share.memory.keep(this, bytes);
  }

  #onWritten(): void {
    if (this.#keptBytes > 0) this.#reportMemory();
    // A client that reads is alive, even though we have stopped reading its pings.
    if (this.#pausedByOutbox) this.#port?.heard();
    if (!this.#pausedByOutbox || this.#writer.waitingBytes > OUTBOX_PAUSE_BYTES / 2) return;
    this.#pausedByOutbox = false;
    this.#read();
  }

  #onClose(): void {
    this.#ended = true;
    clearTimeout(this.#handshakeTimer);
    this.#reading.end();
    this.#keep(0);
    this.#port?.closed();
  }
}

export function originOf(socket: Socket): LinkOrigin {
  return { address: plainAddress(socket.remoteAddress), remotePort: socket.remotePort ?? 0, ids: certificateIds(socket), socket };
}
