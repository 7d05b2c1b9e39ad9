import type { Role } from '../role.js';

/** The syncs that have no answer yet. They end with the role in which they began. */
export class OpenSyncs {
  /** The number of open syncs with each tag. */
  readonly #counts = new Map<number, number>();
  #role: Role | undefined;

  add(tag: number, role: Role): void {
    this.#role = role;
    this.#counts.set(tag, (this.#counts.get(tag) ?? 0) + 1);
  }

  remove(tag: number): void {
    const count = this.#counts.get(tag) ?? 0;
    if (count > 1) this.#counts.set(tag, count - 1);
    else this.#counts.delete(tag);
  }

  /** Removes and returns the tags of the syncs that began in another role than `current`. */
  takeLost(current: Role | undefined): number[] {
    if (current === this.#role) return [];
    const tags = [...this.#counts].flatMap(([tag, count]) => new Array<number>(count).fill(tag));
    this.#counts.clear();
    this.#role = undefined;
    return tags;
  }
}
