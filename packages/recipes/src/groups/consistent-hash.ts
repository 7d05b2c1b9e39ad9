/**
 * Assignment of keys to members. It is a pure function of the names, so all clients agree without
 * talking to each other.
 *
 * The method is rendezvous hashing. Each pair of a key and a member has a weight, which is a hash
 * of the two. A key belongs to the member with which it has the greatest weight. When a member
 * goes, only its own keys move. When a member comes, only the keys that it gets move.
 * All arithmetic is on 32-bit whole numbers, so every engine gets the same result.
 */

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
  const keyHash = hashText(key);
  let best: string | undefined;
  let bestWeight = -1;
  for (const member of members) {
    const weight = weightOf(keyHash, hashText(member));
    if (weight < bestWeight || (weight === bestWeight && best !== undefined && member > best)) continue;
    best = member;
    bestWeight = weight;
  }
  return best;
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
  const keys = [...new Set(partitions)];
  const names = [...new Set(members)].sort();
  const shares = new Map(names.map((name): [string, string[]] => [name, []]));
  if (names.length === 0) return shares;
  const owners = ownersOf(keys, names);
  for (const key of keys) shares.get(owners.get(key) as string)?.push(key);
  return shares;
}

interface Pair {
  readonly key: string;
  readonly member: string;
  readonly weight: number;
}

function ownersOf(keys: readonly string[], members: readonly string[]): Map<string, string> {
  const share = Math.floor(keys.length / members.length);
  /** The number of members that still get one partition more than the share. */
  let extra = keys.length % members.length;
  const counts = new Map<string, number>();
  const owners = new Map<string, string>();
  for (const { key, member } of pairs(keys, members)) {
    if (owners.has(key)) continue;
    const count = counts.get(member) ?? 0;
    if (count > share || (count === share && extra === 0)) continue;
    if (count === share) extra--;
    counts.set(member, count + 1);
    owners.set(key, member);
  }
  return owners;
}

/** Returns all pairs, the heaviest first. */
function pairs(keys: readonly string[], members: readonly string[]): Pair[] {
  const hashes = members.map((member) => hashText(member));
  const all = keys.flatMap((key) => {
    const keyHash = hashText(key);
    return members.map((member, at) => ({ key, member, weight: weightOf(keyHash, hashes[at] as number) }));
  });
  return all.sort((a, b) => b.weight - a.weight || (a.key < b.key ? -1 : a.key > b.key ? 1 : a.member < b.member ? -1 : 1));
}

function weightOf(keyHash: number, memberHash: number): number {
  return mix(keyHash ^ Math.imul(memberHash, 0x9e3779b1));
}

function mix(hash: number): number {
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
