/** The common part of all locks: a client waits in line until no earlier member blocks it. */

import { type CallOptions, type Client, type Data, throwIfAborted } from '@quorate/client/internal';
import { refuseUnknown } from '@quorate/protocol/internal';
import { obstacleOf } from '../formats/lock-entries.js';
import { asCaller } from '../parts/admission.js';
import { ownData } from '../parts/arguments.js';
import { beforeDeadline, WAIT_OPTION_NAMES, type WaitOptions } from '../parts/deadline.js';
import { type Holder, RecipeError } from '../parts/recipe-error.js';
import { ephemeralHold, Hold, runHolding, untilLeaseIsGood } from './hold.js';
import type { Line } from './line.js';
import type { OwnMember } from './line-view.js';
import { warnOfOtherRecipe } from './lock-lines.js';
import { OwnRequests, type Recipe } from './own-requests.js';

/** Options of `acquire`. */
export interface AcquireOptions extends WaitOptions {
  /**
   * A hold of the same lock that covers this call. The call then does not wait, and its hold ends
   * with the outer one at the latest. So a function that needs the lock can be called by a function
   * that holds it.
   */
  readonly within?: Hold | undefined;
}

/** The parts of a lock over a line. */
export interface LineLockOptions<Kind extends string> {
  readonly client: Client;
  readonly line: Line<string>;
  readonly kind: Kind;
  readonly recipe: Recipe;
  /** The data of the znode that stands in line. */
  readonly data: Data | undefined;
  /** A lock whose holds cover calls of this one too, as `within`. */
  readonly wider?: LineLock<Kind> | undefined;
}

/** A lock built on a waiting line: a `Lock`, or one side of a `ReadWriteLock`. */
export class LineLock<Kind extends string = string> {
  readonly client: Client;
  readonly path: string;
  readonly #options: LineLockOptions<Kind>;
  readonly #requests: OwnRequests;
  readonly #holds = new WeakSet<Hold>();

  /** @internal */
  constructor(options: LineLockOptions<Kind>) {
    this.client = options.client;
    this.path = options.line.directory;
    this.#requests = new OwnRequests(this.client, this.path, options.recipe);
    const { data } = options;
    this.#options = { ...options, data: data === undefined ? undefined : ownData('data', data) };
  }

  /**
   * Waits for the lock. If the call fails, it gives up its place in line.
   *
   * @throws RecipeError TIMEOUT if `timeoutMs` has passed. Its `reason` and `holders` say why.
   * @throws RecipeError LOST if somebody has removed the place, or if `within` is not safe any
   * more.
   * @throws RecipeError CONFLICT if this client holds or awaits another recipe at the path.
   * @throws the signal's reason.
   * @throws ZooKeeperError SESSION_EXPIRED, and any error of a create.
   */
  async acquire(options: AcquireOptions = {}): Promise<Hold> {
    if (options?.within !== undefined) {
      refuseUnknown('acquire', options, { within: true, ...WAIT_OPTION_NAMES });
      return this.#acquireWithin(options.within);
    }
    const { line } = this.#options;
    const wait = (bounds: CallOptions): Promise<Hold> =>
      this.#standInLine(async (place) => {
        await line.untilTurn(place, bounds, (before) => warnOfOtherRecipe(this.client, this.path, place.kind, before));
        await untilLeaseIsGood(this.client, bounds);
        return this.#makeHold(place);
      }, bounds);
    return this.#requests.whileWaiting(() =>
      beforeDeadline(this.client, `waiting for the lock ${this.path}`, options, wait, (bounds) => this.holders(bounds)),
    );
  }

  /**
   * Takes the lock if nobody is in the way; otherwise returns undefined.
   *
   * @throws as `acquire`.
   */
  async tryAcquire(options: CallOptions = {}): Promise<Hold | undefined> {
    throwIfAborted(options.signal);
    const { line } = this.#options;
    const takeIfFree = async (place: OwnMember): Promise<Hold | undefined> => {
      const before = await line.before(place, options);
      const isFree = obstacleOf(before, place.mode) === undefined;
      if (!isFree) warnOfOtherRecipe(this.client, this.path, place.kind, before);
      return isFree && !this.client.leaseSignal.aborted ? this.#makeHold(place) : undefined;
    };
    return this.#requests.whileWaiting(() => asCaller(this.client, () => this.#standInLine(takeIfFree, options)));
  }

  /**
   * Runs a task with the lock, and releases it however the task ends.
   *
   * @throws the error of the task, whatever else fails.
   * @throws as `acquire` and `release`.
   */
  run<T>(task: (held: Hold) => T | Promise<T>, options?: AcquireOptions): Promise<T> {
    return runHolding(this.client, () => this.acquire(options), task);
  }

  #standInLine<T>(turn: (place: OwnMember) => Promise<T>, options: CallOptions): Promise<T> {
    const { line, kind, data } = this.#options;
    return line.stand(kind, data, turn, { ...options, willLook: true });
  }

  #makeHold(place: OwnMember): Hold {
    const giveUp = this.#requests.untilGivenUp(() => this.#options.line.leave(place));
    return this.#register(new Hold({ ...ephemeralHold(this.client, place), giveUp }));
  }

  /** Returns a hold within another one: the caller has the lock already. */
  #acquireWithin(within: Hold): Hold {
    const { wider } = this.#options;
    if (!this.#holds.has(within) && wider?.owns(within) !== true) throw new TypeError(`within must be a hold of this lock, ${this.path}`);
    if (within.signal.aborted)
      throw new RecipeError('LOST', `the hold of ${this.path} is not safe any more`, { cause: within.signal.reason });
    const { path, fencingToken } = within;
    return this.#register(new Hold({ path, fencingToken, safe: [within.signal], giveUp: () => Promise.resolve() }));
  }

  #register(hold: Hold): Hold {
    this.#holds.add(hold);
    return hold;
  }

  /**
   * Returns the clients that hold the lock.
   *
   * @internal
   */
  holders(options: CallOptions): Promise<readonly Holder[]> {
    return this.#options.line.holders(options);
  }

  /**
   * Throws CONFLICT if this client holds or awaits another recipe at the path.
   *
   * @internal
   */
  refuseConflict(): void {
    this.#requests.refuseConflict();
  }

  /** @internal */
  owns(hold: Hold): boolean {
    return this.#holds.has(hold);
  }
}
