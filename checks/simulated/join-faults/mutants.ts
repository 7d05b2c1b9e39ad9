/** Faults that the simulator of deployments must find. */
import type { Edit, Mutant } from '../../harness/mutant.ts';

function mutant(id: string, title: string, ...edits: readonly (readonly [file: string, find: string, replace: string])[]): Mutant {
  const edit = ([file, find, replace]: (typeof edits)[number]): Edit => ({
    file: `packages/node/src/embedded/join/core/${file}.ts`,
    find,
    replace,
  });
  return { id, title, origin: 'this code', level: 'server', edits: edits.map(edit) };
}

export const MUTANTS: readonly Mutant[] = [
  mutant(
    'absent-voter-counts',
    'the leader treats an absent voter as synchronized until replaceAfterMs has passed',
    ['membership-plan', 'return isSynchronized(health) && !isLeaving;', "return health !== 'GONE' && !isLeaving;"],
    ['membership-plan', "if (!isSynchronized(health)) return health === 'JOINING' ? 3 : 4;", "if (health !== 'READY' && !votes) return 4;"],
    ['autopilot', 'staying: idsOf(stays)', "staying: idsOf(({ health, isLeaving }) => health === 'READY' && !isLeaving)"],
  ),
  mutant('no-wait-for-heir', 'a stopping voter exits although the others need its vote', [
    'autopilot',
    'isLeaving && !(votes && needsLeavers)',
    'isLeaving',
  ]),
  mutant('oldest-keep-their-votes', 'new members take no votes from healthy old ones', [
    'membership-plan',
    'return isSettled ?',
    'return isSettled && voters.length === 0 ?',
  ]),
  mutant('no-probation', 'new members take the majority as soon as they are synchronized', [
    'membership-plan',
    'isDependable(member) && member.isProven',
    'isDependable(member)',
  ]),
  mutant('restart-shrinks-to-two', 'three voters become two if one of them stops', [
    'membership-plan',
    '  if (awaitsOne &&',
    '  if (dependable === 2 && votersMin === 1 && voters.some(({ isLeaving }) => isLeaving)) return 2;\n  if (awaitsOne &&',
  ]),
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
  mutant('joins-a-caller', 'a new instance joins the ensemble of any instance that calls it', [
    'entry-plan',
    'const foundedMembers = [...listed, ',
    'const foundedMembers = [...present, ',
  ]),
  mutant('ready-on-the-leaders-word', 'an instance is ready without asking the voters', [
    'readiness',
    'if (first === undefined) return undefined;',
    'if (first !== id) return undefined;',
  ]),
  mutant('promotes-unasked', 'the leader promotes a spare without asking whether it is alive', [
    'autopilot',
    'if (changesVoters && !this.#haveAnswered(',
    'if (false && !this.#haveAnswered(',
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
  mutant('vote-flaps', 'a sickness is forgotten at once', ['membership-plan', 'return votes || !wasSick;', 'return true;']),
  mutant('sick-spare-awaited', 'nobody is ready until a sick spare has synchronized', [
    'readiness',
    ' && !stalled.includes(id) && !this.#isSick(id)',
    '',
  ]),
  mutant('stand-in-for-ever', 'a sick instance keeps a stand-in that has stopped', [
    'detour',
    'if (!this.isServed) this.#search(',
    'if (this.#standIn === undefined) this.#search(',
  ]),
];
