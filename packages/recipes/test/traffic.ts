/** Counts what the clients of a test ask of their server. */
import { Client, type Connector } from '@quorate/client';
import { NAMES_PER_REQUEST } from '../src/parts/znodes.js';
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
            this.names += (message.body as { children?: readonly string[] } | undefined)?.children?.length ?? 0;
          }
          handler.onMessage(message);
        },
      });
    return Client.connect({ connector: { servers: 1, connect }, clock: this.#place.clock });
  }

  /** Returns the cost of some work, in requests. */
  async costOf(work: () => Promise<unknown>): Promise<number> {
    this.requests = 0;
    this.names = 0;
    await work();
    return this.requests + this.names / NAMES_PER_REQUEST;
  }
}
