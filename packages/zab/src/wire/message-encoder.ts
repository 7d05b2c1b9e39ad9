/** Turns messages into the bodies that both wire formats carry. */
import { JuteWriter } from '@quorate/protocol';
import { cutRun } from '../log.js';
import type { Message } from '../messages.js';
import { writeMessage } from './message-codec.js';

/**
 * The payload size above which a run is split into several messages: 1 MiB, the limit of a
 * ZooKeeper client's request. A larger single payload is sent alone.
 */
export const RUN_BYTES_MAX = 1024 * 1024;

/** Encodes a message once, although a leader sends it to one learner after the other. */
export class MessageEncoder {
  readonly #writer = new JuteWriter();
  #message: Message | undefined;
  #bodies: readonly Uint8Array[] = [];

  /** Returns the encoded message, or several if it has a large run. They must not be changed. */
  bodiesOf(message: Message): readonly Uint8Array[] {
    if (message === this.#message) return this.#bodies;
    this.#bodies =
      message.type === 'PROPOSAL' || message.type === 'INFORM'
        ? cutRun(message.run, [], RUN_BYTES_MAX).map((run) => this.#encode({ type: message.type, run }))
        : [this.#encode(message)];
    this.#message = message;
    return this.#bodies;
  }

  #encode(message: Message): Uint8Array {
    writeMessage(this.#writer, message);
    return this.#writer.cut();
  }
}
