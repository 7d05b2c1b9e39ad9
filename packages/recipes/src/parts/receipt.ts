/**
 * Txns that are performed exactly once, even if the connection is lost.
 *
 * If the connection is lost during a multi, the client does not know whether the multi was
 * performed, and repeating it might perform it twice. So each multi first writes the receipt, an
 * ephemeral znode of this client, at the version that the receipt must have by now. After a lost
 * answer, the client writes the receipt twice at that same version. Only one of these two txns can
 * succeed, and the version of the receipt tells which: it has grown by one, or by two.
 *
 * Any other version proves nothing but that the servers have gone back to an earlier state. The
 * client then takes a new receipt.
 *
 * If the session ends before the answer comes, the receipt is gone too, and the outcome stays
 * unknown.
 */

import { type Client, isMultiError, isTransient, type Operation, retryAfterNoNode, throwIfAborted } from '@quorate/client/internal';
import { logTo } from '@quorate/ports/internal';
import { CreateMode, isZooKeeperError, joinPath, nextVersion } from '@quorate/protocol/internal';
import { briefly, inBackground } from './clean-up.js';
import { makeZnode, type ZnodeOptions } from './parents.js';
import { persevere, retry } from './persevere.js';
import { RecipeError } from './recipe-error.js';
import { deleteEphemeral } from './znodes.js';

export class Receipt {
  readonly #client: Client;
  readonly #directory: string;
  readonly #directoryMode: CreateMode;
  readonly #options: ZnodeOptions;
  /** The path of the receipt; undefined until the receipt is needed. */
  #path: string | undefined;
  /** The version of the receipt while no txn is under way. */
  #version = 0;
  /** Settles when the earlier txns have settled. The next txn needs the version that they leave. */
  #previous: Promise<void> = Promise.resolve();

  /**
   * @param directory the parent of the receipt. It is created if it does not exist.
   * @param directoryMode the mode in which the directory is created.
   */
  constructor(client: Client, directory: string, directoryMode: CreateMode, options: ZnodeOptions) {
    this.#client = client;
    this.#directory = directory;
    this.#directoryMode = directoryMode;
    this.#options = options;
  }

  /**
   * Performs all operations as one txn, or none of them. The txn is performed exactly once, after
   * those of earlier calls.
   *
   * The call cannot be aborted, because then nobody would know whether the operations were
   * performed. It ends with the session at the latest.
   *
   * @param basis the signal of the connection whose reads the operations rely on, if they do. They
   * are sent on no other (one-connection.ts).
   * @param onCreated is awaited after a receipt was created, and may throw to prevent the txn.
   * @throws MultiError if an operation is refused: nothing was done.
   * @throws ZooKeeperError CONNECTION_LOSS or THROTTLED_OP, only with `basis`: nothing was done.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED: the outcome is unknown.
   * @throws RecipeError LOST if the receipt has gone meanwhile: the outcome is unknown.
   */
  commit(operations: readonly Operation[], basis?: AbortSignal, onCreated?: () => Promise<void>): Promise<void> {
    const attempt = (): Promise<void> => this.#attempt(operations, basis, onCreated);
    const commit = this.#previous.then(basis === undefined ? () => persevere(this.#client, attempt) : attempt);
    this.#previous = commit.catch(() => {});
    return commit;
  }

  /**
   * Removes the receipt once no txn is under way. The next txn creates a new one. If no server
   * answers, the removal goes on in the background.
   */
  async remove(): Promise<void> {
    await this.#previous;
    const path = this.#path;
    this.#path = undefined;
    if (path !== undefined) await briefly(this.#client, deleteEphemeral(this.#client, path));
  }

  /** Sends a txn once. If the connection is lost, it throws only if the txn was not performed. */
  async #attempt(operations: readonly Operation[], basis: AbortSignal | undefined, onCreated?: () => Promise<void>): Promise<void> {
    if (this.#path === undefined) {
      this.#path = await this.#createReceipt();
      await onCreated?.();
    }
    const path = this.#path;
    throwIfAborted(basis);
    try {
      await this.#client.asOwn(() => this.#client.multi([stamp(path, this.#version), ...operations], { signal: basis }));
      this.#version = nextVersion(this.#version);
    } catch (error) {
      if (isTransient(error) && (await this.#wasPerformed(path))) return;
      if (!isMultiError(error) || error.index !== 0) throw error;
      if (error.code === 'BAD_VERSION') this.#discard(path);
      else if (error.code === 'NO_NODE') this.#path = undefined;
      else throw error;
      return this.#attempt(operations, basis, onCreated);
    }
  }

  /** Returns true if the unanswered txn was performed. If it was not, it never will be. */
  async #wasPerformed(path: string): Promise<boolean> {
    const client = this.#client;
    const before = this.#version;
    const once = nextVersion(before);
    const twice = nextVersion(once);
    const fence = async (): Promise<number | undefined> => {
      try {
        await client.multi([stamp(path, before), stamp(path, once)]);
        return twice;
      } catch (error) {
        if (!isZooKeeperError(error, 'BAD_VERSION') && !isZooKeeperError(error, 'NO_NODE')) throw error;
        return (await client.exists(path))?.version;
      }
    };
    const version = await retry(client, fence, (error) => isTransient(error, 'NOT_READ_ONLY'), undefined);
    if (version === undefined) {
      this.#path = undefined;
      const what = `${path} would have told whether a txn was performed before the connection was lost`;
      throw new RecipeError('LOST', `${what}, but somebody has removed it, or the servers have gone back to an earlier state`);
    }
    if (version === once || version === twice) this.#version = version;
    else this.#discard(path);
    return version === once;
  }

  /** Gives up a receipt whose version is not the one that this client has left. */
  #discard(path: string): void {
    this.#path = undefined;
    const message = `the servers have gone back to an earlier state, and have lost changes that this client made at ${this.#directory}`;
    logTo(this.#client.logger, 'warn', { path: this.#directory }, message);
    inBackground(this.#client, deleteEphemeral(this.#client, path));
  }

  async #createReceipt(): Promise<string> {
    const path = joinPath(this.#directory, 'receipt');
    const options = { mode: CreateMode.EPHEMERAL, protected: true, ...this.#options };
    const makeParent = (): Promise<void> => makeZnode(this.#client, this.#directory, this.#directoryMode, this.#options);
    const created = await retryAfterNoNode(() => this.#client.create(path, undefined, options), makeParent);
    this.#version = created.stat.version;
    return created.path;
  }
}

function stamp(path: string, version: number): Operation {
  return { op: 'setData', path, data: '', version };
}
