/** Loops that their caller can leave while they wait. */
import { forwardAbort } from './aborts.js';

/**
 * Returns the loop of a generator, which `return` ends at once. By itself, `return` takes effect
 * only when the generator goes on.
 *
 * @param generate gets a signal that aborts with the given one, or when the caller leaves the loop.
 */
export function leavableLoop<T>(
  signal: AbortSignal | undefined,
  generate: (signal: AbortSignal) => AsyncGenerator<T, void, undefined>,
): AsyncGenerator<T, void, undefined> {
  const ending = new AbortController();
  // Each loop has its own reason, so that a loop within `generate` throws it and does not just end.
  const left = Symbol('left');
  async function* run(): AsyncGenerator<T, void, undefined> {
    const ignoreSignal = forwardAbort(ending, signal);
    try {
      yield* generate(ending.signal);
    } catch (error) {
      if (error !== left) throw error;
    } finally {
      ignoreSignal();
    }
  }
  const loop = run();
  const leave = loop.return.bind(loop);
  loop.return = (value) => {
    ending.abort(left);
    return leave(value);
  };
  return loop;
}
