/** A `Map` and a `Set` of texts that stay fast if the texts are long. See `text-keys.ts`. */
import { type TextKey, TextKeys, textOfKey } from './text-keys.js';

export class TextMap<V> {
  #keys = new TextKeys();
  readonly #values = new Map<TextKey, V>();

  get size(): number {
    return this.#values.size;
  }

  has(text: string): boolean {
    return this.#values.has(this.#keys.find(text));
  }

  get(text: string): V | undefined {
    return this.#values.get(this.#keys.find(text));
  }

  set(text: string, value: V): this {
    this.#values.set(this.#keys.add(text), value);
    return this;
  }

  delete(text: string): boolean {
    const key = this.#keys.find(text);
    this.#keys.delete(key);
    return this.#values.delete(key);
  }

  clear(): void {
    this.#keys = new TextKeys();
    this.#values.clear();
  }

  /** Returns the values at a path and at its ancestors, the deepest first. */
  upFrom(path: string): V[] {
    const values: V[] = [];
    for (const key of this.#keys.upFrom(path)) if (this.#values.has(key)) values.push(this.#values.get(key) as V);
    return values;
  }

  *keys(): Generator<string, undefined> {
    for (const key of this.#values.keys()) yield textOfKey(key);
  }

  values(): IterableIterator<V> {
    return this.#values.values();
  }

  *[Symbol.iterator](): Generator<[string, V], undefined> {
    for (const [key, value] of this.#values) yield [textOfKey(key), value];
  }
}

export class TextSet {
  readonly #texts = new TextMap<string>();

  constructor(texts: Iterable<string> = []) {
    for (const text of texts) this.add(text);
  }

  get size(): number {
    return this.#texts.size;
  }

  has(text: string): boolean {
    return this.#texts.has(text);
  }

  add(text: string): void {
    this.#texts.set(text, text);
  }

  delete(text: string): boolean {
    return this.#texts.delete(text);
  }

  clear(): void {
    this.#texts.clear();
  }

  [Symbol.iterator](): IterableIterator<string> {
    return this.#texts.values();
  }
}
