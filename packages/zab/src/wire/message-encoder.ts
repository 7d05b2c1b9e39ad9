/** Turns messages into bytes, for both wire formats. */
import { JuteWriter } from '@quorate/protocol';
import { cutRun, type Run } from '../log.js';
import type { Message } from '../messages.js';
import { writeMessage } from './message-codec.js';

/**
 * The payload size above which a run is split into several messages: 1 MiB, the limit of a
 * ZooKeeper client's request. A larger single payload is sent alone.
 */
export const RUN_BYTES_MAX = 1024 * 1024;

/** Encodes a message once, although a leader sends it to one learner after the other. */
export class MessageEncoder<Encoded> {
  readonly #encodeOne: (message: Message) => Encoded;
  readonly #runBytesMax: number;
  #message: Message | undefined;
  #parts: readonly Encoded[] = [];

  /** @param encodeOne encodes a message, with whatever surrounds it alike on every channel. */
  constructor(encodeOne: (message: Message) => Encoded, runBytesMax = RUN_BYTES_MAX) {
    this.#encodeOne = encodeOne;
    this.#runBytesMax = runBytesMax;
  }

  /** Returns the encoded message, or several if it has a large run. They must not be changed. */
  encode(message: Message): readonly Encoded[] {
    if (message === this.#message) return this.#parts;
    const hasRun = message.type === 'PROPOSAL' || message.type === 'INFORM';
    this.#parts = hasRun && message.run.payloads.length > 1 ? this.#encodeRun(message.type, message.run) : [this.#encodeOne(message)];
    this.#message = message;
    return this.#parts;
  }

  #encodeRun(type: 'PROPOSAL' | 'INFORM', whole: Run): Encoded[] {
    return cutRun(whole, [], this.#runBytesMax).map((run) => this.#encodeOne({ type, run }));
  }
}

/** Returns an encoder that makes the bodies of frames. */
export function bodyEncoder(): MessageEncoder<Uint8Array> {
  const writer = new JuteWriter();
  return new MessageEncoder((message) => {
    writer.clear();
    writeMessage(writer, message);
    return writer.cut();
  });
}
