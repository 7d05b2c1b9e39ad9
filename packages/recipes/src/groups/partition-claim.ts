/** One partition in the share of a member: its lock, its work, and the retries of that work. */
import { type Client, onAbort, pause, untilAborted } from '@quorate/client/internal';
import type { Timer } from '@quorate/ports';
import { type Acl, callbackArgument, type Zxid } from '@quorate/protocol/internal';
import { type Hold, runHolding } from '../locks/hold.js';
import { Lock } from '../locks/lock.js';
import { deriveSignal } from '../parts/derived-signal.js';
import { standAgain } from '../parts/persevere.js';
import { RecipeError } from '../parts/recipe-error.js';
import type { PartitionList } from './partition-list.js';

/** The pause after the first failure. It doubles with each further one. */
const PAUSE_MS_MIN = 1_000;
const PAUSE_MS_MAX = 30_000;

/** The time for which work must run without an error until its failures are forgotten. */
const RECOVERY_MS = 30_000;

/** The time after which work that outlasts its signal, or a wait beyond its term, is logged. */
export const OVERDUE_MS = 5_000;

/** A partition that this member owns. */
export interface OwnedPartition {
  readonly partition: string;
  /**
   * A signal that aborts when the partition is to be handed over, while there may still be time to
   * save progress. It aborts with `signal` at the latest.
   */
  readonly stopping: AbortSignal;
  /**
   * A signal that aborts when the time for a hand-over is up (RecipeError RELEASED), or when the
   * partition is no longer safe, like the signal of a `Hold`.
   */
  readonly signal: AbortSignal;
  /** A number greater than the token of every earlier owner of this partition. */
  readonly fencingToken: Zxid;
}

/** A change of what this member owns. */
export interface PartitionChange {
  readonly type: 'ACQUIRED' | 'LOST';
  readonly partition: string;
  readonly fencingToken: Zxid;
}

/** The things that all claims of a member use. */
export interface ClaimOptions {
  readonly client: Client;
  readonly list: PartitionList;
  readonly acl: readonly Acl[] | undefined;
  /** True if an error of the work ends the claim. */
  readonly stopOnError: boolean;
  work(owned: OwnedPartition): unknown;
  /** Returns the time from `stopping` to `signal` for a hand-over that begins now. */
  drainMs(): number;
  onChange?(change: PartitionChange): void;
  log(level: 'info' | 'warn' | 'error', fields: object, message: string): void;
}

export class PartitionClaim {
  readonly partition: string;
  /** The argument of the work, from its call until the partition is given up. */
  owned: OwnedPartition | undefined;
  /** True while the work runs on, from `OVERDUE_MS` after its signal has aborted. */
  isOverdue = false;
  readonly #options: ClaimOptions;
  readonly #unsafe: AbortSignal;
  readonly #release = new AbortController();
  #failureCount = 0;
  /** The time at which the present call of the work has begun. */
  #workingSinceMs = Infinity;

  /** @param unsafe a signal that aborts the work at once, without time for a hand-over. */
  constructor(partition: string, options: ClaimOptions, unsafe: AbortSignal) {
    this.#unsafe = unsafe;
    this.partition = partition;
    this.#options = options;
  }

  /** True from an error of the work until it has run for `RECOVERY_MS` without one. */
  get isFailing(): boolean {
    return this.#failureCount > 0 && this.#options.client.clock.now() < this.#workingSinceMs + RECOVERY_MS;
  }

  /** Begins to hand the partition over. */
  release(why = 'goes to another member'): void {
    if (!this.#release.signal.aborted) this.#release.abort(new RecipeError('RELEASED', `${this.partition} ${why}`));
  }

  /**
   * Owns the partition until `release`. Each call of the work has a hold of its own, so whatever a
   * failed call has left running is fenced off by the next token.
   *
   * @param data the data of the place in line.
   */
  async run(data: string): Promise<void> {
    const { client, list, acl } = this.#options;
    const lock = new Lock(client, list.pathOf(this.partition), { acl, data });
    const { signal } = this.#release;
    const unlessReleased = (error: unknown): undefined => {
      if (!signal.aborted) throw error;
    };
    while (!signal.aborted) {
      const held = await standAgain(client, () => lock.acquire({ signal }), { signal }).catch(unlessReleased);
      if (held === undefined) return;
      const pauseMs = await runHolding(
        client,
        () => Promise.resolve(held),
        () => this.#workWith(held),
      );
      if (pauseMs !== undefined) await pause(client.clock, pauseMs, { signal }).catch(unlessReleased);
    }
  }

  /** Calls the work. Returns the pause before the next call, if this one has failed. */
  async #workWith(held: Hold): Promise<number | undefined> {
    // The partition may have gone to another member while this one waited for the lock.
    if (held.signal.aborted || this.#release.signal.aborted || this.#unsafe.aborted) return undefined;
    const { client, work, onChange } = this.#options;
    const { partition } = this;
    const { fencingToken } = held;
    const { stopping, signal, end } = this.#signalsOf(held);
    const owned: OwnedPartition = callbackArgument({ partition, fencingToken, stopping, signal });
    this.owned = owned;
    this.#workingSinceMs = client.clock.now();
    onChange?.({ type: 'ACQUIRED', partition, fencingToken });
    try {
      await work(owned);
      await untilAborted(stopping);
      return undefined;
    } catch (error) {
      const repeatsStop = stopping.aborted && (error === stopping.reason || Object(error).name === 'AbortError');
      return signal.aborted || repeatsStop ? undefined : this.#onFailure(error);
    } finally {
      end();
      if (!this.isFailing) this.#failureCount = 0;
      this.#workingSinceMs = Infinity;
      this.owned = undefined;
      this.isOverdue = false;
      onChange?.({ type: 'LOST', partition, fencingToken });
    }
  }

  /** Returns the signals for one call of the work, and the function that aborts both. */
  #signalsOf(held: Hold): Pick<OwnedPartition, 'stopping' | 'signal'> & { end(): void } {
    const { client, list, drainMs, log } = this.#options;
    const { partition } = this;
    const safe = deriveSignal(held.signal, this.#unsafe);
    const stopping = deriveSignal(safe.signal, this.#release.signal);
    const timers: Timer[] = [];
    const after = (ms: number, task: () => void): void => {
      if (ms === 0) task();
      else if (ms < Infinity) timers.push(client.clock.setTimer(ms, task));
    };
    const warn = (): void => {
      this.isOverdue = true;
      const fact = `the work on ${partition} of ${list.path} still runs ${OVERDUE_MS} ms after its signal has aborted, and holds up the partition`;
      log('warn', { path: list.path, partition }, `${fact}: pass the signal to what it awaits`);
    };
    const ignores = [
      onAbort(this.#release.signal, (reason) => after(drainMs(), () => safe.abort(reason))),
      onAbort(safe.signal, () => after(OVERDUE_MS, warn)),
    ];
    const end = (): void => {
      for (const ignore of ignores) ignore();
      for (const timer of timers) timer.cancel();
      safe.abort(stopping.signal.reason ?? new RecipeError('RELEASED', `the work on ${partition} has failed`));
      safe.unfollow();
      stopping.unfollow();
    };
    return { stopping: stopping.signal, signal: safe.signal, end };
  }

  #onFailure(err: unknown): number {
    const { list, stopOnError, log } = this.#options;
    if (stopOnError) throw err;
    const { partition } = this;
    this.#failureCount = this.isFailing ? this.#failureCount + 1 : 1;
    this.#workingSinceMs = Infinity;
    const pauseMs = Math.min(PAUSE_MS_MAX, PAUSE_MS_MIN << Math.min(this.#failureCount - 1, 16));
    const next = this.#release.signal.aborted ? 'during its hand-over' : `and is tried again in ${pauseMs} ms`;
    log(
      'error',
      { err, path: list.path, partition, failures: this.#failureCount },
      `the work on ${partition} of ${list.path} has failed ${next}`,
    );
    return pauseMs;
  }
}
