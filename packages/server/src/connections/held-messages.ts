/** The messages of one connection that have arrived but cannot be processed yet. */
import type { ClientMessage } from '@quorate/protocol/internal';
import { Fifo } from '@quorate/protocol/internal';
import { clientMessageBytes } from '../messages/message-bytes.js';
import { bulkOf } from './bulky-requests.js';
import type { PortHost } from './port-host.js';

/** The buffer size at which a port pauses its link. On a full server, any message pauses it. */
export const HELD_BYTES_BEFORE_PAUSE = 64 * 1024;
/** The buffer size above which a port closes. Links that can pause stay far below it. */
export const HELD_BYTES_MAX = 64 * 1024 * 1024;

interface Held {
  readonly message: ClientMessage;
  readonly bytes: number;
  readonly sinceMs: number;
}

export class HeldMessages {
  readonly #host: PortHost;
  readonly #setPaused: (paused: boolean) => void;
  readonly #held = new Fifo<Held>();
  #heldBytes = 0;
  /** `bulkOf` the first message. A link decodes no large frame while a message is held. */
  #bulk = 0;
  #paused = false;

  constructor(host: PortHost, setPaused: (paused: boolean) => void) {
    this.#host = host;
    this.#setPaused = setPaused;
  }

  get length(): number {
    return this.#held.length;
  }

  get first(): ClientMessage | undefined {
    return this.#held.peek()?.message;
  }

  get isFirstBulky(): boolean {
    return this.#bulk > 0;
  }

  /** Buffers a message, and may pause the link. Returns false if the buffer is full. */
  tryPush(message: ClientMessage): boolean {
    const bytes = clientMessageBytes(message);
    if (this.#heldBytes + bytes > HELD_BYTES_MAX) return false;
    if (!this.#host.load.hasRoom) this.#host.counts.requestsHeldBack++;
    if (this.#held.length === 0 && message.kind === 'request') {
      this.#bulk = bulkOf(message.request, bytes);
      this.#host.bulky.begin(this.#bulk);
    }
    this.#held.push({ message, bytes, sinceMs: this.#host.nowMs() });
    this.#heldBytes += bytes;
    if (this.#heldBytes >= HELD_BYTES_BEFORE_PAUSE || this.#host.load.isFull) this.pause();
    return true;
  }

  /** Pauses the link until `resumeIfEmpty`. */
  pause(): void {
    if (this.#paused) return;
    this.#paused = true;
    this.#setPaused(true);
  }

  shift(): Held {
    const held = this.#held.shift() as Held;
    this.#heldBytes -= held.bytes;
    this.#releaseBulk();
    return held;
  }

  resumeIfEmpty(): void {
    if (!this.#paused || this.#held.length > 0) return;
    this.#paused = false;
    this.#setPaused(false);
  }

  clear(): void {
    this.#held.clear();
    this.#heldBytes = 0;
    this.#releaseBulk();
  }

  #releaseBulk(): void {
    this.#host.bulky.end(this.#bulk);
    this.#bulk = 0;
  }
}
