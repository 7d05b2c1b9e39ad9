/**
 * Tells the errors that the engine raises for a bug from those that code throws on purpose. The
 * engine uses its intrinsic constructors, while `new TypeError()` in code reads the global one.
 */

const NAMES = ['TypeError', 'ReferenceError'] as const;

/** Returns true for any TypeError or ReferenceError, whatever its realm. */
export function hasBugName(thrown: unknown): boolean {
  return NAMES.includes(Object(thrown).name);
}

export class EngineErrors {
  /** The errors that code has made, or that were thrown before, as a constant of a module is. */
  readonly #known = new WeakSet<object>();
  readonly #kinds = NAMES.map((name) => {
    const real = globalThis[name];
    const watched = new Proxy(real, {
      construct: (target, args, subclass) => this.#note(Reflect.construct(target, args, subclass)),
      apply: (target, _self, args) => this.#note(Reflect.construct(target, args)),
    });
    return { name, real, watched };
  });

  /** Runs a synchronous task, and calls `onRaised` if it ends with an error of the engine. */
  watch<Result>(task: () => Result, onRaised: () => void): Result {
    // A global that is frozen cannot be watched.
    const kinds = this.#kinds.filter(({ name, watched }) => Reflect.set(globalThis, name, watched));
    try {
      return task();
    } catch (thrown) {
      const error: object = Object(thrown);
      if (!this.#known.has(error) && kinds.some(({ real }) => Object.getPrototypeOf(error) === real.prototype)) onRaised();
      this.#note(error);
      throw thrown;
    } finally {
      for (const { name, real } of kinds) Reflect.set(globalThis, name, real);
    }
  }

  #note(error: object): object {
    this.#known.add(error);
    return error;
  }
}
