/** The size of the steps in which long work on a tree is done. */

/** The number of znodes that one step handles. */
export const STEP_ZNODES = 512;

/** Returns true if a step ends after this number of znodes. */
export function endsStep(count: number): boolean {
  return count % STEP_ZNODES === 0;
}
