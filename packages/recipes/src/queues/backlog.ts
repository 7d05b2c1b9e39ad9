/** The part that all queues share: the directory of their items, and the line of takers. */

import { type CallOptions, type Client, type Data, retryAfterNoNode, throwIfAborted } from '@quorate/client/internal';
import { CreateMode, checkOptions, checkWhole, joinPath, validatePath } from '@quorate/protocol/internal';
import { Line } from '../locks/line.js';
import type { OwnMember } from '../locks/line-view.js';
import { asCaller } from '../parts/admission.js';
import { ownData } from '../parts/arguments.js';
import { inBackground } from '../parts/clean-up.js';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import { makeZnode, type ZnodeOptions } from '../parts/parents.js';
import { catchUp, standAgain } from '../parts/persevere.js';
import { Receipts } from '../parts/receipts.js';
import { RecipeError } from '../parts/recipe-error.js';
import { Shared } from '../parts/shared.js';
import { untilChildrenChange } from '../parts/znode-waits.js';
import { type Children, childrenOf, statOf } from '../parts/znodes.js';
import { Room } from './room.js';

/** The greatest number of items of a queue, unless its options give another. */
export const ITEMS_MAX = 10_000;

/**
 * The greatest number of items of a queue, whatever its options say. A taker lists all items in one
 * answer, with some 35 bytes for each. This limit keeps that answer below 16 MiB. If the answer
 * were too long for a client, nobody could take any item.
 */
const LISTED_MAX = 400_000;

/** Options of a queue. */
export interface QueueOptions extends ZnodeOptions {
  /**
   * The greatest number of items; 10,000 if absent. It holds for the puts of one client, however
   * they overlap. Up to 16 clients that put at the same time may exceed it by about one item each.
   */
  readonly itemsMax?: number | undefined;
}

/**
 * An item of a queue. The directory stays and counts on, so only servers that have gone back use
 * its name again.
 */
export interface Item {
  readonly name: string;
  readonly path: string;
  /** The items with the lowest rank come first; 0 if the queue has no ranks. */
  readonly rank: number;
  /** The order in which the items of one rank were put. */
  readonly number: number;
}

/** The items of a queue at some moment. */
export interface Listing extends Omit<Children, 'names'> {
  /** The items in queue order. */
  readonly items: readonly Item[];
}

/** A source of work, such as a queue. */
export interface Source<T> {
  /** Takes work, or returns undefined if there is none at the moment. */
  tryTake(options: CallOptions): Promise<T | undefined>;
  /** Resolves when there may be work again. */
  untilWork(options: CallOptions): Promise<void>;
}

/**
 * The names of items: `item-0000000007`, with a rank `item000000000000300-0000000007`, and
 * `qn-0000000007` if another program has put the item.
 */
const ITEM = /^(?:item|qn)(\d*)-(\d{10}|-\d{9,10})$/;

/**
 * The number of digits of a rank. All ranks have the same, so that the names sort by rank for
 * people who look at them.
 */
const RANK_DIGITS = 15;

const rooms = new Shared<Room>();

export class Backlog {
  readonly directory: string;
  readonly receipts: Receipts;
  readonly #path: string;
  readonly #client: Client;
  /** The clients that wait for an item. Only the first of them looks for one. */
  readonly #line: Line<'taker'>;
  readonly #options: ZnodeOptions;
  readonly #itemsMax: number;

  constructor(client: Client, path: string, options: QueueOptions) {
    validatePath(path);
    checkOptions('a queue', options, ['acl', 'itemsMax']);
    const { acl, itemsMax = ITEMS_MAX } = options;
    checkWhole('itemsMax', itemsMax, 1);
    this.directory = joinPath(path, 'items');
    this.#client = client;
    this.#path = path;
    this.#options = { acl };
    this.receipts = new Receipts(client, path, CreateMode.CONTAINER, this.#options);
    this.#line = new Line(client, joinPath(path, 'takers'), { taker: ['taker-'] }, this.#options);
    this.#itemsMax = Math.min(itemsMax, LISTED_MAX);
  }

  /**
   * Adds an item exactly once.
   *
   * A protected create would not do. If its answer is lost, the client looks for the new znode, but
   * by then another client may have taken the item.
   *
   * @param word the beginning of the item's name.
   * @throws RecipeError FULL if there are too many items.
   */
  async put(data: Data, rank: number | undefined, options: CallOptions | undefined, word = 'item'): Promise<void> {
    const own = ownData('data', data);
    const path = joinPath(this.directory, `${word}${rank === undefined ? '' : String(rank).padStart(RANK_DIGITS, '0')}-`);
    const put = (): Promise<void> =>
      retryAfterNoNode(
        () => this.receipts.commit([{ op: 'create', path, data: own, mode: CreateMode.PERSISTENT_SEQUENTIAL, ...this.#options }]),
        () => makeZnode(this.#client, this.directory, CreateMode.PERSISTENT, this.#options),
      );
    const makeRoom = (): Room => new Room((bounds) => this.#count(bounds));
    const fill = () => rooms.during(this.#client, this.directory, makeRoom, (room) => room.fill(this.#itemsMax, put, options));
    if (!(await asCaller(this.#client, fill, own.length)))
      throw new RecipeError('FULL', `${this.directory} has ${this.#itemsMax} items or more: wait until some are taken, or raise itemsMax`);
  }

  /** Waits in line until the source has an item, and takes it. Earlier callers come first. */
  take<T>(source: Source<T>, options: WaitOptions | undefined): Promise<T> {
    return beforeDeadline(this.#client, `waiting for an item of ${this.#path}`, options, (bounds) => this.#takeInTurn(source, bounds));
  }

  async #takeInTurn<T>(source: Source<T>, options: CallOptions): Promise<T> {
    // If there is plenty of work, nobody has to stand in line.
    const taken = await source.tryTake(options);
    if (taken !== undefined) return taken;
    const place = await standAgain(this.#client, () => this.#reachFront(options), options);
    try {
      for (;;) {
        const taken = await source.tryTake(options);
        if (taken !== undefined) return taken;
        await source.untilWork(options);
      }
    } finally {
      inBackground(this.#client, this.#line.leave(place));
    }
  }

  /** Joins the line, and waits until this client is the first. */
  #reachFront(options: CallOptions): Promise<OwnMember> {
    return this.#line.stand('taker', undefined, (place) => this.#line.untilTurn(place, options).then(() => place), options);
  }

  /** Takes an item if the source has one; otherwise returns undefined. */
  async tryTake<T>(source: Source<T>, options: CallOptions | undefined): Promise<T | undefined> {
    throwIfAborted(options?.signal);
    return asCaller(this.#client, async () => {
      const taken = await source.tryTake({ ...options });
      if (taken !== undefined) return taken;
      // A server that lags behind may not know yet what was put elsewhere.
      await catchUp(this.#client, this.#path, options);
      return source.tryTake({ ...options });
    });
  }

  /** Returns the number of items, with every change that was made before the call. */
  async size(options: CallOptions | undefined): Promise<number> {
    await asCaller(this.#client, () => catchUp(this.#client, this.#path, options));
    return this.#count(options);
  }

  async #count(options: CallOptions | undefined): Promise<number> {
    const stat = await statOf(this.#client, this.directory, options);
    return stat?.numChildren ?? 0;
  }

  /** Returns true if an item still exists, as far as the server knows. */
  async has({ path }: Item): Promise<boolean> {
    return (await statOf(this.#client, path)) !== undefined;
  }

  /** Returns all items that the server knows. The server may lag behind. */
  async list(options: CallOptions | undefined): Promise<Listing> {
    const { names, ...directory } = await childrenOf(this.#client, this.directory, options);
    const items = names.map((name) => this.parseItem(name)).filter((item) => item !== undefined);
    return { items: items.sort(compareItems), ...directory };
  }

  /** Resolves when the items may differ from those in a listing. */
  untilChanged({ pzxid }: Listing, options: CallOptions): Promise<void> {
    return untilChildrenChange(this.#client, this.directory, pzxid, options);
  }

  /** Returns undefined for a znode that is no item. */
  parseItem(name: string): Item | undefined {
    const match = ITEM.exec(name);
    return match === null ? undefined : { name, path: `${this.directory}/${name}`, rank: Number(match[1]), number: Number(match[2]) };
  }
}

/** Returns a negative number if `a` is taken before `b`. */
export function compareItems(a: Item, b: Item): number {
  return a.rank - b.rank || compareSequence(a.number, b.number);
}

/**
 * Compares the numbers of two sequential znodes. These are int32 numbers that wrap around. As long
 * as two numbers are less than 2^31 apart, it is known which one came first.
 */
function compareSequence(a: number, b: number): number {
  return (a - b) | 0;
}
