/**
 * Keys for a `Map` whose texts a user chooses, such as paths.
 *
 * V8 hashes a string of more than 16,383 characters by its length alone, so a map compares it with
 * every other key of that length. A long text therefore gets an object as its key. The objects are
 * the leaves of a crit-bit tree (Morrison's PATRICIA), which needs no hash, and which finds all
 * ancestors of a path in one walk.
 */
import { assert } from './assert.js';
import { parentOf } from './path.js';

/** The longest text that is its own key. It also bounds the ancestors that are hashed. */
export const SHORT_TEXT_MAX = 256;

/** The bit that tells a code unit from the end of a text. */
const PRESENT = 0x1_0000;

/** A short text itself, or the one object of a long text. */
export type TextKey = string | Leaf;

interface Leaf {
  readonly text: string;
  readonly length: number;
}

/** The first bit in which the texts below differ. Invariant: later bits are lower in the tree. */
interface Branch {
  readonly at: number;
  readonly bit: number;
  zero: Branch | Leaf;
  one: Branch | Leaf;
}

export class TextKeys {
  #root: Branch | Leaf | undefined;

  /** Returns the key of a text. A long text that was not added is returned, and is in no map. */
  find(text: string): TextKey {
    if (text.length <= SHORT_TEXT_MAX || this.#root === undefined) return text;
    const leaf = nearest(this.#root, text);
    return leaf.text === text ? leaf : text;
  }

  /** Returns the key of a text, which stays the same until it is deleted. */
  add(text: string): TextKey {
    if (text.length <= SHORT_TEXT_MAX) return text;
    const leaf = { text, length: text.length };
    this.#root ??= leaf;
    const other = nearest(this.#root, text);
    if (other.text === text) return other;
    const at = commonLength(text, other.text);
    const bit = 1 << (31 - Math.clz32(unitAt(text, at) ^ unitAt(other.text, at)));
    let parent: Branch | undefined;
    let node = this.#root;
    while ('bit' in node && (node.at < at || (node.at === at && node.bit > bit))) {
      parent = node;
      node = childFor(node, text);
    }
    const isZero = (unitAt(text, at) & bit) === 0;
    this.#replace(parent, node, { at, bit, zero: isZero ? leaf : node, one: isZero ? node : leaf });
    return leaf;
  }

  delete(key: TextKey): void {
    if (typeof key === 'string') return;
    let grandparent: Branch | undefined;
    let parent: Branch | undefined;
    let node = this.#root;
    while (node !== undefined && 'bit' in node) {
      grandparent = parent;
      parent = node;
      node = childFor(node, key.text);
    }
    assert(node === key, 'a deleted key was added');
    if (parent === undefined) this.#root = undefined;
    else this.#replace(grandparent, parent, parent.zero === key ? parent.one : parent.zero);
  }

  /** Returns the keys that a map may have for a path and its ancestors, the longest first. */
  upFrom(path: string): TextKey[] {
    const isShort = path.length <= SHORT_TEXT_MAX;
    const keys: TextKey[] = isShort || this.#root === undefined ? [] : leavesUpFrom(this.#root, path);
    for (let at = isShort ? path : parentOf(path.slice(0, SHORT_TEXT_MAX + 1)); ; at = parentOf(at)) {
      keys.push(at);
      if (at === '/') return keys;
    }
  }

  #replace(parent: Branch | undefined, old: Branch | Leaf, node: Branch | Leaf): void {
    if (parent === undefined) this.#root = node;
    else if (parent.zero === old) parent.zero = node;
    else parent.one = node;
  }
}

export function textOfKey(key: TextKey): string {
  return typeof key === 'string' ? key : key.text;
}

/** Returns a leaf that has the longest beginning in common with a text. */
function nearest(root: Branch | Leaf, text: string): Leaf {
  let node = root;
  while ('bit' in node) node = childFor(node, text);
  return node;
}

function leavesUpFrom(root: Branch | Leaf, path: string): Leaf[] {
  const prefixes: Leaf[] = [];
  let node = root;
  // A text that ends at a branch is the beginning of all other texts below it.
  for (; 'bit' in node; node = childFor(node, path)) if (node.bit === PRESENT && node.at < path.length) prefixes.push(node.zero as Leaf);
  prefixes.push(node);
  const common = commonLength(path, node.text);
  return prefixes.filter(({ length }) => length <= common && (length === path.length || path[length] === '/')).reverse();
}

function childFor({ at, bit, zero, one }: Branch, text: string): Branch | Leaf {
  return (unitAt(text, at) & bit) === 0 ? zero : one;
}

function unitAt(text: string, at: number): number {
  return at < text.length ? PRESENT | text.charCodeAt(at) : 0;
}

function commonLength(left: string, right: string): number {
  const end = Math.min(left.length, right.length);
  let at = 0;
  while (at < end && left.charCodeAt(at) === right.charCodeAt(at)) at++;
  return at;
}
