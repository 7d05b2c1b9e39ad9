/** The messages of one connection that have arrived but cannot be processed yet. */
import type { ClientMessage } from '@quorate/protocol/internal';
import { Fifo } from '@quorate/protocol/internal';
import { clientMessageBytes } from '../messages/message-bytes.js';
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

  /** Buffers a message, and may pause the link. Returns false if the buffer is full. */
  tryPush(message: ClientMessage): boolean {
    const bytes = clientMessageBytes(message);
    if (this.#heldBytes + bytes > HELD_BYTES_MAX) return false;
    if (!this.#host.load.hasRoom) this.#host.counts.requestsHeldBack++;
    this.#held.push({ message, bytes, sinceMs: this.#host.nowMs() });
    this.#heldBytes += bytes;
    if (this.#paused || (this.#heldBytes < HELD_BYTES_BEFORE_PAUSE && !this.#host.load.isFull)) return true;
    this.#paused = true;
    this.#setPaused(true);
    return true;
  }

  shift(): Held {
    const held = this.#held.shift() as Held;
    this.#heldBytes -= held.bytes;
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
  }
}
