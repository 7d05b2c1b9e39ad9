/** A semaphore: a limited number of permits. */

import { type CallOptions, type Client, type Data, throwIfAborted, type WatchOptions } from '@quorate/client/internal';
import { checkOptions, checkWhole, joinPath, validatePath } from '@quorate/protocol/internal';
import { asCaller } from '../parts/admission.js';
import { ownData } from '../parts/arguments.js';
import { beforeDeadline, type WaitOptions } from '../parts/deadline.js';
import type { FindHolders } from '../parts/timeout-inquiry.js';
import { untilFound, untilGone } from '../parts/znode-waits.js';
import { ephemeralHold, Hold, runHolding, untilLeaseIsGood } from './hold.js';
import type { Line } from './line.js';
import type { Member, OwnMember } from './line-view.js';
import { Lock, type LockOptions } from './lock.js';
import { bareLockLine, type LockKind, leaseLine, warnOfOtherRecipe } from './lock-lines.js';
import { OwnRequests } from './own-requests.js';

/** Options of a semaphore. */
export interface SemaphoreOptions extends LockOptions {
  /**
   * The number of permits, 1 or more. All clients that use the semaphore must give the same number.
   */
  readonly permits: number;
}

/**
 * A limited number of permits. It is fair: the client that came first gets the next permit.
 *
 * Below its path are two lines, as in Curator's `InterProcessSemaphoreV2`. Clients that have a
 * permit stand in `leases`, and those that want one in `locks`. Only the first client in `locks`
 * watches `leases`, so that a release wakes one client.
 *
 * @example
 * const semaphore = new Semaphore(client, '/limits/export', { permits: 3 });
 * await semaphore.run(({ signal }) => exportAll({ signal }));
 */
export class Semaphore {
  readonly path: string;
  readonly permits: number;
  readonly #client: Client;
  /** The lock of the first client in `locks`. Only its holder waits for a free permit. */
  readonly #gate: Lock;
  /** The same line as that of the gate, to count the clients that wait. */
  readonly #waiting: Line<LockKind>;
  readonly #leases: Line<'lease'>;
  /** The line of other recipes at the same path. A permit waits for those that came earlier. */
  readonly #others: Line<LockKind>;
  readonly #requests: OwnRequests;
  readonly #data: Data | undefined;

  /**
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: SemaphoreOptions) {
    validatePath(path);
    checkOptions('Semaphore', options, ['permits', 'data', 'acl']);
    const { permits, data, acl } = options ?? {};
    checkWhole('permits', permits, 1);
    this.path = path;
    this.permits = permits;
    this.#client = client;
    this.#gate = new Lock(client, joinPath(path, 'locks'), { data, acl });
    this.#waiting = bareLockLine(client, joinPath(path, 'locks'));
    this.#leases = leaseLine(client, path, { acl });
    this.#others = bareLockLine(client, path);
    this.#requests = new OwnRequests(client, path, 'Semaphore');
    this.#data = data === undefined ? undefined : ownData('data', data);
  }

  /**
   * Waits for a permit.
   *
   * @throws RecipeError TIMEOUT if `timeoutMs` has passed.
   * @throws RecipeError LOST if somebody has removed the client's place in line.
   * @throws RecipeError CONFLICT if this client holds or awaits another recipe at the path.
   * @throws the signal's reason.
   * @throws ZooKeeperError NO_AUTH if the client may not list the path.
   * @throws ZooKeeperError SESSION_EXPIRED, and any error of a create.
   */
  acquire(options: WaitOptions = {}): Promise<Hold> {
    const wait = async (bounds: CallOptions): Promise<Hold> =>
      this.#takeLease(await this.#gate.acquire(bounds), (place) => this.#waitForPermit(place, bounds), bounds);
    const findHolders: FindHolders = async (bounds) => {
      const own = await this.#leases.holders(bounds, this.permits);
      return own.length > 0 ? own : this.#others.holders(bounds);
    };
    return this.#requests.whileWaiting(() =>
      beforeDeadline(this.#client, `waiting for a permit of ${this.path}`, options, wait, findHolders),
    );
  }

  /**
   * Takes a permit if one is left and nobody waits for it; otherwise returns undefined.
   *
   * @throws as `acquire`.
   */
  async tryAcquire(options: CallOptions = {}): Promise<Hold | undefined> {
    throwIfAborted(options.signal);
    const take = () => this.#leases.stand('lease', this.#data, (place) => this.#takeIfLeft(place, options), options);
    return this.#requests.whileWaiting(() => asCaller(this.#client, take));
  }

  /**
   * Runs a task with a permit, and releases it however the task ends.
   *
   * @throws the error of the task, whatever else fails.
   * @throws as `acquire` and `release`.
   */
  run<T>(task: (held: Hold) => T | Promise<T>, options?: WaitOptions): Promise<T> {
    return runHolding(this.#client, () => this.acquire(options), task);
  }

  /** Takes a lease while this client holds the gate, and then opens the gate for the next. */
  async #takeLease<T>(gate: Hold, turn: (place: OwnMember) => Promise<T>, options: CallOptions): Promise<T> {
    try {
      return await this.#leases.stand('lease', this.#data, turn, options);
    } finally {
      // The caller need not wait until the gate is open again.
      gate.release().catch(() => {});
    }
  }

  async #waitForPermit(place: OwnMember, options: CallOptions): Promise<Hold> {
    const isFree = async (watching: WatchOptions): Promise<boolean> => (await this.#leases.recountBefore(place, watching)) < this.permits;
    const findOther = (): Promise<Member<LockKind> | undefined> => this.#others.lastBefore(place.czxid, options);
    const [, first] = await Promise.all([untilFound(this.#client, this.#leases.directory, isFree, options), findOther()]);
    if (first !== undefined) warnOfOtherRecipe(this.#client, this.path, place.kind, [first]);
    for (let other = first; other !== undefined; other = await findOther()) {
      await untilGone(this.#client, joinPath(this.path, other.name), options);
      // Somebody may have removed the place meanwhile.
      await this.#leases.recountBefore(place, options);
    }
    await untilLeaseIsGood(this.#client, options);
    return this.#makeHold(place);
  }

  #makeHold(place: OwnMember): Hold {
    const giveUp = this.#requests.untilGivenUp(() => this.#leases.leave(place));
    return new Hold({ ...ephemeralHold(this.#client, place), giveUp });
  }

  /**
   * Takes a permit for a lease that was taken without the gate, if a permit is left.
   *
   * The clients at the gate came earlier, so they go first. One of them is not counted, because it
   * has a lease already, or is about to take one. Callers that only try do not pass the gate:
   * otherwise those that try at the same time would refuse each other.
   */
  async #takeIfLeft(place: OwnMember, options: CallOptions): Promise<Hold | undefined> {
    const [before, other] = await Promise.all([this.#leases.countBefore(place, options), this.#others.lastBefore(place.czxid, options)]);
    if (other !== undefined) {
      warnOfOtherRecipe(this.#client, this.path, place.kind, [other]);
      return undefined;
    }
    const waiting = Math.max(0, (await this.#waiting.members(options)).length - 1);
    return before + waiting < this.permits && !this.#client.leaseSignal.aborted ? this.#makeHold(place) : undefined;
  }
}
