/** Loops that their caller can leave while they wait. */
import { forwardAbort } from './aborts.js';

/** The reason by which a loop is aborted when its caller has left it. */
const LEFT = Symbol('left');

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
  async function* run(): AsyncGenerator<T, void, undefined> {
    const ignoreSignal = forwardAbort(ending, signal);
    try {
      yield* generate(ending.signal);
    } catch (error) {
      if (error !== LEFT) throw error;
    } finally {
      ignoreSignal();
    }
  }
  const loop = run();
  const leave = loop.return.bind(loop);
  loop.return = (value) => {
    ending.abort(LEFT);
    return leave(value);
  };
  return loop;
}
