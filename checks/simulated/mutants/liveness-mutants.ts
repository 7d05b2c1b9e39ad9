/** Bugs by which servers spin, or stay down although all is sound. */
import type { Mutant } from '../../harness/mutant.ts';

const QUOTA = 'packages/zab/src/quota.ts';
const ESTABLISHMENT = 'packages/zab/src/leader/establishment.ts';

export const LIVENESS_MUTANTS: readonly Mutant[] = [
  {
    id: 'votes-without-quota',
    title: 'a server sends any number of votes in a tick',
    origin: 'this code',
    level: 'zab short',
    rule: 57,
    edits: [{ file: QUOTA, find: 'if (!hasRoom(peer, to, work)) return false;', replace: '' }],
  },
  {
    id: 'dials-without-quota',
    title: 'a server follows and leaves a leader any number of times in a tick',
    origin: 'this code',
    rule: 57,
    edits: [{ file: QUOTA, find: 'spentOn(peer, leader).dials++;', replace: 'spentOn(peer, leader);' }],
  },
  {
    id: 'draining-ignores-promise',
    title: 'a leader that drains never synchronizes a learner whose promise comes late',
    origin: 'this code',
    level: 'zab short',
    rule: 58,
    edits: [{ file: ESTABLISHMENT, find: " || state.stage === 'DRAINING'", replace: '' }],
  },
  {
    id: 'awaits-withdrawn-candidate',
    title: 'a quorum votes for ever for a candidate that has crashed or lost its store',
    origin: 'this code',
    rule: 1,
    edits: [{ file: 'packages/zab/src/election/attendance.ts', find: 'heard.get(sid)', replace: 'heard.get(-sid)' }],
  },
  {
    id: 'call-prolongs-wait',
    title: 'a member waits for ever on a half-open channel, because its leader keeps calling it',
    origin: 'this code',
    rule: 41,
    edits: [{ file: 'packages/zab/src/election/vote.ts', find: 'counterOf(zxid) === 0', replace: 'counterOf(zxid) < 0' }],
  },
  {
    id: 'non-candidate-deposes',
    title: 'every leader steps down for the uncommitted txns of a voter that cannot lead',
    origin: 'this code',
    rule: 8,
    edits: [{ file: ESTABLISHMENT, find: 'peer.membership.mayLead(learner.sid)', replace: 'peer.membership.isVoter(learner.sid)' }],
  },
];
