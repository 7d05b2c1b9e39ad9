/**
 * The numbers of the objects that a walk has visited.
 *
 * One `Map` would not do. It holds at most 2^24 entries, and whenever it doubles it hashes all its
 * keys again, which stops the process for about 100 ms per million. An object shows no identity
 * that could choose among many tables. But a value stands still during a walk, so its content can.
 */
import { platformValues } from '@quorate/ports/internal';
import { LongList } from './long-list.js';

/** The number of objects up to which no content is read. */
const FIRST_OBJECTS_MAX = 2 ** 10;
/** The most properties of a plain object that are read again whenever it is met. */
const PROPERTIES_MAX = 32;
/** The number of units at the end of a string that are hashed. Names and ids differ there. */
const HASHED_UNITS = 8;
/** The number of items at each end of an array that are hashed. */
const HASHED_ITEMS = 3;
const SHARD_BITS = 8;
const SLOTS_MIN = 16;
/** The most entries of one `Map`. Objects with the same hash fill several, which all are asked. */
const ENTRIES_MAX = 2 ** 19;

type Maps = Map<object, number>[];

export class ObjectNumbers {
  /** The first objects, and those whose keys take long to list. */
  readonly #common: Maps = [];
  #byContent: ContentTable | undefined;
  #count = 0;

  /** Returns the number of an object if that is known without its keys. Call it before `claim`. */
  find(value: object): number | undefined {
    return findIn(this.#common, value);
  }

  /**
   * Gives an object a number and returns undefined, or returns the number that it has already.
   *
   * @param keys the keys of a plain object; undefined for any other.
   * @param content the object whose content stands for that of `value`.
   */
  claim(value: object, keys: readonly string[] | undefined, number: number, content = value): number | undefined {
    const isWide = keys !== undefined && keys.length > PROPERTIES_MAX;
    if (this.#count++ < FIRST_OBJECTS_MAX || isWide) return addTo(this.#common, value, number);
    this.#byContent ??= new ContentTable();
    return this.#byContent.claim(value, hashOf(content, keys), number);
  }
}

interface Shard {
  /** A hash table with linear probing. A slot is a hash and an index plus 1, or two zeros. */
  slots: Int32Array;
  count: number;
  /** The objects whose hash another object had first. */
  readonly others: Maps;
}

/** Objects by the hashes of their contents. It misses the processor's cache less than a `Map`. */
class ContentTable {
  readonly #shards = new Array<Shard | undefined>(2 ** SHARD_BITS).fill(undefined);
  readonly #objects = new LongList<object>();
  readonly #numbers = new LongList<number>();

  claim(value: object, hash: number, number: number): number | undefined {
    const shard = (this.#shards[hash >>> (32 - SHARD_BITS)] ??= { slots: new Int32Array(2 * SLOTS_MIN), count: 0, others: [] });
    const { slots, others } = shard;
    const at = placeOf(slots, hash);
    const index = (slots[at + 1] as number) - 1;
    if (index >= 0)
      return this.#objects.get(index) === value ? this.#numbers.get(index) : (findIn(others, value) ?? addTo(others, value, number));
    this.#objects.push(value);
    this.#numbers.push(number);
    slots[at] = hash;
    slots[at + 1] = this.#objects.length;
    // The table is at most three quarters full.
    if (8 * ++shard.count > 3 * slots.length) shard.slots = doubled(slots);
    return undefined;
  }
}

/** Returns the place of the slot that has a hash, or of the free one that would get it. */
function placeOf(slots: Int32Array, hash: number): number {
  const mask = slots.length - 1;
  let at = (hash << 1) & mask;
  while (slots[at + 1] !== 0 && slots[at] !== hash) at = (at + 2) & mask;
  return at;
}

function doubled(slots: Int32Array): Int32Array {
  const larger = new Int32Array(2 * slots.length);
  for (let from = 0; from < slots.length; from += 2) {
    if (slots[from + 1] === 0) continue;
    const to = placeOf(larger, slots[from] as number);
    larger[to] = slots[from] as number;
    larger[to + 1] = slots[from + 1] as number;
  }
  return larger;
}

function findIn(maps: Maps, value: object): number | undefined {
  for (let at = maps.length - 1; at >= 0; at--) {
    const number = (maps[at] as Map<object, number>).get(value);
    if (number !== undefined) return number;
  }
  return undefined;
}

function addTo(maps: Maps, value: object, number: number): undefined {
  const last = maps.length === 0 ? undefined : maps[maps.length - 1];
  if (last !== undefined && last.size < ENTRIES_MAX) last.set(value, number);
  else maps.push(new Map<object, number>().set(value, number));
}

function hashOf(value: object, keys: readonly string[] | undefined): number {
  const content = value as Readonly<Record<string, unknown>>;
  let hash = 0;
  if (keys !== undefined) {
    for (let at = 0; at < keys.length; at++) hash = mix(hash, content[keys[at] as string]);
    return hash;
  }
  const { length } = content;
  if (typeof length !== 'number') return mix(0, typeof content['getTime'] === 'function' ? platformValues.timeOf(value) : content['size']);
  for (let at = 0; at < Math.min(length, HASHED_ITEMS); at++) hash = mix(mix(hash, content[at]), content[length - 1 - at]);
  return mix(hash, length);
}

function mix(hash: number, item: unknown): number {
  let bits = typeof item === 'number' ? item | 0 : 0;
  if (typeof item === 'string')
    for (let at = Math.max(0, item.length - HASHED_UNITS); at < item.length; at++) bits = (Math.imul(bits, 31) + item.charCodeAt(at)) | 0;
  const product = Math.imul(hash ^ bits, 0x9e37_79b1);
  return product ^ (product >>> 15);
}
