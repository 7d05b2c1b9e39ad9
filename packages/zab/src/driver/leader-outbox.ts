/** Flow control for what a learner's application sends to its leader. */
import { Fifo } from '@quorate/protocol/internal';
import { isProbe } from '../learner/link-watch.js';
import type { Message } from '../messages.js';
import type { Channel } from '../transport.js';
import { PAYLOAD_OVERHEAD_BYTES, WINDOW_BYTES } from './proposal-window.js';

type ApplicationMessage = Message & { readonly type: 'REQUEST' | 'REVALIDATE' | 'SYNC' };

/** The bytes that are sent whenever the channel has room. ACKs and heartbeats queue behind it. */
const BURST_BYTES = 1024 * 1024;

export class LeaderOutbox {
  readonly #channel: Channel;
  readonly #onRoom: () => void;
  readonly #waiting = new Fifo<ApplicationMessage>();
  /** The cost of the messages that were sent since the channel last had room. */
  #sentCost = 0;
  #waitingCost = 0;

  /** @param onRoom called when `flush` can send more. */
  constructor(channel: Channel, onRoom: () => void) {
    this.#channel = channel;
    this.#onRoom = onRoom;
  }

  get isBlocked(): boolean {
    return this.#sentCost + this.#waitingCost >= WINDOW_BYTES;
  }

  /** Sends a message. ACKs and heartbeats overtake those that wait, or commits would wait too. */
  send(message: Message): void {
    if (!isFromApplication(message)) return this.#channel.send(message);
    this.#waiting.push(message);
    this.#waitingCost += costOf(message);
    this.flush();
  }

  flush(): void {
    while (this.#waiting.length > 0 && this.#sentCost < BURST_BYTES) {
      const message = this.#waiting.shift() as ApplicationMessage;
      this.#sentCost += costOf(message);
      this.#waitingCost -= costOf(message);
      // This comes last, because a transfer empties the payload.
      this.#channel.send(message);
      if (this.#sentCost >= BURST_BYTES) this.#awaitRoom();
    }
  }

  #awaitRoom(): void {
    this.#channel.awaitRoom(() => {
      this.#sentCost = 0;
      this.#onRoom();
    });
  }
}

function costOf(message: ApplicationMessage): number {
  return (message.type === 'SYNC' ? 0 : message.payload.length) + PAYLOAD_OVERHEAD_BYTES;
}

function isFromApplication(message: Message): message is ApplicationMessage {
  return message.type === 'SYNC' ? !isProbe(message) : message.type === 'REQUEST' || message.type === 'REVALIDATE';
}
