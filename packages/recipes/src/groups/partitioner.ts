/**
 * Partitions that are divided among the members of a group. Each partition has one owner at a time,
 * and few partitions move when members come and go.
 */
import {
  abortReason,
  CALL_OPTION_NAMES,
  type CallOptions,
  type Client,
  EventStream,
  forwardAbort,
  throwIfAborted,
  untilAborted,
} from '@quorate/client/internal';
import {
  callbackArgument,
  checkFunction,
  checkOptions,
  joinPath,
  refuseUnknown,
  validatePath,
  type Zxid,
} from '@quorate/protocol/internal';
import { type Hold, runHolding } from '../locks/hold.js';
import { Lock } from '../locks/lock.js';
import { deriveSignal } from '../parts/derived-signal.js';
import type { ZnodeOptions } from '../parts/parents.js';
import { catchUp, standAgain } from '../parts/persevere.js';
import { RecipeError } from '../parts/recipe-error.js';
import { untilGone } from '../parts/znode-waits.js';
import { divide } from './consistent-hash.js';
import type { GroupView } from './group-view.js';
import { type Joined, Membership } from './membership.js';

/** A partition that this member owns. */
export interface OwnedPartition {
  readonly partition: string;
  /**
   * A signal that aborts when the partition goes to another member (RecipeError RELEASED), or when
   * it is no longer safe, like the signal of a `Hold`.
   */
  readonly signal: AbortSignal;
  /** A number greater than the token of every earlier owner of this partition. */
  readonly fencingToken: Zxid;
}

/** A change of what this member owns. */
export interface PartitionChange {
  readonly type: 'ACQUIRED' | 'LOST';
  readonly partition: string;
  readonly fencingToken: Zxid;
}

/** Options of a partitioner. */
export interface PartitionerOptions extends ZnodeOptions {
  /** The name of this member. No other member may have the same. */
  readonly id: string;
  /** The names of all partitions. All members must give the same. */
  readonly partitions: readonly string[];
  /**
   * Processes one partition. It is called when this member has become the owner.
   *
   * It must end soon after its signal has aborted, because the next owner waits for that. It may
   * end earlier; the partition then stays with this member. An error ends `run`, unless the signal
   * has aborted: then the error is a normal exit.
   */
  work(owned: OwnedPartition): void | Promise<void>;
}

/**
 * One member of a group that divides partitions among its members. Every member computes the shares
 * by consistent hashing of the members' names, so all get the same result. The owner of a partition
 * holds its lock, so no partition has two owners, even while members see different groups.
 *
 * @example
 * const work = async ({ partition, signal }) => consume(partition, signal);
 * const partitioner = new Partitioner(client, '/orders', { id, partitions, work });
 * await partitioner.run({ signal });
 */
export class Partitioner {
  readonly path: string;
  readonly #client: Client;
  readonly #options: PartitionerOptions;
  readonly #membership: Membership;
  readonly #changes = new EventStream<PartitionChange>();
  readonly #owned = new Map<string, OwnedPartition>();
  /**
   * The partitions that this member has or waits for. Each has the controller that tells this
   * member to give the partition up.
   */
  readonly #claims = new Map<string, AbortController>();
  #hasRun = false;

  /**
   * @param path the directory of the group. It is created when it is needed.
   * @throws ZooKeeperError BAD_ARGUMENTS if the path is invalid.
   * @throws TypeError if an option is wrong.
   */
  constructor(client: Client, path: string, options: PartitionerOptions) {
    const { partitions, work, acl } = options;
    validatePath(path);
    checkOptions('Partitioner', options, ['id', 'partitions', 'work', 'acl']);
    if (!Array.isArray(partitions)) throw new TypeError('partitions must be an array of names');
    checkFunction('work', work, 'a function of an owned partition');
    this.path = path;
    this.#client = client;
    this.#options = options;
    this.#membership = new Membership(client, joinPath(path, 'members'), { acl });
    for (const partition of partitions) validatePath(this.#pathOf(partition));
  }

  /** The partitions that this member owns. */
  get owned(): readonly OwnedPartition[] {
    return [...this.#owned.values()];
  }

  /**
   * The changes from the beginning of the loop to the end of `run`. A loop that is more than 1,024
   * changes behind loses the oldest.
   */
  get changes(): AsyncIterable<PartitionChange> {
    return this.#changes;
  }

  /**
   * Takes part until the signal aborts. Resolves when all work has ended and all partitions are
   * given back. A member takes part only once.
   *
   * An error is thrown only after all work has ended.
   *
   * @throws the error of `work`.
   * @throws ZooKeeperError SESSION_EXPIRED if the session has ended.
   * @throws RecipeError LOST if somebody has removed this member, or if another member has joined
   * under its id.
   * @throws RecipeError CONFLICT if this was called before.
   */
  async run(options: CallOptions = {}): Promise<void> {
    refuseUnknown('Partitioner.run', options, CALL_OPTION_NAMES);
    const { signal } = options;
    if (this.#hasRun) throw new RecipeError('CONFLICT', `this member has taken part in ${this.path} already: make another Partitioner`);
    throwIfAborted(signal);
    this.#hasRun = true;
    try {
      await using view = await this.#membership.view({ signal });
      await using joined = await this.#membership.join(this.#options.id, { signal });
      await this.#takePart(view, joined, signal);
    } catch (error) {
      if (signal?.aborted !== true || error !== abortReason(signal)) throw error;
    } finally {
      this.#changes.end();
    }
  }

  async #takePart(view: GroupView, joined: Joined, signal: AbortSignal | undefined): Promise<void> {
    const stop = new AbortController();
    const unfollow = [forwardAbort(stop, signal, view.ended)];
    const ownerships = new Set<Promise<void>>();
    let failure: { readonly error: unknown } | undefined;
    const lose = (): void => stop.abort(new RecipeError('LOST', `${joined.path} was removed, or another member has the id ${joined.id}`));
    // The view may never show this member if its znode goes at once.
    this.#untilRemoved(joined, { signal: stop.signal }).then(lose, () => {});
    let isSeen = false;
    let mine = new Set<string>();
    const settle = (): void => {
      // The view may never show this member if another one has taken its id at once.
      const shown = view.member(joined.id)?.joined ?? 0;
      const [isMember, isReplaced] = [shown === joined.fencingToken, shown > joined.fencingToken];
      if (isReplaced || (isSeen && !isMember)) lose();
      isSeen ||= isMember;
      mine = new Set(isMember && !stop.signal.aborted ? this.#shareOf(view) : []);
      for (const [partition, claim] of this.#claims)
        if (!mine.has(partition) && !claim.signal.aborted) claim.abort(new RecipeError('RELEASED', `${partition} goes to another member`));
      for (const partition of mine) if (!this.#claims.has(partition)) begin(partition);
    };
    const begin = (partition: string): void => {
      const ownership = this.#ownUntilReassigned(partition)
        .catch((error) => {
          if (!stop.signal.aborted) failure = { error };
          stop.abort();
        })
        .finally(() => {
          ownerships.delete(ownership);
          this.#claims.delete(partition);
          // The partition may have come back while its work ended.
          if (mine.has(partition) && !stop.signal.aborted) begin(partition);
        });
      ownerships.add(ownership);
    };
    unfollow.push(view.onChange(settle));
    settle();
    await untilAborted(stop.signal);
    // While the work ends, the other members can already stand in line for the partitions.
    joined.release().catch(() => {});
    settle();
    await Promise.all(ownerships);
    for (const end of unfollow) end();
    throw failure === undefined ? stop.signal.reason : failure.error;
  }

  /** Waits until the znode of this member is gone, and rejects if its session has ended. */
  async #untilRemoved({ path }: Joined, options: CallOptions): Promise<void> {
    await untilGone(this.#client, path, options);
    await catchUp(this.#client, path, options);
  }

  #shareOf(view: GroupView): readonly string[] {
    const members = view.members.map(({ id }) => id);
    return divide(this.#options.partitions, members).get(this.#options.id) ?? [];
  }

  /**
   * Owns a partition until it goes to another member. If the lock is lost before that, acquires it
   * again.
   */
  async #ownUntilReassigned(partition: string): Promise<void> {
    const claim = new AbortController();
    this.#claims.set(partition, claim);
    const lock = new Lock(this.#client, this.#pathOf(partition), { acl: this.#options.acl });
    const { signal } = claim;
    while (!signal.aborted) {
      const held = await standAgain(this.#client, () => lock.acquire({ signal }), { signal }).catch((error) => {
        if (!signal.aborted) throw error;
      });
      if (held === undefined) return;
      await runHolding(
        this.#client,
        () => Promise.resolve(held),
        () => this.#workAt(partition, held, signal),
      );
    }
  }

  async #workAt(partition: string, held: Hold, claim: AbortSignal): Promise<void> {
    // The partition may have gone to another member while this one waited for the lock.
    if (held.signal.aborted || claim.aborted) return;
    const { fencingToken } = held;
    const { signal, unfollow } = deriveSignal(held.signal, claim);
    const owned: OwnedPartition = callbackArgument({ partition, fencingToken, signal });
    this.#owned.set(partition, owned);
    this.#changes.push({ type: 'ACQUIRED', partition, fencingToken });
    try {
      await this.#options.work(owned);
      await untilAborted(signal);
    } catch (error) {
      // After the signal has aborted, an error is a normal exit of the work.
      if (!signal.aborted) throw error;
    } finally {
      unfollow();
      this.#owned.delete(partition);
      this.#changes.push({ type: 'LOST', partition, fencingToken });
    }
  }

  #pathOf(partition: string): string {
    return joinPath(joinPath(this.path, 'partitions'), partition);
  }
}
