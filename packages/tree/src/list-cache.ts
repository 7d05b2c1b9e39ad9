/**
 * The lists of children that were read and have not changed since. After a change, many clients
 * read the same list.
 *
 * A full cache drops lists at random, so its hit rate falls gradually. If it dropped the oldest, a
 * client that reads one list too many in turn would never have a hit.
 */
import type { NodeHandle } from './znode-pages.js';

/** The size of the lists in a cache. */
export const CACHED_BYTES_MAX = 4 * 1024 * 1024;

/** The memory of an entry besides its list, roughly. */
export const ENTRY_BYTES = 512;

interface Entry<List> {
  readonly parent: NodeHandle;
  readonly list: List;
  readonly bytes: number;
  /** The index in `entries`. */
  index: number;
}

export class ListCache<List> {
  private readonly byParent = new Map<NodeHandle, Entry<List>>();
  private readonly entries: Entry<List>[] = [];
  private bytes = 0;
  /** The state of a Lehmer generator (MINSTD). Its choices have no visible effect. */
  private draw = 1;

  get(parent: NodeHandle): List | undefined {
    return this.byParent.get(parent)?.list;
  }

  /** Adds a list that is not in the cache, unless it is empty or too large. */
  add(parent: NodeHandle, list: List, listBytes: number): void {
    const bytes = ENTRY_BYTES + listBytes;
    if (listBytes === 0 || bytes > CACHED_BYTES_MAX) return;
    while (this.bytes + bytes > CACHED_BYTES_MAX) {
      this.draw = (this.draw * 48_271) % 0x7fff_ffff;
      this.delete((this.entries[this.draw % this.entries.length] as Entry<List>).parent);
    }
    const entry = { parent, list, bytes, index: this.entries.length };
    this.entries.push(entry);
    this.byParent.set(parent, entry);
    this.bytes += bytes;
  }

  delete(parent: NodeHandle): void {
    const entry = this.byParent.get(parent);
    if (entry === undefined) return;
    this.byParent.delete(parent);
    this.bytes -= entry.bytes;
    const last = this.entries.pop() as Entry<List>;
    if (last === entry) return;
    last.index = entry.index;
    this.entries[last.index] = last;
  }
}
