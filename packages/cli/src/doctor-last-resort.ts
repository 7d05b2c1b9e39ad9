/** The advice of `quorate doctor` for a damaged store that the other stores do not mend. */

/**
 * Returns the steps for servers or replicas that elect no leader. One store cannot show what the
 * others have: an intact one may have every write, or be behind a damaged one.
 *
 * @param method how to go on from one store.
 */
export function lastResortLines(method: string): string[] {
  return [
    'If you have started all and none serves, stop them, and run quorate doctor on each directory. Never put an old copy back.',
    'You must then choose one store or backup of this ensemble. The writes that it lacks are lost, even if a damaged store has them.',
    'If the stores show different ensembles, first find out which is yours.',
    `Restore a backup only if it is newer than every intact store. Otherwise go on from the intact store with the highest last txn: ${method}.`,
  ];
}
