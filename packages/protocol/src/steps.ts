/** Long work that its caller may spread over several turns of the event loop. */

/** Work that yields after each step of about a millisecond, and returns its result at the end. */
export type Steps<Result = void> = Generator<void, Result, void>;

/** Takes all steps at once. */
export function finish<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
