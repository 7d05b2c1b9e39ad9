/**
 * An election stream on which this server does not log in, although its peer may allow a login.
 *
 * Such an Apache server waits for eight bytes after the hello, to see whether they begin a login.
 * If this server was asked to dial back and has no vote to send, each would wait for the other. So
 * it sends a notification that is too short, which Apache's servers skip.
 */
import type { Clock, Timer } from '@quorate/ports';
import type { ByteChannel, ByteChannelHandler } from '../byte-transport.js';
import { LOGIN_EXPECTED_MS } from './login-acceptor.js';

/** The silence before the filler. Every Quorate server has spoken by then. */
const FILLER_AFTER_MS = LOGIN_EXPECTED_MS + 250;

interface LoginFillerOptions {
  readonly clock: Clock;
  readonly open: (handler: ByteChannelHandler) => ByteChannel;
  readonly handler: ByteChannelHandler;
  /** Called when no filler is due any more. It may be called again. */
  readonly onEnd: () => void;
}

export class LoginFiller implements ByteChannel {
  readonly #stream: ByteChannel;
  readonly #timer: Timer;
  readonly #onEnd: () => void;
  #hasSentHello = false;

  constructor({ clock, open, handler, onEnd }: LoginFillerOptions) {
    this.#onEnd = onEnd;
    this.#stream = open({
      onBytes: (bytes) => {
        this.abandon();
        handler.onBytes(bytes);
      },
      onClose: () => {
        this.abandon();
        handler.onClose();
      },
    });
    this.#timer = clock.setTimer(FILLER_AFTER_MS, () => this.send(Uint8Array.of(0, 0, 0, 4, 0, 0, 0, 0)));
  }

  send(bytes: Uint8Array): void {
    if (this.#hasSentHello) this.abandon();
    this.#hasSentHello = true;
    this.#stream.send(bytes);
  }

  awaitRoom(ready: () => void): void {
    this.#stream.awaitRoom(ready);
  }

  close(): void {
    this.abandon();
    this.#stream.close();
  }

  abandon(): void {
    this.#timer.cancel();
    this.#onEnd();
  }
}
