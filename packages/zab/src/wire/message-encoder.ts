/** Turns messages into the bodies that both wire formats carry. */
import { JuteWriter, type Zxid } from '@quorate/protocol';
import type { Run } from '../log.js';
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
        ? cutRun(message.run, RUN_BYTES_MAX).map((run) => this.#encode({ type: message.type, run }))
        : [this.#encode(message)];
    this.#message = message;
    return this.#bodies;
  }

  #encode(message: Message): Uint8Array {
    writeMessage(this.#writer, message);
    return this.#writer.cut();
  }
}

/** Splits a run into parts of at most `bytesMax` payload bytes. A larger payload stands alone. */
function cutRun(run: Run, bytesMax: number): readonly Run[] {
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
