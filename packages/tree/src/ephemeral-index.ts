/**
 * An index of ephemeral, container and TTL znodes by owner (`DataTree`'s `ephemerals`, `containers`
 * and `ttls`). An owner is a session, the container marker or a TTL.
 *
 * Outside this file an owner is a `bigint`, as in `StatPersisted.ephemeralOwner`. A znode stores
 * only a small number for it. TTLs are numbered too, because few distinct ones occur.
 */
import { assert, CONTAINER_OWNER, sessionOf, ttlOf } from '@quorate/protocol/internal';
import type { NodeHandle } from './znode-pages.js';

/** The owner number of a znode that stays until it is deleted. */
export const NO_OWNER = 0;

interface Owner {
  readonly number: number;
  readonly owner: bigint;
  /** The znodes of the owner, in the order of their creation. Invariant: never empty. */
  nodes: Set<NodeHandle>;
  /** True if a snapshot reads the set, so that it must never change again. */
  shared: boolean;
}

/** The znodes that an owner had at the beginning of a snapshot, in the order of their creation. */
export interface Owned {
  readonly owner: bigint;
  readonly nodes: ReadonlySet<NodeHandle>;
}

/** The owners of znodes, and what they own. */
export class EphemeralIndex {
  /** The number of owners that are sessions. */
  sessionCount = 0;
  /** The number of znodes that sessions own. */
  ephemeralCount = 0;
  /** The numbers of znodes with a TTL that were ever added, and removed. */
  readonly ttlCounts = { added: 0, removed: 0 };
  /** The living sessions whose ids look like a TTL. */
  private readonly ambiguous = new Set<bigint>();
  private readonly byOwner = new Map<bigint, Owner>();
  private readonly byNumber: (Owner | undefined)[] = [undefined];
  private readonly freeNumbers: number[] = [];

  /** Returns the session that an owner stands for; 0n for any other owner. */
  sessionOf(owner: bigint): bigint {
    return this.ambiguous.has(owner) ? owner : sessionOf(owner);
  }

  /**
   * Records that a session lives. Its id may look like a TTL: ZooKeeper's server 255 gives such ids
   * if extended types are off. There are no TTLs then.
   */
  beginSession(id: bigint): void {
    if (ttlOf(id) === undefined || this.ambiguous.has(id)) return;
    this.ambiguous.add(id);
    const owned = this.byOwner.get(id)?.nodes.size ?? 0;
    this.ephemeralCount += owned;
    if (owned > 0) this.sessionCount++;
  }

  /** Records that a session has ended, and that its ephemerals are gone. */
  endSession(id: bigint): void {
    this.ambiguous.delete(id);
  }

  /** Records that `id` owns `node`. Returns the number of the owner. */
  add(id: bigint, node: NodeHandle): number {
    let owner = this.byOwner.get(id);
    if (owner === undefined) {
      owner = { number: this.freeNumbers.pop() ?? this.byNumber.length, owner: id, nodes: new Set(), shared: false };
      this.byOwner.set(id, owner);
      this.byNumber[owner.number] = owner;
      if (this.sessionOf(id) !== 0n) this.sessionCount++;
    }
    assert(!owner.nodes.has(node), 'an ephemeral is recorded once');
    nodesToChange(owner).add(node);
    if (this.sessionOf(id) !== 0n) this.ephemeralCount++;
    else if (id !== CONTAINER_OWNER) this.ttlCounts.added++;
    return owner.number;
  }

  /**
   * Records that an owner, given by its number, no longer owns `node`. An owner without znodes is
   * forgotten.
   */
  remove(number: number, node: NodeHandle): void {
    const owner = this.byNumber[number];
    assert(owner !== undefined, 'an ephemeral has an owner');
    const owned = nodesToChange(owner).delete(node);
    assert(owned, 'an ephemeral stands in the list of its owner');
    if (this.sessionOf(owner.owner) !== 0n) this.ephemeralCount--;
    else if (owner.owner !== CONTAINER_OWNER) this.ttlCounts.removed++;
    if (owner.nodes.size > 0) return;
    this.byOwner.delete(owner.owner);
    this.byNumber[number] = undefined;
    this.freeNumbers.push(number);
    if (this.sessionOf(owner.owner) !== 0n) this.sessionCount--;
  }

  /** Returns the owner with a number; 0n for `NO_OWNER`. */
  ownerOf(number: number): bigint {
    if (number === NO_OWNER) return 0n;
    const owner = this.byNumber[number];
    assert(owner !== undefined, 'an ephemeral has an owner');
    return owner.owner;
  }

  /**
   * Returns the znodes of an owner, in the order of their creation; undefined if there are none.
   */
  nodesOf(owner: bigint): ReadonlySet<NodeHandle> | undefined {
    return this.byOwner.get(owner)?.nodes;
  }

  /**
   * Returns all owners as they are now. Later changes do not affect the result: the first change to
   * each owner copies its set, which takes time in proportion to the size of the set.
   */
  snapshot(): Owned[] {
    const all: Owned[] = [];
    for (const owner of this.byOwner.values()) {
      owner.shared = true;
      all.push({ owner: owner.owner, nodes: owner.nodes });
    }
    return all;
  }

  /** Returns the znodes that sessions own, each with its session. */
  *ofSessions(): Generator<readonly [session: bigint, node: NodeHandle]> {
    for (const owner of this.byOwner.keys())
      if (this.sessionOf(owner) !== 0n) for (const node of this.stillOwned(owner)) yield [owner, node];
  }

  /** Returns the containers, and then the znodes with a TTL. */
  *containersAndTtls(): Generator<NodeHandle> {
    yield* this.stillOwned(CONTAINER_OWNER);
    for (const owner of this.byOwner.keys()) if (ttlOf(owner) !== undefined && !this.ambiguous.has(owner)) yield* this.stillOwned(owner);
  }

  /** Yields an owner's znodes. A set that a snapshot shares keeps those that are deleted since. */
  private *stillOwned(id: bigint): Generator<NodeHandle> {
    const owner = this.byOwner.get(id);
    if (owner === undefined) return;
    const { nodes } = owner;
    for (const node of nodes) if (owner.nodes === nodes || owner.nodes.has(node)) yield node;
  }
}

function nodesToChange(owner: Owner): Set<NodeHandle> {
  if (owner.shared) {
    owner.nodes = new Set(owner.nodes);
    owner.shared = false;
  }
  return owner.nodes;
}
