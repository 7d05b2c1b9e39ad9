/**
 * Syncs in progress. Each serves a client request or confirms the leader for a handshake.
 *
 * The syncs of one turn share one sync of Zab. That one begins after all of them have arrived, so
 * it proves for each what its own would. A sync never joins one that has begun, because the leader
 * may have answered that before the newer txns were committed.
 */
import type { Clock } from '@quorate/ports';
import type { Broadcast } from '../broadcast.js';
import type { PendingRequest } from '../messages/pending-request.js';

/** A client's request, or the function that continues a handshake. */
export type SyncWaiter = PendingRequest | (() => void);

export class Syncs {
  readonly #broadcast: Broadcast;
  readonly #clock: Clock;
  /** The waiters whose sync has not begun. Invariant: `#begin` is deferred if there are any. */
  #gathered: SyncWaiter[] = [];
  /** The waiters of each sync that has begun, by its tag, oldest first. */
  readonly #begun = new Map<number, readonly SyncWaiter[]>();
  #nextTag = 1;

  constructor(broadcast: Broadcast, clock: Clock) {
    this.#broadcast = broadcast;
    this.#clock = clock;
  }

  add(waiter: SyncWaiter): void {
    if (this.#gathered.push(waiter) === 1) this.#clock.defer(this.#begin);
  }

  /** Answers the waiters of a sync, unless it has been repeated under another tag. */
  end(tag: number): void {
    const waiters = this.#begun.get(tag) ?? [];
    this.#begun.delete(tag);
    for (const waiter of waiters) {
      if (typeof waiter === 'function') waiter();
      else waiter.port.synced(waiter);
    }
  }

  /** Begins all syncs again after a pause of the leader, because Zab refuses syncs during one. */
  repeatAll(): void {
    for (const waiter of this.#takeAll()) this.add(waiter);
  }

  /** Sends the clients' syncs to a new leader. Handshakes restart on their own. */
  repeatRequests(): void {
    for (const waiter of this.#takeAll()) if (typeof waiter !== 'function' && !waiter.port.isClosed) this.add(waiter);
  }

  readonly #begin = (): void => {
    if (this.#gathered.length === 0) return;
    const tag = this.#nextTag++;
    this.#begun.set(tag, this.#gathered);
    this.#gathered = [];
    this.#broadcast.sync(tag);
  };

  #takeAll(): readonly SyncWaiter[] {
    const waiters = [...this.#begun.values(), this.#gathered].flat();
    this.#begun.clear();
    this.#gathered = [];
    return waiters;
  }
}
