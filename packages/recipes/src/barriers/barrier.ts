/** A barrier: a znode that holds clients back while it exists (ZooKeeper's recipe "Barriers"). */

import type { CallOptions, Client } from '@quorate/client';
import { CreateMode, checkOptions, validatePath } from '@quorate/protocol/internal';
import { asCaller } from '../parts/admission.js';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import { makeZnode, type ZnodeOptions } from '../parts/parents.js';
import { catchUp, persevere } from '../parts/persevere.js';
import { untilGone } from '../parts/znode-waits.js';
import { deleteIfExists } from '../parts/znodes.js';

/**
 * A barrier that holds back every client that waits for it while it is set. It stays set until a
 * client removes it, whatever becomes of the client that has set it.
 *
 * @example
 * const barrier = new Barrier(client, '/maintenance');
 * await barrier.set();
 * // Elsewhere:
 * await barrier.wait({ timeoutMs: 60_000 });
 */
export class Barrier {
  readonly path: string;
  readonly #client: Client;
  readonly #options: ZnodeOptions;

  /**
   * @param path the path of the znode that is the barrier.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: ZnodeOptions = {}) {
    validatePath(path);
    checkOptions('Barrier', options, ['acl']);
    this.path = path;
    this.#client = client;
    this.#options = { acl: options.acl };
  }

  /**
   * Sets the barrier, if it is not set. Every client that begins to wait after this has resolved is
   * held back.
   */
  set(options?: CallOptions): Promise<void> {
    return asCaller(this.#client, () => makeZnode(this.#client, this.path, CreateMode.PERSISTENT, { ...this.#options, ...options }));
  }

  /** Removes the barrier, if it is set. All clients that wait for it go on. */
  remove(options?: CallOptions): Promise<void> {
    return deleteIfExists(this.#client, this.path, options);
  }

  /** Returns true if the barrier is set, as of some moment during the call. */
  isSet(options?: CallOptions): Promise<boolean> {
    return asCaller(this.#client, () => persevere(this.#client, () => this.#readIsSet(options), options));
  }

  /**
   * Resolves once the barrier is not set.
   *
   * @throws RecipeError TIMEOUT if `timeoutMs` has passed.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED if the client ends.
   * @throws the signal's reason.
   */
  wait(options?: WaitOptions): Promise<void> {
    return beforeDeadline(this.#client, `waiting at the barrier ${this.path}`, options, async (bounds) => {
      // A server that lags behind may not know yet that the barrier is set.
      await catchUp(this.#client, this.path, bounds);
      await untilGone(this.#client, this.path, bounds);
    });
  }

  async #readIsSet(options: CallOptions | undefined): Promise<boolean> {
    await this.#client.sync(this.path, options);
    return (await this.#client.exists(this.path, options)) !== undefined;
  }
}
