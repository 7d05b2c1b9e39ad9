import { type EventMessage, encodeServerMessage, JuteWriter } from '@quorate/protocol';

/**
 * Caches the last encoded event. All watchers of an event receive the same message object in a row,
 * so it is encoded only once.
 */
export class EventFrames {
  readonly #writer = new JuteWriter();
  #event: EventMessage | undefined;
  #frame: Uint8Array = new Uint8Array(0);

  /** Returns the shared frame of an event. The caller must not modify it. */
  of(event: EventMessage): Uint8Array {
    if (event !== this.#event) {
      this.#frame = encodeServerMessage(event, this.#writer);
      this.#event = event;
    }
    return this.#frame;
  }
}
