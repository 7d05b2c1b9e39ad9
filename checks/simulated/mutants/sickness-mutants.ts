/** Bugs that show only while a disk hangs or crawls for good, or a link is bad. */
import type { Mutant } from '../../harness/mutant.ts';

const COMMON = { origin: 'this code', level: 'server sick' } as const;

export const SICKNESS_MUTANTS: readonly Mutant[] = [
  {
    ...COMMON,
    id: 'sync-awaits-own-flush',
    title: "every sync waits for the leader's own flush",
    rule: 45,
    edits: [
      {
        file: 'packages/zab/src/leader/read-barrier.ts',
        find: 'state.lastCommitted && sync.round',
        replace: 'state.lastDelivered && sync.round',
      },
    ],
  },
  {
    ...COMMON,
    id: 'sick-leader-stays',
    title: 'a leader whose flushes hang or crawl leads on',
    rule: 48,
    edits: [
      {
        file: 'packages/zab/src/leader/leading.ts',
        find: 'if (this.#supervision.shouldHandOver) this.#succession.handOverToSound();',
        replace: '',
      },
    ],
  },
  {
    ...COMMON,
    id: 'sick-follower-keeps-clients',
    title: 'a follower whose flush hangs keeps its clients',
    edits: [
      {
        file: 'packages/server/src/connections/client-front.ts',
        find: 'if (sick === true) this.#leaderWait.skip();',
        replace: 'void sick;',
      },
    ],
  },
  {
    ...COMMON,
    id: 'sick-follower-counts',
    title: 'a leader lists a sick follower as synchronized',
    rule: 51,
    edits: [
      {
        file: 'packages/zab/src/leader/learners.ts',
        find: 'isSynchronized(learner) && this.keepsUp(learner)',
        replace: 'isSynchronized(learner)',
      },
    ],
  },
  {
    ...COMMON,
    id: 'sick-server-wins',
    title: 'a server whose flush hangs wins every election, and does not step down',
    rule: 49,
    edits: [
      { file: 'packages/zab/src/election/penalties.ts', find: 'config.voters.length > 1 &&', replace: 'config.voters.length < 0 &&' },
      { file: 'packages/zab/src/leader/supervision.ts', find: 'if (age < STALL_CHECKS ||', replace: 'if (age < Infinity ||' },
    ],
  },
  {
    ...COMMON,
    id: 'slow-disks-depose',
    title: 'a leader is sick although all disks are as slow',
    rule: 52,
    edits: [
      { file: 'packages/zab/src/disk/disk-watch.ts', find: 'this.commits.lagOf(this.#peer.state.durable.lastZxid)', replace: 'Infinity' },
    ],
  },
  {
    id: 'doubt-comes-late',
    title: 'the election begins only when half of syncLimit is over',
    origin: 'this code',
    rule: 44,
    edits: [{ file: 'packages/zab/src/learner/leader-watch.ts', find: 'silenceStepMs(timing, silence)', replace: 'timing.tickTimeMs / 2' }],
  },
  {
    id: 'relapse-is-forgotten',
    title: 'a disk near the limit is sick again and again',
    origin: 'this code',
    rule: 46,
    edits: [{ file: 'packages/zab/src/disk/disk-watch.ts', find: 'Math.min(state.relapses + 1, RELAPSES_MAX)', replace: '0' }],
  },
  {
    id: 'cut-off-follower-serves',
    title: 'a follower that is cut off serves for all of syncLimit',
    origin: 'this code',
    rule: 54,
    edits: [
      { file: 'packages/zab/src/learner/learner-health.ts', find: 'silence >= cutOffHalfTicks(this.#peer.timing)', replace: 'false' },
    ],
  },
  {
    id: 'narrow-link-serves',
    title: 'a learner behind a narrow link serves old data',
    origin: 'this code',
    rule: 55,
    edits: [{ file: 'packages/zab/src/learner/learner-health.ts', find: 'this.link.check()', replace: 'false' }],
  },
  {
    id: 'slow-quorum-blames-link',
    title: 'a learner blames its link for a SYNC that waits for slow disks',
    origin: 'this code',
    rule: 55,
    edits: [{ file: 'packages/zab/src/learner/link-watch.ts', find: ' && state.lastCommitted > trip.stalledAt', replace: '' }],
  },
  {
    id: 'upload-blames-link',
    title: 'a learner is sick because its SYNC waits behind its own requests',
    origin: 'this code',
    rule: 55,
    edits: [{ file: 'packages/zab/src/learner/following.ts', find: '    this.#health.link.onRequest(payload.length);\n', replace: '' }],
  },
  {
    id: 'upload-excuses-link',
    title: 'requests that have left long ago keep a stale learner serving',
    origin: 'this code',
    rule: 55,
    edits: [{ file: 'packages/zab/src/learner/link-watch.ts', find: 'state.requestBytes === 0', replace: 'state.requestBytes >= 0' }],
  },
  {
    id: 'rejoining-clears-link',
    title: 'a learner behind a narrow link serves again once it has rejoined',
    origin: 'this code',
    rule: 55,
    edits: [
      {
        file: 'packages/zab/src/learner/following.ts',
        find: '    peer.state.channelsOpened++;',
        replace: '    peer.state.channelsOpened++;\n    peer.state.hasBadLink = false;',
      },
    ],
  },
];
