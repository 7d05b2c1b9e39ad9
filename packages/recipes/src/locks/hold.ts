/** A hold: a recipe gives it to one caller at a time, or to a limited number of callers. */
import { backOff, CALL_OPTION_NAMES, type CallOptions, type Client, unlessAborted, warnOfUnknown } from '@quorate/client/internal';
import { callbackArgument, checkFunction, type Zxid } from '@quorate/protocol/internal';
import { briefly, inBackground, quietly } from '../parts/clean-up.js';
import { type DerivedSignal, deriveSignal } from '../parts/derived-signal.js';
import { catchUp } from '../parts/persevere.js';
import { RecipeError } from '../parts/recipe-error.js';
import { warnOfUnreadResponse } from '../parts/unread-response.js';
import { untilGone } from '../parts/znode-waits.js';
import { deleteEphemeral } from '../parts/znodes.js';

/**
 * A lock, a permit of a semaphore, or a leadership that this client holds.
 *
 * The hold is safe while `signal` has not aborted. The signal cannot stop a request that is already
 * under way to another system, nor a process that is stalled. If two holders at the same time
 * would do harm, send `fencingToken` along. The receiver must refuse every token that is less than
 * the greatest one that it has seen.
 *
 * @example
 * await using held = await lock.acquire();
 * await store.write(data, { token: held.fencingToken, signal: held.signal });
 */
export class Hold implements AsyncDisposable {
  /** A number greater than the token of every earlier holder. It is the czxid of `path`. */
  readonly fencingToken: Zxid;
  /** The znode that stands for the hold. */
  readonly path: string;
  readonly #client: Client | undefined;
  readonly #controller: DerivedSignal;
  /** Ends the watch on the znode. */
  readonly #watching = new AbortController();
  readonly #giveUp: () => Promise<void>;
  #released: Promise<void> | undefined;
  #signalUses = 0;

  static {
    callbackArgument(Hold.prototype);
  }

  /** @internal */
  constructor(options: HoldOptions) {
    const { client, path, fencingToken, safe, isWatched, giveUp } = options;
    this.#client = client;
    this.path = path;
    this.fencingToken = fencingToken;
    this.#giveUp = giveUp;
    this.#controller = deriveSignal(...safe);
    if (client === undefined || isWatched !== true) return;
    untilGone(client, path, { signal: this.#watching.signal }).then(
      () => {
        if (this.#released === undefined) this.#controller.abort(new RecipeError('LOST', `${path} was removed by somebody else`));
      },
      // The wait fails at the end of the hold or the session, or if the znode is unreadable.
      () => {},
    );
  }

  /**
   * A signal that aborts when the hold is no longer safe. Until then, nobody else holds the same
   * thing.
   *
   * Its reason is
   * - a ZooKeeperError CONNECTION_LOSS or SESSION_EXPIRED if the session may be about to end,
   * - a RecipeError LOST if somebody has removed the znode,
   * - a RecipeError RELEASED if `release` was called.
   *
   * After a process stalled, the signal is aborted before any call of the library resolves, and as
   * soon as `aborted`, `reason` or `throwIfAborted` is used.
   */
  get signal(): AbortSignal {
    this.#signalUses++;
    return this.#controller.signal;
  }

  /** @internal The number of times that `signal` was taken. */
  get signalUses(): number {
    return this.#signalUses;
  }

  /**
   * Gives the hold back. Call it also if the hold is no longer safe, because the znode may still
   * exist. A second call waits for the first one. If the signal aborts, only the wait ends.
   *
   * @throws the signal's reason.
   * @throws ZooKeeperError NO_AUTH if the ACL of the directory forbids it. It is not an error if
   * the session has ended.
   */
  async release(options?: CallOptions): Promise<void> {
    warnOfUnknown('release', options, Object.keys(CALL_OPTION_NAMES), this.#client?.logger);
    if (this.#released === undefined) {
      this.#controller.unfollow();
      const reason = new RecipeError('RELEASED', `${this.path} was released`);
      this.#controller.abort(reason);
      // The deletion fires the watch, so ending the watch earlier would only cost a request.
      this.#released = this.#giveUp().finally(() => this.#watching.abort(reason));
      // Callers hear of a failure by the promise that they are given below.
      this.#released.catch(() => {});
    }
    return unlessAborted(this.#released, options);
  }

  /**
   * Releases the hold and never rejects, so that it cannot mask an error from the `using` block.
   * Call `release` to see a failure. If no server answers, the release goes on in the background.
   */
  async [Symbol.asyncDispose](): Promise<void> {
    const released = this.release();
    await (this.#client === undefined ? released : quietly(this.#client, released));
  }
}

/** The parts of a hold. */
export interface HoldOptions {
  /** The client by which `giveUp` reaches the servers; absent if it cannot wait or fail. */
  readonly client?: Client | undefined;
  readonly path: string;
  readonly fencingToken: Zxid;
  /**
   * The signals that abort when the hold is no longer safe. The signal of a lease must be taken
   * after a reply that showed the znode.
   */
  readonly safe: readonly AbortSignal[];
  /** True to watch for the removal of the znode; absent if the signals of `safe` cover that. */
  readonly isWatched?: boolean | undefined;
  /** Removes the znode, or whatever else stands for the hold. */
  readonly giveUp: () => Promise<void>;
}

/** Returns the parts of the hold for an ephemeral, which a reply must just have shown. */
export function ephemeralHold(client: Client, { path, czxid }: { readonly path: string; readonly czxid: Zxid }): HoldOptions {
  return { client, path, fencingToken: czxid, safe: [client.leaseSignal], isWatched: true, giveUp: () => deleteEphemeral(client, path) };
}

/**
 * Runs a task with a hold, and releases the hold however the task ends. If the hold is not safe any
 * more by then, or if no server answers, the release goes on in the background.
 *
 * @throws the error of the task, whatever else fails.
 */
export async function runHolding<H extends Pick<Hold, 'signal' | 'signalUses' | 'release'>, T>(
  client: Client,
  acquire: () => Promise<H>,
  task: (held: H) => T | Promise<T>,
): Promise<T> {
  checkFunction('task', task);
  const held = await acquire();
  const release = async (): Promise<void> => {
    const isLost = held.signal.aborted;
    const released = held.release();
    if (isLost) inBackground(client, released);
    else await briefly(client, released);
  };
  const { signalUses } = held;
  let result: T;
  try {
    result = await task(held);
  } catch (error) {
    await release().catch(() => {});
    throw error;
  }
  if (held.signalUses > signalUses) warnOfUnreadResponse(result, client.logger, () => 'the task of a lock or a semaphore');
  await release();
  return result;
}

/**
 * Waits until the lease of a client is good. A successful read does not prove that: a server that
 * has lost its leader answers reads too.
 *
 * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED if the client has ended.
 * @throws the signal's reason.
 */
export async function untilLeaseIsGood(client: Client, options?: CallOptions): Promise<void> {
  for (let attempt = 0; client.leaseSignal.aborted; attempt++) {
    // The client renews the lease by a sync of its own, which may be under way.
    if (attempt > 0) await backOff(client, attempt, options);
    await catchUp(client, '/', options);
  }
}
