/** Long work that its caller may spread over several turns of the event loop. */

/** Work that yields after each short step, and returns its result at the end. */
export type Steps<T> = Generator<void, T, void>;

/** The number of znodes that one step handles. */
export const STEP_ZNODES = 512;

/** Returns true if a step ends after this number of znodes. */
export function endsStep(count: number): boolean {
  return count % STEP_ZNODES === 0;
}

/** Takes all steps at once. */
export function finish<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
