/**
 * The access control lists of a tree. Each is kept once, with the number of its users
 * (`ReferenceCountedACLCache`), because a million znodes share a handful of lists.
 *
 * `OPEN_ACL` is the list that nearly every znode has. Its users are not counted, and it is never
 * dropped, as ZooKeeper's −1.
 */
import { type Acl, assert, OPEN_ACL_UNSAFE, TextMap } from '@quorate/protocol/internal';

/** The number of the list `OPEN_ACL_UNSAFE`. */
export const OPEN_ACL = 0;

const OBJECTS_BYTES = 200;

interface CachedAcl {
  readonly key: string;
  readonly acl: readonly Acl[];
  users: number;
}

/** A list that is in use, and its number. */
export interface NumberedAcl {
  readonly number: number;
  readonly acl: readonly Acl[];
}

/** The lists in use. */
export class AclCache {
  /** The estimated heap of the lists, in bytes. */
  heapBytes = 0;
  /**
   * The lists by their numbers. Invariant: an entry other than `OPEN_ACL` has at least one user.
   */
  private readonly entries: (CachedAcl | undefined)[] = [{ key: keyOf(OPEN_ACL_UNSAFE), acl: OPEN_ACL_UNSAFE, users: 0 }];
  private readonly numbers = new TextMap<number>().set(keyOf(OPEN_ACL_UNSAFE), OPEN_ACL);
  private readonly freeNumbers: number[] = [];

  /**
   * Adds a user to a list, and returns the list's number. A new list is copied, so the caller keeps
   * its own.
   */
  acquire(acl: readonly Acl[]): number {
    if (isOpen(acl)) return OPEN_ACL;
    const key = keyOf(acl);
    const known = this.numbers.get(key);
    if (known !== undefined) {
      this.entry(known).users++;
      return known;
    }
    const number = this.freeNumbers.pop() ?? this.entries.length;
    const copy = acl.map(({ perms, id }) => Object.freeze({ perms, id: Object.freeze({ scheme: id.scheme, id: id.id }) }));
    this.entries[number] = { key, acl: Object.freeze(copy), users: 1 };
    this.numbers.set(key, number);
    this.heapBytes += heapBytesOf(acl);
    return number;
  }

  /** Adds a user to a list that already has one. */
  acquireAgain(number: number): void {
    if (number !== OPEN_ACL) this.entry(number).users++;
  }

  /** Removes a user of a list. The list is dropped with its last user. */
  release(number: number): void {
    if (number === OPEN_ACL) return;
    const entry = this.entry(number);
    assert(entry.users > 0, 'a list in the cache has a user');
    if (--entry.users > 0) return;
    this.numbers.delete(entry.key);
    this.entries[number] = undefined;
    this.freeNumbers.push(number);
    this.heapBytes -= heapBytesOf(entry.acl);
  }

  has(acl: readonly Acl[]): boolean {
    return isOpen(acl) || this.numbers.has(keyOf(acl));
  }

  get(number: number): readonly Acl[] {
    return this.entry(number).acl;
  }

  /** The number of lists in the cache, with `OPEN_ACL`. */
  get size(): number {
    return this.numbers.size;
  }

  /**
   * Returns the lists that are in use now, with their numbers: `OPEN_ACL` first, and then the
   * others in an order that depends only on their contents.
   *
   * The numbers do not decide the order, because they depend on lists that were dropped earlier. A
   * tree that was read from a snapshot does not know those, and equal trees must make equal bytes.
   */
  snapshot(): readonly NumberedAcl[] {
    const others = [...this.numbers].filter(([, number]) => number !== OPEN_ACL).sort(([left], [right]) => (left < right ? -1 : 1));
    return [OPEN_ACL, ...others.map(([, number]) => number)].map((number) => ({ number, acl: this.get(number) }));
  }

  private entry(number: number): CachedAcl {
    const entry = this.entries[number];
    assert(entry !== undefined, 'a list that a znode names is in the cache');
    return entry;
  }
}

/** Counts the objects of a list and of each entry, and each id also for the key. */
function heapBytesOf(acl: readonly Acl[]): number {
  return acl.reduce((sum, { id }) => sum + OBJECTS_BYTES + 4 * id.id.length, OBJECTS_BYTES);
}

function isOpen(acl: readonly Acl[]): boolean {
  const [only] = acl;
  return acl.length === 1 && only !== undefined && only.perms === 31 && only.id.scheme === 'world' && only.id.id === 'anyone';
}

/**
 * Returns a key that only equal lists share. To ensure that, each string comes after its length.
 */
function keyOf(acl: readonly Acl[]): string {
  let key = '';
  for (const { perms, id } of acl) key += `${perms},${id.scheme.length},${id.scheme}${id.id.length},${id.id}`;
  return key;
}
