/**
 * Txns that are performed exactly once, even if the connection is lost.
 *
 * If the connection is lost during a multi, the client does not know whether the multi was
 * performed, and repeating it might perform it twice. So each multi first writes the receipt, an
 * ephemeral znode of this client, at the version that the receipt must have by now. Such a multi
 * can be repeated until it is answered: if it was performed before, the receipt has a later
 * version, and the server refuses the repetition as a whole.
 *
 * If the session ends before the answer comes, the receipt is gone too, and the outcome stays
 * unknown.
 */
import { type Client, MultiError, type Operation } from '@quorate/client';
import { CreateMode, isZooKeeperError, joinPath } from '@quorate/protocol';
import { briefly } from './clean-up.js';
import { makeZnode, type ZnodeOptions } from './parents.js';
import { persevere } from './persevere.js';
import { RecipeError } from './recipe-error.js';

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
   * @throws MultiError if an operation is refused: nothing was done.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED: the outcome is unknown.
   * @throws RecipeError LOST if somebody removed the receipt meanwhile: the outcome is unknown.
   */
  commit(operations: readonly Operation[]): Promise<void> {
    const commit = this.#previous.then(() => this.#commitNext(operations));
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
    if (path !== undefined) await briefly(this.#client, this.#deleteReceipt(path));
  }

  async #deleteReceipt(path: string): Promise<void> {
    try {
      await persevere(this.#client, () => this.#client.delete(path));
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE') && !isZooKeeperError(error, 'SESSION_EXPIRED')) throw error;
    }
  }

  async #commitNext(operations: readonly Operation[]): Promise<void> {
    const path = await this.#ensureReceipt();
    const all: readonly Operation[] = [{ op: 'setData', path, data: '', version: this.#version }, ...operations];
    let attempts = 0;
    const attempt = (): Promise<unknown> => {
      attempts++;
      return this.#client.multi(all);
    };
    try {
      await persevere(this.#client, attempt);
      this.#version++;
    } catch (error) {
      if (!(error instanceof MultiError) || error.index !== 0) throw error;
      if (error.code === 'BAD_VERSION') {
        this.#version++;
      } else {
        this.#path = undefined;
        if (attempts === 1) return this.#commitNext(operations);
        const message = `somebody has removed ${path}, which would have told whether a txn was performed before the connection was lost`;
        throw new RecipeError('LOST', message, { cause: error });
      }
    }
  }

  async #ensureReceipt(): Promise<string> {
    for (;;) {
      try {
        this.#path ??= await this.#createReceipt();
        return this.#path;
      } catch (error) {
        if (!isZooKeeperError(error, 'NO_NODE')) throw error;
      }
      await makeZnode(this.#client, this.#directory, this.#directoryMode, this.#options);
    }
  }

  async #createReceipt(): Promise<string> {
    const path = joinPath(this.#directory, 'receipt');
    const options = { mode: CreateMode.EPHEMERAL, protected: true, ...this.#options };
    const created = await this.#client.create(path, undefined, options);
    this.#version = 0;
    return created.path;
  }
}
