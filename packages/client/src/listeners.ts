/** Calls the functions of the application, whose errors must not stop the library. */
import { bindContext, type Clock } from '@quorate/ports/internal';
import { checkFunction } from '@quorate/protocol/internal';

/**
 * Calls a listener of the application.
 *
 * If the listener throws, the client must keep running. The error is rethrown in a separate task,
 * where the platform reports it as an uncaught exception.
 */
export function callListener<T>(clock: Clock, listener: (value: T) => void, value: T): void {
  try {
    listener(value);
  } catch (error) {
    clock.defer(() => {
      throw error;
    });
  }
}

/** The listeners of one object. A function that is added twice is called twice. */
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
