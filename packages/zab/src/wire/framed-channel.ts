/** A learner channel over a framed link. It encodes and decodes the messages. */
import { isProtocolError, type JuteWriter, type Zxid } from '@quorate/protocol';
import type { Channel, ChannelHandler } from '../driver/transport.js';
import type { Run } from '../log.js';
import type { Message } from '../messages.js';
import type { FramedLink, LinkHandler } from './framed-link.js';
import { decodeMessage, encodeMessage } from './message-codec.js';

/**
 * The payload size above which a run is split into several messages: 1 MiB, the limit of a
 * ZooKeeper client's request. A larger single payload is sent alone.
 */
export const RUN_BYTES_MAX = 1024 * 1024;

export class FramedChannel implements Channel, LinkHandler {
  readonly #link: FramedLink;
  readonly #writer: JuteWriter;
  #handler: ChannelHandler | undefined;

  constructor(link: FramedLink, writer: JuteWriter) {
    this.#link = link;
    this.#writer = writer;
    link.handle(this);
  }

  /** Sets the handler for incoming messages. */
  handle(handler: ChannelHandler): void {
    this.#handler = handler;
  }

  /** @throws RangeError if a single payload does not fit in `FRAME_BODY_BYTES_MAX`. */
  send(message: Message): void {
    if (this.#link.isClosed) return;
    if (message.type !== 'PROPOSAL' && message.type !== 'INFORM') {
      this.#link.send(encodeMessage(message, this.#writer));
      return;
    }
    for (const run of cutRun(message.run, RUN_BYTES_MAX)) this.#link.send(encodeMessage({ type: message.type, run }, this.#writer));
  }

  awaitRoom(ready: () => void): void {
    this.#link.awaitRoom(ready);
  }

  close(): void {
    this.#link.close();
  }

  onOpen(): void {}

  onBody(body: Uint8Array): void {
    const message = this.#decode(body);
    if (message !== undefined) this.#handler?.onMessage(message);
  }

  onClose(): void {
    this.#handler?.onClose();
  }

  #decode(body: Uint8Array): Message | undefined {
    try {
      return decodeMessage(body);
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      this.#link.fail({ rule: 'BAD_MESSAGE', message: error.message });
      return undefined;
    }
  }
}

/** Splits a run into parts of at most `bytesMax` payload bytes. A larger payload stands alone. */
export function cutRun(run: Run, bytesMax: number): readonly Run[] {
  const parts: Run[] = [];
  let start = 0;
  let bytes = 0;
  for (let i = 0; i < run.payloads.length; i++) {
    const { length } = run.payloads[i] as Uint8Array;
    if (i > start && bytes + length > bytesMax) {
      parts.push(part(run, start, i));
      start = i;
      bytes = 0;
    }
    bytes += length;
  }
  parts.push(part(run, start, run.payloads.length));
  return parts;
}

function part(run: Run, start: number, end: number): Run {
  if (end - start === run.payloads.length) return run;
  return { zxid: (run.zxid + start) as Zxid, payloads: run.payloads.slice(start, end) };
}
