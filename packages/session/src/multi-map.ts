/**
 * A map with one or more values for each key. If there are a million keys, most of them have a
 * single value. So a set is made only for the second value of a key: an entry of the map costs some
 * 30 bytes, and the smallest set 180 more.
 */
import { assert } from '@quorate/protocol';

/** A map with several values for each key. Values are compared by `===`. */
export class MultiMap<K, V> {
  private readonly entries = new Map<K, V | Several<V>>();

  /** The number of keys that have a value. */
  get size(): number {
    return this.entries.size;
  }

  /** Returns the number of values of a key. */
  countAt(key: K): number {
    const held = this.entries.get(key);
    return isSeveral(held) ? held.size : Number(held !== undefined);
  }

  /** Adds a value to a key. Returns false if the key has the value already. */
  add(key: K, value: V): boolean {
    const held = this.entries.get(key);
    if (held === undefined) {
      this.entries.set(key, value);
      return true;
    }
    if (isSeveral(held)) {
      const before = held.size;
      return held.add(value).size > before;
    }
    if (held === value) return false;
    this.entries.set(key, new Several([held, value]));
    return true;
  }

  hasKey(key: K): boolean {
    return this.entries.get(key) !== undefined;
  }

  has(key: K, value: V): boolean {
    const held = this.entries.get(key);
    return isSeveral(held) ? held.has(value) : held !== undefined && held === value;
  }

  /** Removes a value of a key. The key must have it. */
  remove(key: K, value: V): void {
    const held = this.entries.get(key);
    if (!isSeveral(held)) {
      assert(held === value, 'a value that is removed is there');
      this.entries.delete(key);
      return;
    }
    const found = held.delete(value);
    assert(found, 'a value that is removed is there');
    if (held.size === 1) for (const last of held) this.entries.set(key, last);
  }

  /**
   * Returns the values of a key, in the order in which they were added. They may be removed during
   * a loop over them.
   */
  at(key: K): Iterable<V> {
    return valuesOf(this.entries.get(key));
  }

  /** Yields each key with each of its values. */
  *pairs(): Generator<readonly [key: K, value: V]> {
    for (const [key, held] of this.entries) for (const value of valuesOf(held)) yield [key, value];
  }

  /** Removes a key, and returns the values that it had. */
  take(key: K): Iterable<V> {
    const held = this.entries.get(key);
    if (held === undefined) return NONE;
    this.entries.delete(key);
    return valuesOf(held);
  }
}

/** Two or more values. A private class, so that it cannot be confused with a single value. */
class Several<V> extends Set<V> {}

function isSeveral<V>(held: V | Several<V> | undefined): held is Several<V> {
  return held instanceof Several;
}

const NONE: readonly never[] = [];

function valuesOf<V>(held: V | Several<V> | undefined): Iterable<V> {
  if (held === undefined) return NONE;
  return isSeveral(held) ? held : [held];
}
