/** Says which voters a server gives up at this start, or why `abandonVoters` does nothing. */
import type { Config, Sid, StoredImage } from '@quorate/server';
import { mayHaveDisjointQuorums } from '@quorate/zab/internal';

const OPTION = 'abandonVoters (--abandon-voters)';
const GUIDE = '"Permanent loss of quorum" in docs/operating/recovery.md';

/** Returns the warning of a server that leaves its ensemble for one of these voters. */
export function leavingWarning(voters: readonly Sid[]): string {
  return (
    `${OPTION} founds a new ensemble with the voters ${voters.join(', ')}. Writes that only the abandoned voters have are lost. ` +
    'This server cannot check that those are gone for ever. If they still run or come back, two ensembles take different writes: ' +
    'then stop both, keep all directories, and go on with only one ensemble, which loses the writes that only the other has. ' +
    'Remove the option before the next start'
  );
}

/**
 * Returns the warning of a static voter that is allowed to go on with half of the voters that its
 * store knows. The other half could do the same. The next mark has only the new voters.
 */
export function halvingWarning({ mark, damage, snapshot, runs }: StoredImage, sid: Sid, voters: readonly Sid[]): string | undefined {
  const known = mark?.voters ?? [];
  const dropped = known.filter((voter) => !voters.includes(voter));
  if (dropped.length === 0 || dropped.length * 2 < known.length) return undefined;
  const isUnused = snapshot === undefined && runs.length === 0 && mark?.isPending === true;
  if (isUnused || damage !== undefined || !voters.includes(sid) || mayHaveDisjointQuorums(known, voters)) return undefined;
  return (
    `this store knows the voters ${known.join(', ')}, and goes on without ${dropped.join(', ')}, because its configuration names ${voters.join(', ')}. ` +
    'If a dropped voter does the same, two ensembles take different writes, which cannot be merged. ' +
    'Make sure that no dropped voter runs, or starts again on its old directory'
  );
}

/** Returns the warning of a server that has no recorded configuration, or keeps it. */
export function abandonWarning({ mark, damage, snapshot, runs }: StoredImage, recorded: readonly Config[], voters: readonly Sid[]): string {
  const idle = (reason: string): string => `${OPTION} has no effect, because ${reason}`;
  const known = recorded[0]?.voters ?? mark?.voters;
  if (damage !== undefined) return idle('the store is damaged. Remove the option, and run quorate doctor on the store of each server');
  // A store that has abandoned voters before may not know its new ones yet.
  if (known === undefined && (snapshot !== undefined || runs.length > 0)) return leavingWarning(voters);
  if (known === undefined) return idle('the store is empty. Remove the option, and check that dataDir is the right directory');
  if (mayHaveDisjointQuorums(known, voters)) return leavingWarning(voters);
  if (known.some((sid) => !voters.includes(sid)))
    return `${OPTION} founds no new ensemble, because the voters ${voters.join(', ')} can continue the old one. Remove the option`;
  return idle(
    `zoo.cfg, or the option servers, lists all voters that the store knows: ${known.join(', ')}. ` +
      `Remove the option. Only if a majority of them is lost for ever, follow ${GUIDE}`,
  );
}
