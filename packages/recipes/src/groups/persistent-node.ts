/** An ephemeral znode that exists for as long as its owner wants it. */
import { CALL_OPTION_NAMES, type CallOptions, type Client, type Data, isFinal, unless, type WatchOptions } from '@quorate/client/internal';
import {
  CreateMode,
  checkOptions,
  hasSameItems,
  isZooKeeperError,
  parentOf,
  refuseUnknown,
  validatePath,
} from '@quorate/protocol/internal';
import { bytesOf, ownData } from '../parts/arguments.js';
import { Background } from '../parts/background.js';
import { quietly } from '../parts/clean-up.js';
import { onOneConnection } from '../parts/one-connection.js';
import { withParents, type ZnodeOptions } from '../parts/parents.js';
import { persevere, retry } from '../parts/persevere.js';
import { untilFound, untilGone } from '../parts/znode-waits.js';
import { statOf } from '../parts/znodes.js';

/**
 * Keeps an ephemeral znode (Curator: `PersistentNode`). If somebody removes the znode, this object
 * creates it again. If the session ends, a new client creates it again, provided that there is a
 * function that connects.
 *
 * If another session has a znode at the path, this object waits until that znode is gone. The other
 * session may be an earlier one of the same program that has not ended yet.
 *
 * @example
 * const connect = ({ signal }) => Client.connect({ connector, signal });
 * await using node = new PersistentNode(connect, '/members/a', '10.0.0.1:80').start();
 * await node.created();
 */
export class PersistentNode implements AsyncDisposable {
  readonly path: string;
  readonly #source: Client | ((options: CallOptions) => Promise<Client>);
  readonly #options: ZnodeOptions;
  readonly #background: Background<never>;
  #data: Data;
  /** The client whose session owns the znode; undefined while the znode does not exist. */
  #owner: Client | undefined;
  /** The signal of the connection on which the znode was last known to be this object's. */
  #ownedOn: AbortSignal | undefined;
  /** The client of the newest session. */
  #client: Client | undefined;

  /**
   * @param source a client, or a function that returns a new client at each call. The znode ends
   * with the session of the client. The clients of the function are closed by this object.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if another argument is wrong.
   */
  constructor(source: Client | ((options: CallOptions) => Promise<Client>), path: string, data: Data = '', options: ZnodeOptions = {}) {
    validatePath(path);
    if (typeof source !== 'function' && typeof source?.create !== 'function')
      throw new TypeError('source must be a client, or a function that returns one');
    checkOptions('PersistentNode', options, ['acl']);
    this.#source = source;
    this.path = path;
    this.#data = ownData('data', data);
    this.#options = options;
    this.#background = new Background(
      (signal) => this.#keepUntilClosed(signal),
      `the keeping of ${path}`,
      () => this.#client,
    );
  }

  /**
   * Begins to keep the znode. Further calls do nothing.
   *
   * @throws RecipeError DISPOSED after `close`.
   */
  start(): this {
    this.#background.start();
    return this;
  }

  /** True if the znode exists, as far as this object knows. */
  get isThere(): boolean {
    return this.#owner !== undefined && !isFinal(this.#owner.state);
  }

  /**
   * Waits until the znode exists.
   *
   * @throws RecipeError DISPOSED if this object is closed, or was not started.
   * @throws the signal's reason.
   * @throws ZooKeeperError SESSION_EXPIRED if the client has ended and there is no function that
   * connects.
   * @throws any error of a create, or of the function that connects.
   */
  async created(options?: CallOptions): Promise<void> {
    refuseUnknown('PersistentNode.created', options, CALL_OPTION_NAMES);
    await this.#background.until(() => this.isThere || undefined, options);
  }

  /**
   * Replaces the data of the znode. If the znode does not exist at the moment, this resolves at
   * once, and the znode gets the data when it is created.
   *
   * @throws RecipeError DISPOSED after `close`.
   * @throws the signal's reason.
   * @throws any ZooKeeperError of the write.
   */
  async setData(data: Data, options?: CallOptions): Promise<void> {
    refuseUnknown('PersistentNode.setData', options, CALL_OPTION_NAMES);
    if (this.#background.signal.aborted) throw this.#background.signal.reason;
    this.#data = ownData('data', data);
    const owner = this.#owner;
    if (owner === undefined) return;
    try {
      await this.#writeData(owner, options);
    } catch (error) {
      // The znode will be created again, with these data.
      if (!isFinal(owner.state)) throw error;
    }
  }

  /**
   * Removes the znode. Resolves when that is done, or goes on in the background because no server
   * answers. Never rejects.
   */
  close(): Promise<void> {
    return this.#background.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Keeps the znode in one session after the other. Rejects at the end, whatever ends it. */
  async #keepUntilClosed(signal: AbortSignal): Promise<never> {
    const source = this.#source;
    if (typeof source !== 'function') return this.#keepInSession(source, signal);
    const connect = (): Promise<Client> => source({ signal });
    for (;;) {
      const last = this.#client;
      // A failure of the first connection is reported. Later the servers may only be away for a
      // while, and the znode must come back with them.
      const client: Client = last === undefined ? await connect() : await retry(last, connect, () => !signal.aborted, { signal });
      try {
        await this.#keepInSession(client, signal);
      } catch (error) {
        if (signal.aborted || !isFinal(client.state)) throw error;
      } finally {
        client.close().catch(() => {});
      }
    }
  }

  /** Keeps the znode for as long as one session lasts. */
  async #keepInSession(client: Client, signal: AbortSignal): Promise<never> {
    this.#client = client;
    try {
      for (;;) {
        await this.#createNode(client, { signal });
        await this.#untilLost(client, { signal });
        this.#setOwner(undefined);
      }
    } finally {
      this.#setOwner(undefined);
      if (signal.aborted) await quietly(client, this.#removeIfOwn(client));
    }
  }

  async #createNode(client: Client, options: CallOptions): Promise<void> {
    const { acl } = this.#options;
    for (;;) {
      try {
        const data = this.#data;
        const create = (): Promise<unknown> =>
          persevere(client, () => client.create(this.path, data, { mode: CreateMode.EPHEMERAL, acl, ...options }), options);
        await withParents(client, parentOf(this.path), create, { ...this.#options, ...options });
        this.#ownedOn = client.connectionSignal;
        return await this.#becomeOwner(client, data, options);
      } catch (error) {
        if (isZooKeeperError(error, 'NO_NODE')) continue;
        if (!isZooKeeperError(error, 'NODE_EXISTS')) throw error;
      }
      // The znode may be this session's own: the answer to an earlier create may have been lost.
      if (!(await this.#isOwn(client, options))) await untilGone(client, this.path, options);
      else return this.#becomeOwner(client, undefined, options);
    }
  }

  /**
   * Waits until the znode is gone. If the servers go back to an earlier state, another znode may be
   * in its place, or it may have older data.
   */
  async #untilLost(client: Client, options: CallOptions): Promise<void> {
    let connection = client.connectionSignal;
    const isLost = async (watching: WatchOptions): Promise<boolean> => {
      const found = await unless('NO_NODE', client.getData(this.path, watching));
      if (found?.stat.ephemeralOwner !== client.sessionId) return true;
      const isReconnected = connection.aborted;
      connection = client.connectionSignal;
      if (isReconnected && !hasSameItems(found.data, bytesOf(this.#data))) await this.#writeData(client, options);
      return false;
    };
    await untilFound(client, this.path, isLost, options);
  }

  /**
   * Writes the data until the znode has the newest. Then `setData` takes over, in the same turn.
   *
   * @param written the data that the znode has, if they are known.
   */
  async #becomeOwner(client: Client, written: Data | undefined, options: CallOptions): Promise<void> {
    while (written !== this.#data) written = await this.#writeData(client, options);
    this.#setOwner(client);
  }

  /**
   * Writes the newest data. Each attempt reads them anew, so the data that were set last are those
   * that stay. Returns the data that were written.
   */
  #writeData(client: Client, options?: CallOptions): Promise<Data> {
    const write = async (bound: CallOptions): Promise<Data> => {
      const isOwn = this.#ownedOn?.aborted === false || (await this.#isOwn(client, bound));
      const data = this.#data;
      // A znode that is gone will be created again, with these data.
      if (isOwn) await unless('NO_NODE', client.setData(this.path, data, bound));
      return data;
    };
    return onOneConnection(client, write, options);
  }

  async #isOwn(client: Client, options?: CallOptions): Promise<boolean> {
    const stat = await statOf(client, this.path, options);
    const isOwn = stat?.ephemeralOwner === client.sessionId;
    this.#ownedOn = isOwn ? client.connectionSignal : undefined;
    return isOwn;
  }

  async #removeIfOwn(client: Client): Promise<void> {
    try {
      await onOneConnection(client, async (bound) => (await this.#isOwn(client, bound)) && client.delete(this.path, bound));
    } catch (error) {
      if (!isZooKeeperError(error, 'NO_NODE') && !isFinal(client.state)) throw error;
    }
  }

  #setOwner(owner: Client | undefined): void {
    this.#owner = owner;
    this.#background.wakeWaiters();
  }
}
