/**
 * Values by id, which are listed by ascending id. A change takes constant time, because only a
 * listing sorts, and only if an id was added since the last one.
 */
export class ById<Value> {
  #values = new Map<string, Value>();
  #isSorted = true;

  get(id: string): Value | undefined {
    return this.#values.get(id);
  }

  /** Sets the value of an id. Undefined removes it. */
  set(id: string, value: Value | undefined): void {
    if (value === undefined) return void this.#values.delete(id);
    this.#isSorted &&= this.#values.has(id);
    this.#values.set(id, value);
  }

  list(): Value[] {
    if (!this.#isSorted) this.#values = new Map([...this.#values].sort(([a], [b]) => (a < b ? -1 : 1)));
    this.#isSorted = true;
    return [...this.#values.values()];
  }
}
