/** A learner channel over a framed link. It encodes and decodes the messages. */
import type { Message } from '../messages.js';
import type { Channel, ChannelHandler } from '../transport.js';
import type { FramedLink, LinkHandler } from './framed-link.js';
import { decodeMessage } from './message-codec.js';
import type { MessageEncoder } from './message-encoder.js';

export class FramedChannel implements Channel, LinkHandler {
  readonly #link: FramedLink;
  readonly #encoder: MessageEncoder<Uint8Array>;
  #handler: ChannelHandler | undefined;

  constructor(link: FramedLink, encoder: MessageEncoder<Uint8Array>) {
    this.#link = link;
    this.#encoder = encoder;
    link.handle(this);
  }

  /** Sets the handler for incoming messages. */
  handle(handler: ChannelHandler): void {
    this.#handler = handler;
  }

  /** @throws RangeError if a single payload does not fit in `FRAME_BODY_BYTES_MAX`. */
  send(message: Message): void {
    if (this.#link.isClosed) return;
    for (const body of this.#encoder.encode(message)) this.#link.send(body);
  }

  awaitRoom(ready: () => void): void {
    this.#link.awaitRoom(ready);
  }

  close(): void {
    this.#link.close();
  }

  onBody(body: Uint8Array): void {
    const message = this.#link.decode(body, decodeMessage);
    if (message !== undefined) this.#handler?.onMessage(message);
  }

  onProgress(): void {
    this.#handler?.onProgress?.();
  }

  onClose(): void {
    this.#handler?.onClose();
  }
}
