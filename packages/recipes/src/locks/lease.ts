/** A lock that is held for a limited time. */
import { type Client, checkedController } from '@quorate/client/internal';
import type { Timer } from '@quorate/ports';
import { checkMs } from '@quorate/protocol/internal';
import { RecipeError } from '../parts/recipe-error.js';
import { Hold, runHolding } from './hold.js';
import type { AcquireOptions } from './line-lock.js';
import { Lock, type LockOptions } from './lock.js';

/** Options of a lease. */
export interface LeaseOptions extends LockOptions {
  /**
   * The time for which the lease is given, in milliseconds, by the monotonic clock of the holder.
   */
  readonly durationMs: number;
}

/**
 * An exclusive lock that is released by itself after a time, unless its holder renews it. This
 * helps if work hangs while its process lives on. A process that dies loses the lease with its
 * session, as it loses any lock.
 *
 * @example
 * const lease = new Lease(client, '/leases/import', { durationMs: 30_000 });
 * await using held = await lease.acquire();
 * for (const part of parts) {
 *   await importPart(part, { signal: held.signal });
 *   held.renew();
 * }
 */
export class Lease {
  readonly path: string;
  readonly #client: Client;
  readonly #lock: Lock;
  readonly #durationMs: number;

  /**
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, { durationMs, ...options }: LeaseOptions) {
    checkMs('durationMs', durationMs);
    this.path = path;
    this.#client = client;
    this.#lock = new Lock(client, path, options);
    this.#durationMs = durationMs;
  }

  /**
   * Waits for the lease. Its time begins when it is given.
   *
   * @throws as `Lock.acquire`.
   */
  async acquire(options: Omit<AcquireOptions, 'within'> = {}): Promise<LeaseHold> {
    return new LeaseHold(this.#client, await this.#lock.acquire(options), this.#durationMs);
  }

  /**
   * Runs a task with the lease, and releases it however the task ends.
   *
   * @throws the error of the task, whatever else fails.
   * @throws as `acquire`.
   */
  run<T>(task: (held: LeaseHold) => T | Promise<T>, options?: Omit<AcquireOptions, 'within'>): Promise<T> {
    return runHolding(this.#client, () => this.acquire(options), task);
  }
}

/**
 * A lease that this client holds. When its time is over, it is released by itself, and its signal
 * aborts with RecipeError TIMEOUT.
 */
export class LeaseHold extends Hold {
  readonly #client: Client;
  readonly #durationMs: number;
  readonly #timeOver: AbortController;
  #endsAtMs = 0;
  #timer: Timer | undefined;

  /** @internal */
  constructor(client: Client, inner: Hold, durationMs: number) {
    const { path, fencingToken, signal } = inner;
    // `super` reads the signal, before the fields of this class exist.
    let check = (): void => {};
    const timeOver = checkedController(() => check());
    super({
      client,
      path,
      fencingToken,
      safe: [signal, timeOver.signal],
      giveUp: () => {
        this.#timer?.cancel();
        return inner.release();
      },
    });
    this.#client = client;
    this.#durationMs = durationMs;
    this.#timeOver = timeOver;
    this.#restartTimer();
    check = () => {
      if (client.clock.now() >= this.#endsAtMs) this.#expire();
    };
  }

  /** The time that is left, in milliseconds; 0 if the lease is over. */
  get remainingMs(): number {
    return this.signal.aborted ? 0 : Math.max(0, this.#endsAtMs - this.#client.clock.now());
  }

  /**
   * Restarts the time of the lease.
   *
   * @throws RecipeError LOST if the lease is not held any more.
   */
  renew(): void {
    if (this.remainingMs === 0) throw new RecipeError('LOST', `the lease of ${this.path} is over`, { cause: this.signal.reason });
    this.#restartTimer();
  }

  #restartTimer(): void {
    this.#timer?.cancel();
    this.#endsAtMs = this.#client.clock.now() + this.#durationMs;
    this.#timer = this.#client.clock.setTimer(this.#durationMs, () => this.#expire());
  }

  #expire(): void {
    this.#timeOver.abort(new RecipeError('TIMEOUT', `the ${this.#durationMs} ms of the lease of ${this.path} are over`));
    this.release().catch(() => {});
  }
}
