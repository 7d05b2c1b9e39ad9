/** A queue whose items are delivered until a consumer has acknowledged them. */
import { type CallOptions, type Client, type Data, firstOf, type Operation, throwIfAborted } from '@quorate/client/internal';
import { CreateMode, checkOptions, isZooKeeperError, joinPath, type Stat } from '@quorate/protocol/internal';
import { untilLeaseIsGood } from '../locks/hold.js';
import type { WaitOptions } from '../parts/deadline.js';
import { makeZnode, type ZnodeOptions } from '../parts/parents.js';
import { persevere } from '../parts/persevere.js';
import { untilChildrenChange } from '../parts/znode-waits.js';
import { childrenOf, statOf } from '../parts/znodes.js';
import { Backlog, type Item, type QueueOptions, type Source } from './backlog.js';
import { Delivery } from './delivery.js';
import { type Shortlist, shortlistOf } from './shortlist.js';

/**
 * A queue with acknowledgement: each item is delivered at least once.
 *
 * An item stays in the queue while a consumer has it, under an ephemeral claim. When the consumer
 * acknowledges the item, one txn removes both. When the consumer releases the item, or its session
 * ends, the item is delivered again. Items are delivered in the order in which they were put, and
 * those that are delivered again come as soon as they are noticed.
 *
 * @example
 * await using delivery = await queue.take();
 * await send(delivery.data, { signal: delivery.signal });
 * await delivery.ack();
 */
export class AckQueue implements AsyncDisposable {
  readonly path: string;
  readonly #client: Client;
  readonly #options: ZnodeOptions;
  readonly #backlog: Backlog;
  readonly #claimsPath: string;
  readonly #shortlist: Shortlist;
  readonly #source: Source<Delivery> = { tryTake: (bounds) => this.#tryTake(bounds), untilWork: (bounds) => this.#untilWork(bounds) };

  /**
   * @param path the directory of the queue. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: QueueOptions = {}) {
    this.#backlog = new Backlog(client, path, options);
    this.path = path;
    this.#client = client;
    this.#options = { acl: options.acl };
    this.#claimsPath = joinPath(path, 'claims');
    this.#shortlist = shortlistOf(client, {
      kind: 'AckQueue',
      backlog: this.#backlog,
      isRanked: false,
      isReady: () => true,
      listClaims: async () => new Set((await childrenOf(client, this.#claimsPath)).names),
      isFree: (item) => this.#isFree(item),
    });
  }

  /**
   * Adds an item exactly once, even if the connection is lost.
   *
   * @throws RecipeError FULL, any error of a create, or the signal's reason: nothing was added.
   * @throws ZooKeeperError SESSION_EXPIRED or RecipeError LOST: the item may have been added.
   */
  async put(data: Data, options?: CallOptions): Promise<void> {
    checkOptions('put', options, ['signal', 'retry', 'idempotent']);
    return this.#backlog.put(data, undefined, options);
  }

  /**
   * Waits for an item that no consumer has, and claims it.
   *
   * No item is lost if the call fails: what it may have claimed is delivered again when the session
   * has ended.
   *
   * @throws RecipeError TIMEOUT or LOST.
   * @throws ZooKeeperError SESSION_EXPIRED or AUTH_FAILED.
   * @throws the signal's reason.
   */
  take(options?: WaitOptions): Promise<Delivery> {
    return this.#backlog.take(this.#source, options);
  }

  /**
   * Claims an item if there is one that no consumer has; otherwise returns undefined.
   *
   * @throws as `take`.
   */
  tryTake(options?: CallOptions): Promise<Delivery | undefined> {
    return this.#backlog.tryTake(this.#source, options);
  }

  /** Returns the number of items, including those that consumers have. */
  size(options?: CallOptions): Promise<number> {
    return this.#backlog.size(options);
  }

  /**
   * Removes the znodes that this object has left besides items and claims. The next call creates
   * them again.
   */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#backlog.receipts.remove();
  }

  #tryTake(options: CallOptions): Promise<Delivery | undefined> {
    return this.#shortlist.take((item) => persevere(this.#client, () => this.#claimItem(item, options), options), options);
  }

  /** @throws ZooKeeperError CONNECTION_LOSS if the item must be read again. */
  async #claimItem(item: Item, options: CallOptions): Promise<Delivery | undefined> {
    const claim = joinPath(this.#claimsPath, item.name);
    for (;;) {
      try {
        const { data, stat } = await persevere(this.#client, () => this.#client.getData(item.path, options), options);
        const connection = this.#client.connectionSignal;
        throwIfAborted(options.signal);
        if (this.#shortlist.dropIfOutdated(stat)) return undefined;
        const operation: Operation = { op: 'create', path: claim, mode: CreateMode.EPHEMERAL, ...this.#options };
        const attempt = await this.#countDelivery(item, data, stat, operation);
        await untilLeaseIsGood(this.#client);
        const [client, receipts] = [this.#client, this.#backlog.receipts];
        return new Delivery({ client, receipts, item: item.path, created: stat, claim, connection, data, attempt });
      } catch (error) {
        if (isZooKeeperError(error, 'NO_NODE') && error.path === claim) {
          await makeZnode(this.#client, this.#claimsPath, CreateMode.CONTAINER, { ...this.#options, ...options });
        } else if (isZooKeeperError(error, 'NO_NODE') || isZooKeeperError(error, 'NODE_EXISTS') || isZooKeeperError(error, 'BAD_VERSION')) {
          return undefined;
        } else {
          throw error;
        }
      }
    }
  }

  /**
   * Creates a claim in a txn that also counts the delivery. For that, the txn writes the data of
   * the item again as they are, which raises the version of the item. If the data are so long that
   * they do not fit into a request beside the claim, the txn creates and deletes a child of the
   * item, which raises the cversion by two.
   *
   * @returns the number of deliveries, including this one.
   */
  async #countDelivery({ path }: Item, data: Uint8Array, stat: Stat, claim: Operation): Promise<number> {
    const { version } = stat;
    const connection = this.#client.connectionSignal;
    try {
      await this.#backlog.receipts.commit([claim, { op: 'setData', path, data, version }], connection);
      return deliveriesOf(stat) + 1;
    } catch (error) {
      if (!isZooKeeperError(error, 'BAD_ARGUMENTS')) throw error;
      const child = joinPath(path, 'delivery');
      const count: Operation[] = [
        { op: 'check', path, version },
        { op: 'create', path: child, ...this.#options },
        { op: 'delete', path: child },
      ];
      await this.#backlog.receipts.commit([claim, ...count], connection);
      // No other client changes the item while it is claimed.
      return deliveriesOf((await statOf(this.#client, path)) ?? { version, cversion: stat.cversion + 2 });
    }
  }

  async #untilWork(options: CallOptions): Promise<void> {
    // The claims come first, as in the shortlist.
    const claims = await childrenOf(this.#client, this.#claimsPath, options);
    const listing = await this.#backlog.list(options);
    const claimed = new Set(claims.names);
    if (listing.items.some(({ name }) => !claimed.has(name))) return;
    await firstOf(options, [
      (bounds) => this.#backlog.untilChanged(listing, bounds),
      (bounds) => untilChildrenChange(this.#client, this.#claimsPath, claims.pzxid, bounds),
    ]);
  }

  async #isFree(item: Item): Promise<boolean> {
    const claim = joinPath(this.#claimsPath, item.name);
    const findClaim = statOf(this.#client, claim);
    const [found, isThere] = await Promise.all([findClaim, this.#backlog.has(item)]);
    return found === undefined && isThere;
  }
}

function deliveriesOf({ version, cversion }: Pick<Stat, 'version' | 'cversion'>): number {
  return version + cversion / 2;
}
