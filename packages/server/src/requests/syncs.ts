/** Syncs in progress. Each serves a client request or confirms the leader for a handshake. */
import type { Broadcast } from '../broadcast.js';
import type { PendingRequest } from './pending-request.js';

export class Syncs {
  readonly #broadcast: Broadcast;
  readonly #waiting = new Map<number, PendingRequest | bigint>();
  #nextTag = 1;

  constructor(broadcast: Broadcast) {
    this.#broadcast = broadcast;
  }

  begin(waiting: PendingRequest | bigint): void {
    const tag = this.#nextTag++;
    this.#waiting.set(tag, waiting);
    this.#broadcast.sync(tag);
  }

  /** Removes and returns the waiter of a sync; undefined if it began under an earlier leader. */
  end(tag: number): PendingRequest | bigint | undefined {
    const waiting = this.#waiting.get(tag);
    this.#waiting.delete(tag);
    return waiting;
  }

  /** Resends the clients' syncs to a new leader. Handshakes restart on their own. */
  repeat(): void {
    const waiting = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const sync of waiting) if (typeof sync !== 'bigint' && !sync.port.isClosed) this.begin(sync);
  }
}
