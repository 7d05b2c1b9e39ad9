import type { SharedFrame } from '@quorate/connect/internal';
import { type EventMessage, JuteWriter, writeServerMessage } from '@quorate/protocol/internal';

/**
 * Caches the last encoded event. All watchers of an event receive the same message object in a row,
 * so it is encoded only once. The frames of successive events mostly lie side by side.
 */
export class EventFrames {
  readonly #writer = new JuteWriter();
  #last: (SharedFrame & { readonly event: EventMessage }) | undefined;

  of(event: EventMessage): SharedFrame {
    if (event !== this.#last?.event) {
      this.#writer.clear();
      writeServerMessage(this.#writer, event);
      const { buffer, byteOffset, length } = this.#writer.cut();
      this.#last = { event, buffer, start: byteOffset, end: byteOffset + length };
    }
    return this.#last;
  }
}
