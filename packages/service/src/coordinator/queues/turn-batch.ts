/** Gathers the items of one turn, so that they share a command. */
export class TurnBatch<Item> {
  readonly #atEndOfTurn: (task: () => void) => void;
  readonly #send: (items: Item[]) => void;
  #items: Item[] = [];

  constructor(atEndOfTurn: (task: () => void) => void, send: (items: Item[]) => void) {
    this.#atEndOfTurn = atEndOfTurn;
    this.#send = send;
  }

  add(item: Item): void {
    if (this.#items.push(item) === 1) this.#atEndOfTurn(this.flush);
  }

  readonly flush = (): void => {
    const items = this.#items;
    if (items.length === 0) return;
    this.#items = [];
    this.#send(items);
  };
}
