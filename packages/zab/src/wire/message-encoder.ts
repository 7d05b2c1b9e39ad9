/** Turns messages into bytes, for both wire formats. */
import { JuteWriter } from '@quorate/protocol';
import { cutRun, type Run } from '../log.js';
import type { Message } from '../messages.js';

/**
 * The payload size above which a run is split into several messages: 1 MiB, the limit of a
 * ZooKeeper client's request. A larger single payload is sent alone.
 */
export const RUN_BYTES_MAX = 1024 * 1024;

/** Encodes a message once, although a leader sends it to one learner after the other. */
export class MessageEncoder {
  readonly #writer = new JuteWriter();
  readonly #write: (writer: JuteWriter, message: Message) => void;
  #message: Message | undefined;
  #parts: readonly Uint8Array[] = [];

  /** @param write writes a message, with whatever surrounds it alike on every channel. */
  constructor(write: (writer: JuteWriter, message: Message) => void) {
    this.#write = write;
  }

  /** Returns the encoded message, or several if it has a large run. They must not be changed. */
  encode(message: Message): readonly Uint8Array[] {
    if (message === this.#message) return this.#parts;
    const hasRun = message.type === 'PROPOSAL' || message.type === 'INFORM';
    this.#parts = hasRun && message.run.payloads.length > 1 ? this.#encodeRun(message.type, message.run) : [this.#encodeOne(message)];
    this.#message = message;
    return this.#parts;
  }

  #encodeRun(type: 'PROPOSAL' | 'INFORM', whole: Run): Uint8Array[] {
    return cutRun(whole, [], RUN_BYTES_MAX).map((run) => this.#encodeOne({ type, run }));
  }

  #encodeOne(message: Message): Uint8Array {
    this.#writer.clear();
    this.#write(this.#writer, message);
    return this.#writer.cut();
  }
}
