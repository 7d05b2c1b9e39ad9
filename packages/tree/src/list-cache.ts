/**
 * The lists of children that were read as strings and have not changed since. After a change, many
 * clients read the same list.
 *
 * A full cache drops lists at random, so its hit rate falls gradually. If it dropped the oldest, a
 * client that reads one list too many in turn would never have a hit.
 */
import type { NodeHandle } from './znode-pages.js';

/** The maximum total number of names. */
export const LISTED_NAMES_MAX = 64 * 1024;

/** The length for which a name counts once. A longer name counts several times. */
const NAME_LENGTH = 128;

interface Entry {
  readonly parent: NodeHandle;
  readonly names: readonly string[];
  readonly weight: number;
  /** The index in `entries`. */
  index: number;
}

export class ListCache {
  private readonly byParent = new Map<NodeHandle, Entry>();
  private readonly entries: Entry[] = [];
  private weight = 0;
  /** The state of a Lehmer generator (MINSTD). Its choices have no visible effect. */
  private draw = 1;

  get(parent: NodeHandle): readonly string[] | undefined {
    return this.byParent.get(parent)?.names;
  }

  /** Adds a list that is not in the cache, unless it is empty or too large. */
  add(parent: NodeHandle, names: readonly string[]): void {
    let weight = 0;
    for (const name of names) weight += Math.ceil(name.length / NAME_LENGTH);
    if (weight === 0 || weight > LISTED_NAMES_MAX) return;
    while (this.weight + weight > LISTED_NAMES_MAX) {
      this.draw = (this.draw * 48_271) % 0x7fff_ffff;
      this.delete((this.entries[this.draw % this.entries.length] as Entry).parent);
    }
    const entry = { parent, names, weight, index: this.entries.length };
    this.entries.push(entry);
    this.byParent.set(parent, entry);
    this.weight += weight;
  }

  delete(parent: NodeHandle): void {
    const entry = this.byParent.get(parent);
    if (entry === undefined) return;
    this.byParent.delete(parent);
    this.weight -= entry.weight;
    const last = this.entries.pop() as Entry;
    if (last === entry) return;
    last.index = entry.index;
    this.entries[last.index] = last;
  }
}
