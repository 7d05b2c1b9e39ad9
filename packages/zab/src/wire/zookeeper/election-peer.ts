/**
 * The two-way election connection to one peer (class `QuorumCnxManager`). Two servers keep only the
 * connection that the higher sid has opened. To ask for one, the lower sid connects, identifies
 * itself and waits to be dialled back.
 *
 * Only the newest notification matters. If there is no connection, it waits for one until it
 * expires.
 */
import type { Clock, Random, Timer } from '@quorate/ports';
import { isProtocolError, type JuteWriter } from '@quorate/protocol';
import type { Sid } from '../../membership/config.js';
import type { Notification } from '../../messages.js';
import { ByteQueue } from '../byte-queue.js';
import type { ByteChannel, ByteChannelHandler } from '../byte-transport.js';
import { takeNotification, writeElectionHello, writeNotification } from './zookeeper-election.js';

export interface ElectionPeerOptions {
  readonly sid: Sid;
  readonly peer: Sid;
  /** Returns this server's election address, as `host:port`. */
  readonly address: () => string;
  /** The text of the initial config, in UTF-8. */
  readonly config: Uint8Array;
  readonly reconfigEnabled: boolean;
  readonly clock: Clock;
  readonly random: Random;
  readonly writer: JuteWriter;
  readonly answerTimeoutMs: number;
  readonly open: (handler: ByteChannelHandler) => ByteChannel;
  readonly onNotification: (notification: Notification) => void;
  readonly onBadMessage: (message: string) => void;
}

/** The delay after the first failure. It doubles with each further failure. */
const BACK_OFF_MS_MIN = 50;
const BACK_OFF_MS_MAX = 2_000;
/**
 * The initial delay of the lower sid, which waits to be dialled back. It is longer, because asking
 * again would close the connection that the higher sid has just opened.
 */
const DIALLED_BACK_MS_MIN = 400;
/**
 * The age below which a connection survives a request to dial back. Such a request was probably
 * sent before the connection was made.
 */
export const YOUNG_MS = 1_000;

export class ElectionPeer {
  readonly #options: ElectionPeerOptions;
  /** The current connection. */
  #line: Line | undefined;
  /** The newest notification, if it has not been sent yet. */
  #newest: Waiting | undefined;
  /** The last notification sent. It may have been lost, so the next connection resends it. */
  #last: Waiting | undefined;
  #lineSinceMs = 0;
  /** The back-off timer. No connection is opened while it runs. */
  #pause: Timer | undefined;
  /** The number of consecutive connections on which nothing was received. */
  #failures = 0;
  /** The time of the first send since the last receive, if any. */
  #unansweredSinceMs: number | undefined;
  #stopped = false;

  constructor(options: ElectionPeerOptions) {
    this.#options = options;
  }

  send(notification: Notification): void {
    const { clock, answerTimeoutMs } = this.#options;
    const nowMs = clock.now();
    this.#newest = { notification, sinceMs: nowMs };
    // Silence is the only sign of a dead connection. On a live one, every notification is either
    // answered or is itself an answer.
    if (this.#unansweredSinceMs !== undefined && nowMs - this.#unansweredSinceMs > 2 * answerTimeoutMs) this.#hangUp();
    this.#sendNewest();
  }

  /**
   * Accepts a connection from the peer. Returns its handler, or undefined if the connection is only
   * a request to dial back.
   */
  accept(stream: ByteChannel, queue: ByteQueue): ByteChannelHandler | undefined {
    const { sid, peer, clock } = this.#options;
    if (peer < sid && this.#line !== undefined && clock.now() - this.#lineSinceMs < YOUNG_MS) return undefined;
    // The peer connects only if it has no connection, so the existing one is stale.
    this.#hangUp();
    this.#pause?.cancel();
    this.#pause = undefined;
    this.#failures = 0;
    if (peer < sid) {
      this.#dial();
      return undefined;
    }
    const line = this.#newLine(queue);
    line.stream = stream;
    this.#sendNewest();
    return line;
  }

  /** Stops without notifying the peer or the handler. */
  stop(): void {
    this.#stopped = true;
    this.#pause?.cancel();
    this.#line = undefined;
  }

  #sendNewest(): void {
    const { writer, config, clock } = this.#options;
    if (this.#newest === undefined) return;
    if (this.#line === undefined) return this.#dial();
    writer.clear();
    writeNotification(writer, this.#newest.notification, config);
    this.#line.stream?.send(writer.finish());
    this.#last = this.#newest;
    this.#newest = undefined;
    this.#unansweredSinceMs ??= clock.now();
  }

  #dial(): void {
    const { sid, peer, address, writer, open } = this.#options;
    if (this.#pause !== undefined || this.#stopped) return;
    const keeps = sid > peer;
    const line = keeps ? this.#newLine(new ByteQueue()) : undefined;
    const stream = open(line ?? { onBytes: () => {}, onClose: () => {} });
    writer.clear();
    writeElectionHello(writer, sid, address());
    stream.send(writer.finish());
    if (line !== undefined) {
      line.stream = stream;
      this.#sendNewest();
    } else {
      stream.close();
      this.#beginPause();
    }
  }

  #newLine(queue: ByteQueue): Line {
    const line: Line = {
      stream: undefined,
      isClosed: false,
      onBytes: (bytes) => this.#onBytes(line, queue, bytes),
      onClose: () => this.#onClose(line),
    };
    this.#line = line;
    this.#lineSinceMs = this.#options.clock.now();
    this.#newest ??= this.#last;
    this.#dropExpired();
    return line;
  }

  /** Handles every complete notification that the line has received. */
  #onBytes(line: Line, queue: ByteQueue, bytes: Uint8Array): void {
    const { peer, reconfigEnabled, onNotification, onBadMessage } = this.#options;
    if (!line.isClosed) queue.push(bytes);
    try {
      while (!line.isClosed) {
        const notification = takeNotification(queue, peer, reconfigEnabled);
        if (notification === undefined) return;
        this.#failures = 0;
        this.#unansweredSinceMs = undefined;
        onNotification(notification);
      }
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      onBadMessage(error.message);
      if (this.#line === line) this.#hangUp();
    }
  }

  #onClose(line: Line): void {
    if (line.isClosed) return;
    line.isClosed = true;
    if (this.#line !== line) return;
    this.#line = undefined;
    this.#unansweredSinceMs = undefined;
    this.#beginPause();
  }

  #hangUp(): void {
    if (this.#line !== undefined) this.#line.isClosed = true;
    this.#line?.stream?.close();
    this.#line = undefined;
    this.#unansweredSinceMs = undefined;
  }

  /**
   * Starts the back-off before the next connection. It doubles with each failure. Jitter keeps
   * servers that started together from retrying together.
   */
  #beginPause(): void {
    const { clock, random, sid, peer } = this.#options;
    this.#pause?.cancel();
    const shortest = sid > peer ? BACK_OFF_MS_MIN : DIALLED_BACK_MS_MIN;
    const longest = Math.min(BACK_OFF_MS_MAX, shortest * 2 ** Math.min(this.#failures, 10));
    this.#failures++;
    this.#pause = clock.setTimer(longest * (0.5 + random.uint32() / 2 ** 33), () => this.#onPauseOver());
  }

  #onPauseOver(): void {
    this.#pause = undefined;
    this.#dropExpired();
    if (this.#line === undefined) this.#sendNewest();
  }

  /** Drops an expired notification. The core resends its vote if that still matters. */
  #dropExpired(): void {
    const { clock, answerTimeoutMs } = this.#options;
    if (this.#newest !== undefined && clock.now() - this.#newest.sinceMs > answerTimeoutMs) this.#newest = undefined;
  }
}

/** A notification and the time at which the core sent it. */
interface Waiting {
  readonly notification: Notification;
  readonly sinceMs: number;
}

/** An election connection. */
interface Line extends ByteChannelHandler {
  stream: ByteChannel | undefined;
  isClosed: boolean;
}
