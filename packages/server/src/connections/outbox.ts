/**
 * The messages of one connection that wait for a long list before them. The read has already taken
 * place, so the client sees what it would see over a slow network.
 */
import type { ReplyMessage, ServerMessage } from '@quorate/protocol/internal';
import { Fifo } from '@quorate/protocol/internal';
import { serverMessageBytes } from '../messages/message-bytes.js';
import { LENGTH_BYTES } from '../messages/sizes.js';
import type { LongList } from '../requests/long-lists.js';
import type { LocalAnswer } from '../requests/reads.js';

/** The size above which a port closes, as a link does if its client does not read. */
export const WAITING_BYTES_MAX = 64 * 1024 * 1024;

interface WaitingMessage {
  readonly message: ServerMessage;
  readonly bytes: number;
  /** True for a reply whose list is still being built. */
  readonly lacksList: boolean;
}

export class Outbox {
  /** Invariant: outside `complete`, the first entry lacks its list. */
  readonly #entries = new Fifo<WaitingMessage>();
  #bytes = 0;
  #hasOverflown = false;

  get isEmpty(): boolean {
    return this.#entries.length === 0;
  }

  /** True if a message was dropped. The connection must then end. */
  get hasOverflown(): boolean {
    return this.#hasOverflown;
  }

  /** Queues a message. Returns false if there is no room for it. */
  tryPush(message: ServerMessage, list?: LongList): boolean {
    const bytes = serverMessageBytes(message) + (list?.count ?? 0) * LENGTH_BYTES;
    this.#hasOverflown ||= !this.isEmpty && this.#bytes + bytes > WAITING_BYTES_MAX;
    if (this.#hasOverflown) return false;
    this.#entries.push({ message, bytes, lacksList: list !== undefined });
    this.#bytes += bytes;
    return true;
  }

  /** Sends the first reply with its list, and the messages up to the next list. */
  complete({ err, response }: LocalAnswer, send: (message: ServerMessage) => void): void {
    send({ ...(this.#shift() as ReplyMessage), err, response });
    while (this.#entries.peek()?.lacksList === false) send(this.#shift());
  }

  #shift(): ServerMessage {
    const { message, bytes } = this.#entries.shift() as WaitingMessage;
    this.#bytes -= bytes;
    return message;
  }
}
