import { diffArrays } from 'diff/lib/diff/array.js';

/** The time for finding the shortest difference. After it, everything counts as replaced. */
const DIFF_MS_MAX = 100;

/** Items that both lists have, and the replacement that follows them. */
export interface Stretch {
  readonly same: readonly string[];
  removed: readonly string[];
  added: readonly string[];
}

export function differences(before: readonly string[], after: readonly string[], timeout = DIFF_MS_MAX): Stretch[] {
  const changes = diffArrays([...before], [...after], { timeout });
  if (changes === undefined) return [{ same: [], removed: before, added: after }];
  const stretches: Stretch[] = [];
  for (const { value, added, removed } of changes) {
    const isSame = !added && !removed;
    if (isSame || stretches.length === 0) stretches.push({ same: isSame ? value : [], removed: [], added: [] });
    if (!isSame) (stretches.at(-1) as Stretch)[added ? 'added' : 'removed'] = value;
  }
  return stretches;
}
