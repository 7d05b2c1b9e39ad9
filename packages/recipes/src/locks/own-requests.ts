/**
 * Keeps a client from waiting for itself. Different recipes at one path exclude each other, so a
 * caller that holds one and asks for another would wait for ever.
 */
import type { Client } from '@quorate/client';
import { RecipeError } from '../parts/recipe-error.js';

export type Recipe = 'Lock' | 'ReadWriteLock' | 'Semaphore' | 'LeaderLatch' | 'LeaderSelector';

/** The number of requests of each recipe that hold or wait, by their client and path. */
const requestsByClient = new WeakMap<Client, Map<string, Map<Recipe, number>>>();

/** The requests of one recipe at one path, from the call until it fails or its hold is released. */
export class OwnRequests {
  readonly #byPath: Map<string, Map<Recipe, number>>;
  readonly #path: string;
  readonly #recipe: Recipe;

  constructor(client: Client, path: string, recipe: Recipe) {
    this.#byPath = requestsByClient.get(client) ?? new Map();
    requestsByClient.set(client, this.#byPath);
    this.#path = path;
    this.#recipe = recipe;
  }

  /** @throws RecipeError CONFLICT if a caller would wait behind another recipe of its client. */
  refuseConflict(): void {
    for (const other of this.#byPath.get(this.#path)?.keys() ?? []) {
      if (takeTurns(this.#recipe, other)) continue;
      const fact = `the ${this.#recipe} at ${this.#path} would wait for the ${other} that this client holds or awaits there`;
      throw new RecipeError('CONFLICT', `${fact}: give each a path of its own, or use one recipe for both`);
    }
  }

  /**
   * Counts a request while it waits or tries.
   *
   * @throws as `refuseConflict`, except for a candidate. That waits in the background, where it
   * holds up no caller.
   */
  async whileWaiting<T>(wait: () => Promise<T>): Promise<T> {
    if (this.#recipe !== 'LeaderLatch' && this.#recipe !== 'LeaderSelector') this.refuseConflict();
    this.#count(1);
    try {
      return await wait();
    } finally {
      this.#count(-1);
    }
  }

  /** Counts a hold until the returned function, which calls `giveUp`, is called. */
  untilGivenUp(giveUp: () => Promise<void>): () => Promise<void> {
    this.#count(1);
    return () => {
      this.#count(-1);
      return giveUp();
    };
  }

  #count(change: 1 | -1): void {
    const counts = this.#byPath.get(this.#path) ?? new Map<Recipe, number>();
    const count = (counts.get(this.#recipe) ?? 0) + change;
    if (count > 0) counts.set(this.#recipe, count);
    else counts.delete(this.#recipe);
    if (counts.size > 0) this.#byPath.set(this.#path, counts);
    else this.#byPath.delete(this.#path);
  }
}

/** Returns true if the two are one recipe. A selector is a lock with a task. */
function takeTurns(recipe: Recipe, other: Recipe): boolean {
  return recipe === other || (recipe === 'Lock' && other === 'LeaderSelector');
}
