/**
 * Keys for a `Map` whose texts a user chooses, such as paths.
 *
 * V8 hashes a string of more than 16,383 characters by its length alone, so a map compares it with
 * every other key of that length. A long text therefore gets an object as its key. The objects are
 * the leaves of a radix tree, which finds a text and all its ancestors in one walk. That takes at
 * most one step for each byte of the text in UTF-16.
 *
 * The tree branches on bytes, so that a branch has few children. V8 finds the first entry of a map
 * by passing the deleted ones, which would take quadratic time in a branch on whole code units.
 */
import { assert } from './assert.js';
import { parentOf } from './path.js';

/** The longest text that is its own key. It also bounds the ancestors that are hashed. */
export const SHORT_TEXT_MAX = 256;

/** The value that stands for the end of a text. */
const END = -1;

/** A short text itself, or the one object of a long text. */
export type TextKey = string | Leaf;

interface Leaf {
  readonly text: string;
  readonly length: number;
  parent: Branch | undefined;
}

/** The offset of the first byte at which the texts below differ. It has two children or more. */
interface Branch {
  readonly at: number;
  /** The nodes below, by their byte at that offset. */
  readonly children: Map<number, Node>;
  /** The sample leaf of one child. It supplies the common prefix of all texts below. */
  sample: Leaf;
  parent: Branch | undefined;
}

type Node = Branch | Leaf;

export class TextKeys {
  #root: Node | undefined;

  /** Returns the key of a text. A long text that was not added is returned, and is in no map. */
  find(text: string): TextKey {
    if (text.length <= SHORT_TEXT_MAX || this.#root === undefined) return text;
    const leaf = nearest(this.#root, text);
    return leaf.text === text ? leaf : text;
  }

  /** Returns the key of a text, which stays the same until it is deleted. */
  add(text: string): TextKey {
    if (text.length <= SHORT_TEXT_MAX) return text;
    const leaf: Leaf = { text, length: text.length, parent: undefined };
    this.#root ??= leaf;
    const branches: Branch[] = [];
    const other = nearest(this.#root, text, branches);
    if (other.text === text) return other;
    const at = commonBytes(text, other.text);
    const parent = branches.findLast((branch) => branch.at <= at);
    if (parent?.at === at) {
      this.#attach(parent, leaf);
      return leaf;
    }
    const below = parent?.children.get(byteAt(text, parent.at)) ?? this.#root;
    const branch: Branch = { at, children: new Map(), sample: sampleOf(below), parent };
    this.#attach(branch, below);
    this.#attach(branch, leaf);
    this.#attach(parent, branch);
    return leaf;
  }

  delete(key: TextKey): void {
    if (typeof key === 'string') return;
    const { parent } = key;
    assert(key === (parent?.children.get(byteAt(key.text, parent.at)) ?? this.#root), 'a deleted key was added');
    if (parent === undefined) {
      this.#root = undefined;
      return;
    }
    parent.children.delete(byteAt(key.text, parent.at));
    const sibling = parent.children.values().next().value as Node;
    const sample = sampleOf(sibling);
    for (let above: Branch | undefined = parent; above?.sample === key; above = above.parent) above.sample = sample;
    if (parent.children.size === 1) this.#attach(parent.parent, sibling);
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

  /** Puts a node below a branch, or at the root. It replaces the node that was in its place. */
  #attach(parent: Branch | undefined, node: Node): void {
    node.parent = parent;
    if (parent === undefined) this.#root = node;
    else parent.children.set(byteAt(sampleOf(node).text, parent.at), node);
  }
}

export function textOfKey(key: TextKey): string {
  return typeof key === 'string' ? key : key.text;
}

/**
 * Returns a leaf that shares the longest prefix with a text.
 *
 * @param passed collects the branches on the way.
 */
function nearest(root: Node, text: string, passed?: Branch[]): Leaf {
  let node = root;
  while ('children' in node) {
    passed?.push(node);
    node = node.children.get(byteAt(text, node.at)) ?? node.sample;
  }
  return node;
}

function leavesUpFrom(root: Node, path: string): Leaf[] {
  const branches: Branch[] = [];
  const last = nearest(root, path, branches);
  const common = commonBytes(path, last.text);
  const isAncestor = (length: number): boolean => 2 * length <= common && (length === path.length || path[length] === '/');
  // A text that ends at a branch is a prefix of all other texts below it.
  const prefixes = branches
    .filter(({ at }) => at % 2 === 0 && isAncestor(at / 2))
    .map(({ children }) => children.get(END) as Leaf | undefined);
  if (isAncestor(last.length) && prefixes.at(-1) !== last) prefixes.push(last);
  return prefixes.filter((leaf) => leaf !== undefined).reverse();
}

function sampleOf(node: Node): Leaf {
  return 'children' in node ? node.sample : node;
}

function byteAt(text: string, at: number): number {
  if (at >= 2 * text.length) return END;
  const unit = text.charCodeAt(at >> 1);
  return at % 2 === 0 ? unit >> 8 : unit & 0xff;
}

function commonBytes(left: string, right: string): number {
  const end = Math.min(left.length, right.length);
  let at = 0;
  while (at < end && left.charCodeAt(at) === right.charCodeAt(at)) at++;
  return at < end && byteAt(left, 2 * at) === byteAt(right, 2 * at) ? 2 * at + 1 : 2 * at;
}
