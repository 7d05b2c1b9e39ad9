/** A line of clients that wait for work. Only the first of them looks for it. */
import type { CallOptions, Client } from '@quorate/client';
import { joinPath } from '@quorate/protocol';
import { Line, type OwnMember } from '../locks/line.js';
import { inBackground } from '../parts/clean-up.js';
import type { ZnodeOptions } from '../parts/parents.js';
import { standAgain } from '../parts/persevere.js';

/** A source of work, such as a queue. */
export interface Source<T> {
  /** Takes work, or returns undefined if there is none at the moment. */
  tryTake(options: CallOptions): Promise<T | undefined>;
  /** Resolves when there may be work again. */
  untilWork(options: CallOptions): Promise<void>;
}

export class WaitingLine {
  readonly #client: Client;
  readonly #line: Line<'taker'>;

  constructor(client: Client, path: string, options: ZnodeOptions) {
    this.#client = client;
    this.#line = new Line(client, joinPath(path, 'takers'), { taker: ['taker-'] }, options);
  }

  /**
   * Takes work from a source as soon as there is some. Callers that have waited for longer come
   * first.
   */
  async take<T>(source: Source<T>, options: CallOptions): Promise<T> {
    // If there is plenty of work, nobody has to stand in line.
    const taken = await source.tryTake(options);
    if (taken !== undefined) return taken;
    const place = await standAgain(this.#client, () => this.#reachFront(options), options);
    try {
      for (;;) {
        const taken = await source.tryTake(options);
        if (taken !== undefined) return taken;
        await source.untilWork(options);
      }
    } finally {
      inBackground(this.#client, this.#line.leave(place));
    }
  }

  /** Joins the line, and waits until this client is the first. */
  #reachFront(options: CallOptions): Promise<OwnMember> {
    return this.#line.stand('taker', undefined, (place) => this.#line.untilTurn(place, options).then(() => place), options);
  }
}
