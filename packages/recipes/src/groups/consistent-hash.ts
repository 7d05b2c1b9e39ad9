/**
 * Assignment of keys to members. It is a pure function of the names, so all clients agree without
 * talking to each other.
 *
 * The method is rendezvous hashing. Each pair of a key and a member has a weight, which is a hash
 * of the two. A key belongs to the member with which it has the greatest weight. When a member
 * goes, only its own keys move. When a member comes, only the keys that it gets move.
 * All arithmetic is on 32-bit whole numbers, so every engine gets the same result.
 */
import { atOnce, type Steps } from '../parts/steps.js';

/** The number of keys that one step of a division looks at. */
const KEYS_PER_STEP = 256;

/**
 * Returns a 32-bit hash of a text by its UTF-16 code units: FNV-1a, and then the finalizer of
 * MurmurHash3, without which similar names would have similar weights. It does not protect secrets.
 */
export function hashText(text: string, seed = 0): number {
  let hash = seed ^ 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    hash = Math.imul(hash ^ (unit & 0xff), 0x01000193);
    hash = Math.imul(hash ^ (unit >>> 8), 0x01000193);
  }
  return mix(hash);
}

/**
 * Returns the member that has a key; undefined if there is no member. The order of the members does
 * not matter.
 *
 * @example
 * memberFor('user-17', ['a', 'b', 'c']);
 */
export function memberFor(key: string, members: Iterable<string>): string | undefined {
  return memberChooser(members)(key);
}

/** Returns `memberFor` for fixed members, whose names it hashes only once. */
export function memberChooser(members: Iterable<string>): (key: string) => string | undefined {
  const hashed = Array.from(members, withHash);
  return (key) => (hashed.length === 0 ? undefined : heaviestPair(withHash(key), hashed).member);
}

/**
 * Divides partitions among members. The shares of any two members differ by at most one partition.
 *
 * The pairs with the greatest weights come first, and a member that has its share takes no more. So
 * few partitions move when members come and go. The order of both lists does not matter, and a name
 * that is listed twice counts once.
 *
 * @returns the partitions of each member, in the order of the list.
 */
export function divide(partitions: Iterable<string>, members: Iterable<string>): Map<string, string[]> {
  return atOnce(division(partitions, members));
}

/** Does what `divide` does, in steps. */
export function* division(partitions: Iterable<string>, members: Iterable<string>): Steps<Map<string, string[]>> {
  const keys = [...new Set(partitions)];
  const names = [...new Set(members)].sort();
  const shares = new Map(names.map((name): [string, string[]] => [name, []]));
  if (names.length === 0) return shares;
  const owners = yield* ownersOf(keys, names);
  for (const key of keys) shares.get(owners.get(key) as string)?.push(key);
  return shares;
}

interface Hashed {
  readonly name: string;
  readonly hash: number;
}

interface Pair {
  readonly key: Hashed;
  readonly member: string;
  readonly weight: number;
}

/**
 * Keeps for each key only its heaviest pair with a member that has room. A full member stays full,
 * so that gives the same result as going through all pairs. Each round fills a member.
 */
function* ownersOf(keys: readonly string[], members: readonly string[]): Steps<Map<string, string>> {
  const share = Math.floor(keys.length / members.length);
  /** The number of members that still get one partition more than the share. */
  let extra = keys.length % members.length;
  const counts = new Map<string, number>();
  const hasRoom = (member: string): boolean => (counts.get(member) ?? 0) < share + Math.min(extra, 1);
  const owners = new Map<string, string>();
  let open = members.map(withHash);
  let waiting = yield* mapInSteps(keys, (key) => heaviestPair(withHash(key), open));
  while (waiting.length > 0) {
    let taken = 0;
    for (const { key, member } of waiting.sort(heaviestFirst)) {
      if (!hasRoom(member)) break;
      const count = counts.get(member) ?? 0;
      if (count === share) extra--;
      counts.set(member, count + 1);
      owners.set(key.name, member);
      taken++;
    }
    open = open.filter(({ name }) => hasRoom(name));
    waiting = yield* mapInSteps(waiting.slice(taken), (pair) => (hasRoom(pair.member) ? pair : heaviestPair(pair.key, open)));
  }
  return owners;
}

function* mapInSteps<T>(items: readonly T[], pairOf: (item: T) => Pair): Steps<Pair[]> {
  const pairs: Pair[] = [];
  for (const item of items) if (pairs.push(pairOf(item)) % KEYS_PER_STEP === 1) yield;
  return pairs;
}

function heaviestFirst(a: Pair, b: Pair): number {
  return b.weight - a.weight || (a.key.name < b.key.name ? -1 : 1);
}

/** Of members with equal weights, the one with the least name wins. */
function heaviestPair(key: Hashed, members: readonly Hashed[]): Pair {
  let member = '';
  let weight = -1;
  for (const { name, hash } of members) {
    const own = weightOf(key.hash, hash);
    if (own < weight || (own === weight && name > member)) continue;
    member = name;
    weight = own;
  }
  return { key, member, weight };
}

function withHash(name: string): Hashed {
  return { name, hash: hashText(name) };
}

function weightOf(keyHash: number, memberHash: number): number {
  return mix(keyHash ^ Math.imul(memberHash, 0x9e3779b1));
}

function mix(hash: number): number {
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
