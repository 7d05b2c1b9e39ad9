/**
 * Sends notifications to one peer, over a channel that is opened on demand. One notification is in
 * flight at a time, and only the newest waits behind it.
 *
 * The peer acknowledges each with an empty frame. So stale notifications never pile up. A missing
 * acknowledgement also reveals a dead channel, for example after the peer has lost power or a
 * router has dropped the connection. TCP alone may take 15 minutes to notice that.
 *
 * Lost notifications are not resent here. The core repeats its vote.
 */
import type { Clock, Timer } from '@quorate/ports';
import type { JuteWriter } from '@quorate/protocol';
import type { Notification } from '../messages.js';
import type { FramedLink, LinkHandler } from './framed-link.js';
import { encodeNotification } from './message-codec.js';

export interface ElectionSenderOptions {
  readonly clock: Clock;
  /** The timeout for an acknowledgement. */
  readonly answerTimeoutMs: number;
  readonly writer: JuteWriter;
  readonly open: () => FramedLink;
}

export class ElectionSender implements LinkHandler {
  readonly #options: ElectionSenderOptions;
  #link: FramedLink | undefined;
  /** The newest notification, if it has not been sent yet. */
  #newest: Notification | undefined;
  /** True if the channel is open and no notification is in flight. */
  #isFree = false;
  #timer: Timer | undefined;

  constructor(options: ElectionSenderOptions) {
    this.#options = options;
  }

  send(notification: Notification): void {
    this.#newest = notification;
    if (this.#link === undefined) {
      this.#link = this.#options.open();
      this.#link.handle(this);
    }
    this.#sendNewest();
  }

  /** Stops without notifying the peer. */
  stop(): void {
    this.#timer?.cancel();
  }

  onOpen(): void {
    this.#isFree = true;
    this.#sendNewest();
  }

  /** Handles an acknowledgement. */
  onBody(body: Uint8Array): void {
    if (body.length > 0 || this.#isFree) {
      this.#link?.fail({
        rule: 'BAD_MESSAGE',
        message: 'an election channel carries notifications one way and acknowledgements the other',
      });
      return;
    }
    this.#timer?.cancel();
    this.#isFree = true;
    this.#sendNewest();
  }

  /** Forgets the channel. An unsent notification is not retried; the next one replaces it. */
  onClose(): void {
    this.#timer?.cancel();
    this.#link = undefined;
    this.#isFree = false;
  }

  #sendNewest(): void {
    const { clock, answerTimeoutMs, writer } = this.#options;
    const link = this.#link;
    if (!this.#isFree || link === undefined || this.#newest === undefined) return;
    link.send(encodeNotification(this.#newest, writer));
    this.#newest = undefined;
    this.#isFree = false;
    this.#timer = clock.setTimer(answerTimeoutMs, () => link.giveUp());
  }
}
