/** Faults that the simulator of deployments must find. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

function mutant(id: string, title: string, ...edits: readonly (readonly [file: string, find: string, replace: string])[]): Mutant {
  const edit = ([file, find, replace]: (typeof edits)[number]): Edit => ({
    file: `packages/embedded/src/join/core/${file}.ts`,
    find,
    replace,
  });
  return { id, title, origin: 'this code', edits: edits.map(edit) };
}

export const MUTANTS: readonly Mutant[] = [
  mutant(
    'absent-voter-counts',
    'the leader treats an absent voter as synchronized until replaceAfterMs has passed',
    ['membership-plan', 'return isSynchronized(health) && !isLeaving;', "return health !== 'GONE' && !isLeaving;"],
    ['membership-plan', "if (!isSynchronized(health)) return health === 'JOINING' ? 3 : 4;", "if (health !== 'READY' && !votes) return 4;"],
    ['autopilot', 'staying: idsOf(stays)', "staying: idsOf(({ health, isLeaving }) => health === 'READY' && !isLeaving)"],
  ),
  mutant(
    'restored-store-serves',
    'an instance never finds that its store is outdated',
    ['timeline', 'return terms.find((term) => {', 'return terms.slice(0, 0).find((term) => {'],
    ['fork-guard', 'lastEpochOf(other.terms) > epoch &&', 'false &&'],
  ),
  mutant('overtaken-leader-goes-on', 'a leader goes on although another instance is many epochs ahead', [
    'fork-guard',
    'if (overtaker === undefined) return;',
    'if (overtaker === undefined || overtaker.id !== undefined) return;',
  ]),
  mutant('first-survivor-inherits', 'a recovery continues the history of the instance that is asked', [
    'recovery-plan',
    'lastZxidOf(other) > lastZxidOf(best)',
    'lastZxidOf(best) === 0 && lastZxidOf(other) > 0',
  ]),
  mutant('founding-begins-at-one', 'a new ensemble begins in the first epoch, whatever the clock says', [
    'membership',
    'beginsAtClock: isFounding',
    'beginsAtClock: false',
  ]),
  mutant('abandoned-voters-serve', 'abandoned voters go on after they have met the recovered ensemble', [
    'lineage',
    'abandoned?.includes(this.#ensemble) === true',
    'abandoned === null',
  ]),
  mutant('sick-voter-stays', 'a sick voter counts as merely slow', ['member-watch', "if (hasSickDisk) return 'SICK';", '']),
];
