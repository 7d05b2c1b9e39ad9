/**
 * The ids of tasks that were given none. Users pass them on as idempotency keys, so they must
 * differ among queues, and after a deletion or a restore. The machine's own count does not.
 */
import type { Client } from '@quorate/client';
import { OWN_ID_PREFIX } from './machine/ids.js';

export class GeneratedIds {
  readonly #prefix: string;
  #count = 0;

  constructor({ random, sessionId }: Pick<Client, 'random' | 'sessionId'>) {
    // The session sets apart two clients whose random numbers have the same seed.
    const bits = ((BigInt(random.uint32()) << 32n) | BigInt(random.uint32())) ^ BigInt.asUintN(64, sessionId);
    this.#prefix = `${OWN_ID_PREFIX}${bits.toString(36).padStart(13, '0')}-`;
  }

  next(): string {
    return this.#prefix + ++this.#count;
  }
}
