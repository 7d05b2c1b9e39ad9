/** One end of a channel between servers, whose messages cross a wire first. */
import type { Clock } from '@quorate/ports';
import type { Channel, ChannelHandler, Message } from '@quorate/zab';
import { type Line, Wire } from '../../harness/slow-link.ts';

/** The unsent bytes below which `Channel.awaitRoom` reports room. */
const ROOM_BYTES = 192 * 1024;

export class SlowChannel implements Channel {
  isOpen = true;
  readonly #clock: Clock;
  readonly #wire: Wire;
  /** The messages that were sent before the connection was made. */
  readonly #early: Message[] = [];
  #inner: Channel | undefined;

  constructor(clock: Clock, line: Line) {
    this.#clock = clock;
    this.#wire = new Wire(clock, line);
  }

  connect(inner: Channel): void {
    this.#inner = inner;
    for (const message of this.#early.splice(0)) this.send(message);
  }

  /** Returns the handler for the inner channel, which closes later than this end. */
  reportTo(handler: ChannelHandler): ChannelHandler {
    return {
      onMessage: (message) => this.isOpen && handler.onMessage(message),
      onClose: () => {
        if (!this.isOpen) return;
        this.isOpen = false;
        handler.onClose();
      },
    };
  }

  send(message: Message): void {
    if (this.#inner === undefined) this.#early.push(message);
    else this.#wire.carry(message, () => this.#inner?.send(message));
  }

  awaitRoom(ready: () => void): void {
    this.#clock.setTimer(Math.ceil(this.#wire.msUntilBelow(ROOM_BYTES)), () => {
      if (!this.isOpen) return;
      if (this.#wire.msUntilBelow(ROOM_BYTES) > 0) this.awaitRoom(ready);
      else ready();
    });
  }

  close(): void {
    this.isOpen = false;
    this.#wire.carry(undefined, () => this.#inner?.close());
  }
}
