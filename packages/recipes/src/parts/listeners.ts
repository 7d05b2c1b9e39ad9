/** Functions of the application that a recipe calls at each change. */

import { callListener } from '@quorate/client/internal';
import { bindContext, type Clock } from '@quorate/ports/internal';
import { checkFunction } from '@quorate/protocol/internal';

/**
 * The listeners of one object. A function that is added twice is called twice. If a listener
 * throws, the error is thrown again from a task of its own, so that the platform reports it. It
 * stops neither the other listeners nor the recipe.
 */
export class Listeners<Args extends readonly unknown[] = []> {
  readonly #clock: Clock;
  readonly #registered = new Set<{ readonly listener: (...args: Args) => void }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Adds a listener, bound to the context of this call. Returns the function that removes it. */
  add(listener: (...args: Args) => void): () => void {
    checkFunction('listener', listener);
    const registration = { listener: bindContext(listener) };
    this.#registered.add(registration);
    return () => void this.#registered.delete(registration);
  }

  /** Calls each listener, unless one that was called before has removed it. */
  callAll(...args: Args): void {
    for (const registration of [...this.#registered])
      if (this.#registered.has(registration)) callListener(this.#clock, () => registration.listener(...args), undefined);
  }
}
