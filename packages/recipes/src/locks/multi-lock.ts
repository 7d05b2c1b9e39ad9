/** Several locks as one: a caller gets all of them, or none. */

import type { CallOptions, Client } from '@quorate/client';
import type { Zxid } from '@quorate/protocol';
import { callbackArgument } from '@quorate/protocol/internal';
import { briefly, quietly } from '../parts/clean-up.js';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import { deriveSignal } from '../parts/derived-signal.js';
import type { FindHolders } from '../parts/timeout-inquiry.js';
import { type Hold, runHolding } from './hold.js';
import type { LineLock } from './line-lock.js';

/** A `Lock`, or one side of a `ReadWriteLock`. */
export type SingleLock = Pick<LineLock, 'client' | 'path' | 'acquire'>;

/**
 * Takes several locks, always in the order of their paths. So two callers that want some of the
 * same locks do not wait for each other. The locks may belong to different clients and ensembles.
 *
 * @example
 * const both = new MultiLock([new Lock(client, '/locks/from'), new Lock(client, '/locks/to')]);
 * await both.run(({ signal }) => transfer({ signal }));
 */
export class MultiLock {
  readonly #locks: readonly SingleLock[];

  /**
   * @throws TypeError if there is no lock, or if two have the same path: the caller would wait for
   * itself.
   */
  constructor(locks: readonly SingleLock[]) {
    if (!Array.isArray(locks) || locks.length === 0) throw new TypeError('locks must be an array of at least one lock');
    this.#locks = [...locks].sort((a, b) => (a.path < b.path ? -1 : 1));
    const paths = this.#locks.map(({ path }) => path);
    const twice = paths.find((path, index) => paths[index + 1] === path);
    if (twice !== undefined) throw new TypeError(`locks must have different paths, but two have ${twice}`);
  }

  /**
   * Waits for all locks. If the call does not get one of them, it releases the others. If it has
   * lost one by the time it gets the last, it starts again.
   *
   * @param options `timeoutMs` is the limit for all locks together.
   * @throws what `acquire` of a lock rejects with.
   */
  acquire(options: WaitOptions = {}): Promise<MultiHold> {
    const client = this.#client;
    let holds: Hold[] = [];
    const wait = async (bounds: CallOptions): Promise<MultiHold> => {
      for (; ; holds = []) {
        const held = new MultiHold(client, await this.#acquireEach(holds, bounds));
        if (!held.signal.aborted) return held;
        await briefly(client, held.release());
      }
    };
    const findHolders: FindHolders = async (bounds) => {
      const awaited = this.#locks[holds.length];
      return (awaited as Partial<LineLock> | undefined)?.holders?.(bounds) ?? [];
    };
    return beforeDeadline(client, `waiting for the locks ${this.#locks.map(({ path }) => path).join(', ')}`, options, wait, findHolders);
  }

  /** The client whose clock and logger the calls use. */
  get #client(): Client {
    return (this.#locks[0] as SingleLock).client;
  }

  /** Acquires one lock after the other, and adds each hold to `holds`. */
  async #acquireEach(holds: Hold[], options: CallOptions): Promise<Hold[]> {
    try {
      for (const lock of this.#locks) holds.push(await lock.acquire(options));
      return holds;
    } catch (error) {
      for (const hold of holds) hold.release().catch(() => {});
      throw error;
    }
  }

  /**
   * Runs a task with all locks, and releases them however the task ends.
   *
   * @throws the error of the task, whatever else fails.
   * @throws as `acquire`.
   */
  run<T>(task: (held: MultiHold) => T | Promise<T>, options?: WaitOptions): Promise<T> {
    return runHolding(this.#client, () => this.acquire(options), task);
  }
}

/** Several locks that this client holds. */
export class MultiHold implements AsyncDisposable {
  /** The hold of each lock, in the order of their paths. */
  readonly holds: readonly Hold[];
  readonly #client: Client;
  readonly #signal: AbortSignal;
  #signalUses = 0;

  static {
    callbackArgument(MultiHold.prototype);
  }

  /** @internal */
  constructor(client: Client, holds: readonly Hold[]) {
    this.#client = client;
    this.holds = holds;
    this.#signal = deriveSignal(...holds.map(({ signal }) => signal)).signal;
  }

  /** A signal that aborts as soon as one of the holds is no longer safe, with its reason. */
  get signal(): AbortSignal {
    this.#signalUses++;
    return this.#signal;
  }

  /** @internal The number of times that `signal` was taken. */
  get signalUses(): number {
    return this.#signalUses;
  }

  /** The fencing token of each lock, in the order of `holds`. */
  get fencingTokens(): readonly Zxid[] {
    return this.holds.map(({ fencingToken }) => fencingToken);
  }

  /**
   * Releases all holds.
   *
   * @throws the first error of a `release`, once all have been tried.
   */
  async release(): Promise<void> {
    const outcomes = await Promise.allSettled(this.holds.map((hold) => hold.release()));
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason;
  }

  /** Releases all holds and never rejects. If no server answers, that goes on in the background. */
  async [Symbol.asyncDispose](): Promise<void> {
    await quietly(this.#client, this.release());
  }
}
