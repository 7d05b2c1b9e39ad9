/**
 * Lets a callback wait until the local copies of values have the changes from before its grant.
 *
 * A server sends the event of a watch before any reply that shows a later txn, and values and
 * grants share one connection. So when a grant arrives, each copy that lacks an earlier change has
 * begun a *lag*. The callback waits for those lags only, so later changes cannot starve it.
 */

interface Waiter {
  /** The newest lag at the beginning of the wait. */
  readonly lag: number;
  readonly task: () => void;
}

export class Freshness {
  /** The lags that have not ended, in ascending order. */
  readonly #lags = new Set<number>();
  readonly #waiters = new Set<Waiter>();
  #newest = 0;

  /** True if no copy is known to lack a change. */
  get isFresh(): boolean {
    return this.#lags.size === 0;
  }

  /** Notes that a copy may lack a change, until `end` gets the result. */
  begin(): number {
    this.#lags.add(++this.#newest);
    return this.#newest;
  }

  end(lags: readonly number[]): void {
    for (const lag of lags) this.#lags.delete(lag);
    if (this.#waiters.size === 0) return;
    const [oldest = Infinity] = this.#lags;
    for (const waiter of this.#waiters) {
      if (waiter.lag >= oldest) return;
      this.#waiters.delete(waiter);
      waiter.task();
    }
  }

  /** Runs a task once the present lags have ended, unless the result is called. Keeps the order. */
  whenFresh(task: () => void): () => void {
    const waiter = { lag: this.#newest, task };
    if (this.isFresh) task();
    else this.#waiters.add(waiter);
    return () => this.#waiters.delete(waiter);
  }
}
