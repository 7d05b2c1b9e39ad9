/** Counts what the clients of a test ask of their server. */
import { Client, type Connector } from '@quorate/client';
import { OpCode } from '@quorate/protocol';
import type { Place } from './virtual-ensemble.js';

export class Traffic {
  requests = 0;
  /** The names in all listings. */
  names = 0;
  readonly #place: Place;

  constructor(place: Place) {
    this.#place = place;
  }

  connect(): Promise<Client> {
    const inner = this.#place.ensemble.connector();
    const connect: Connector['connect'] = (index, handler) =>
      inner.connect(index, {
        onOpen: () => handler.onOpen(),
        onClose: (reason) => handler.onClose(reason),
        onMessage: (message) => {
          if (message.kind === 'reply') {
            this.requests++;
            if (message.response?.type === OpCode.getChildren2) this.names += message.response.children.length;
          }
          handler.onMessage(message);
        },
      });
    return Client.connect({ connector: { servers: 1, connect }, clock: this.#place.clock });
  }
}
