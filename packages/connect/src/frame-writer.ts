import type { Duplex } from 'node:stream';
import { nextTick } from '@quorate/ports/internal';
import { JuteWriter } from '@quorate/protocol';

export interface FrameWriterOptions {
  /** Called when the operating system has accepted the bytes of a flush. */
  readonly onWritten?: (() => void) | undefined;
  /** Called if bytes remain buffered after a flush, because the peer is not reading. */
  readonly onUnread?: (() => void) | undefined;
  /**
   * Schedules a flush. Defaults to `process.nextTick`, which runs after the current callback and
   * before the event loop waits for I/O.
   */
  readonly schedule?: ((flush: () => void) => void) | undefined;
}

/**
 * Writes the frames of one event loop turn to a socket in a single call, because a system call
 * costs as much as encoding many small frames. The frames share one buffer, because allocating a
 * buffer per frame would cost as much as filling it.
 */
export class FrameWriter {
  readonly #socket: Duplex;
  readonly #onWritten: (() => void) | undefined;
  readonly #onUnread: (() => void) | undefined;
  readonly #schedule: (flush: () => void) => void;
  readonly #frames = new JuteWriter(0);

  constructor(socket: Duplex, { onWritten, onUnread, schedule = nextTick }: FrameWriterOptions = {}) {
    this.#socket = socket;
    this.#onWritten = onWritten;
    this.#onUnread = onUnread;
    this.#schedule = schedule;
  }

  /** The number of buffered bytes. */
  get waitingBytes(): number {
    return this.#frames.length + this.#socket.writableLength;
  }

  /**
   * The writer for the next frame. Write the whole frame synchronously; it is sent at the end of
   * the turn.
   */
  get frames(): JuteWriter {
    if (this.#frames.length === 0) this.#schedule(this.flush);
    return this.#frames;
  }

  /** Writes the buffered frames now. */
  readonly flush = (): void => {
    if (this.#frames.length === 0) return;
    const bytes = this.#frames.take();
    if (!this.#socket.writable) return;
    this.#socket.write(bytes, this.#onWritten);
    if (this.#socket.writableLength > 0) this.#onUnread?.();
  };
}
