/**
 * Detects a client that has stopped reading its replies.
 *
 * The socket's idle timeout cannot do this, because such a client may still be sending pings.
 */
import type { Socket } from 'node:net';

export type WatchedSocket = Pick<Socket, 'bytesWritten' | 'writableLength'>;

export class ReadingWatch {
  readonly #socket: WatchedSocket;
  readonly #giveUp: () => void;
  #timer: NodeJS.Timeout | undefined;

  constructor(socket: WatchedSocket, giveUp: () => void) {
    this.#socket = socket;
    this.#giveUp = giveUp;
  }

  /** Starts watching. Calls `giveUp` after one to two periods of `forMs` without progress. */
  begin(forMs: number): void {
    const before = takenOf(this.#socket);
    this.#timer = setTimeout(() => {
      const now = takenOf(this.#socket);
      if (now.whole === before.whole && now.left === before.left) this.#giveUp();
      else this.begin(forMs);
    }, forMs);
  }

  /** Stops watching because the buffer has drained. */
  end(): void {
    clearTimeout(this.#timer);
  }
}

/** Returns the bytes of the completed writes, and the bytes left of the write in progress. */
function takenOf(socket: WatchedSocket): { readonly whole: number; readonly left: number } {
  // Node has no public API for the latter. If it is missing, only completed writes count.
  const { _handle: handle } = socket as { readonly _handle?: { readonly writeQueueSize?: number } | null };
  return { whole: socket.bytesWritten - socket.writableLength, left: handle?.writeQueueSize ?? 0 };
}
