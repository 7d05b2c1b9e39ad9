/**
 * Detects a client that has stopped reading its replies.
 *
 * The socket's idle timeout cannot do this, because such a client may still be sending pings.
 *
 * Progress shows only when the operating system takes more bytes. On a fast link, Linux takes up to
 * 4 MB at once, and then over 1 MB at a time. A connection ends at the latest after twice its time.
 *
 * Once the system has all bytes of a last reply, the server closes its end after 5 s. The rest
 * still arrives, unless the client sends something: the system then resets the connection,
 * unlogged.
 */
import type { Socket } from 'node:net';
import { unsentBytes } from '../../net/unsent-bytes.js';

export type WatchedSocket = Pick<Socket, 'bytesWritten' | 'writableLength'>;

export class ReadingWatch {
  readonly #socket: WatchedSocket;
  readonly #giveUp: () => void;
  #timer: NodeJS.Timeout | undefined;

  constructor(socket: WatchedSocket, giveUp: () => void) {
    this.#socket = socket;
    this.#giveUp = giveUp;
  }

  /** Starts watching. Calls `giveUp` after `periods` whole periods in a row without progress. */
  begin(periodMs: number, periods = 1, periodsLeft = periods): void {
    const before = this.#progress;
    this.#timer = setTimeout(() => {
      if (this.#progress !== before) this.begin(periodMs, periods);
      else if (periodsLeft > 1) this.begin(periodMs, periods, periodsLeft - 1);
      else this.#giveUp();
    }, periodMs);
  }

  /** Stops watching because the buffer has drained. */
  end(): void {
    clearTimeout(this.#timer);
  }

  /** The bytes of the completed writes, and the bytes left of the write in progress. */
  get #progress(): string {
    return `${this.#socket.bytesWritten - this.#socket.writableLength} ${unsentBytes(this.#socket)}`;
  }
}
