/** Faults in the rules for slow disks. A test with the rule's number must fail. */
import type { Mutant } from '../../harness/mutant.ts';

export const DISK_MUTANTS: readonly Mutant[] = [
  {
    id: 'own-sync-undelivered',
    title: "the leader's own sync does not wait for delivery",
    origin: 'this code',
    rule: 45,
    edits: [
      {
        file: 'packages/zab/src/leader/read-barrier.ts',
        find: '.zxid <= this.#peer.state.lastDelivered',
        replace: '.zxid <= this.#peer.state.lastCommitted',
      },
    ],
  },
  {
    id: 'idle-disk-unprobed',
    title: 'a sick server of an idle ensemble never serves again',
    origin: 'this code',
    rule: 46,
    edits: [{ file: 'packages/zab/src/disk/disk-watch.ts', find: 'if (lane.length === 0)', replace: 'if (lane.length < 0)' }],
  },
  {
    id: 'short-lags-ignored',
    title: 'a disk that stays below the stall limit is never sick',
    origin: 'this code',
    rule: 46,
    edits: [{ file: 'packages/zab/src/disk/disk-watch.ts', find: 'LAG_SUM_MAX = 50', replace: 'LAG_SUM_MAX = Infinity' }],
  },
  {
    id: 'backlog-refilled',
    title: 'a sick learner takes the history before it has stored its backlog',
    origin: 'this code',
    rule: 47,
    edits: [{ file: 'packages/zab/src/learner/following.ts', find: 'if (lane.length > 0 && this.#peer.disk.isSlow) return;', replace: '' }],
  },
  {
    id: 'hand-over-needs-disk',
    title: 'a leader hands over only after its own flush',
    origin: 'this code',
    rule: 48,
    edits: [
      {
        file: 'packages/zab/src/leader/succession.ts',
        find: "'DRAINING' || peer.state.lastCommitted",
        replace: "'DRAINING' || peer.state.lastDelivered",
      },
    ],
  },
  {
    id: 'slow-successor',
    title: 'a sick leader hands over to a slow server',
    origin: 'this code',
    rule: 48,
    edits: [{ file: 'packages/zab/src/leader/succession.ts', find: 'sound.length > 0 ?', replace: 'sound.length < 0 ?' }],
  },
  {
    id: 'abstention-too-short',
    title: 'a slow server stands as soon as its writes are done',
    origin: 'this code',
    rule: 49,
    edits: [
      {
        file: 'packages/zab/src/election/penalties.ts',
        find: 'attendance.timeouts >= TIMEOUTS_TO_HEAR',
        replace: 'attendance.timeouts >= 0',
      },
    ],
  },
  {
    id: 'stalled-promise-awaited',
    title: 'an elected leader keeps a sound quorum waiting for its promise',
    origin: 'this code',
    rule: 50,
    edits: [{ file: 'packages/zab/src/leader/supervision.ts', find: "state.stage === 'PROMISING' || ", replace: '' }],
  },
  {
    id: 'spoiled-epoch-kept',
    title: 'a leader waits for the promise of a hung voter instead of another epoch',
    origin: 'this code',
    rule: 50,
    edits: [
      {
        file: 'packages/zab/src/leader/leading.ts',
        find: 'if (this.#supervision.isEpochSpoiled) return this.#peer.becomeLooking();',
        replace: '',
      },
    ],
  },
  {
    id: 'late-learner-is-sound',
    title: 'only its own report counts against a learner',
    origin: 'this code',
    rule: 51,
    edits: [{ file: 'packages/zab/src/leader/supervision.ts', find: 'learner.lateChecks + 1 : 0', replace: '0 : 0' }],
  },
  {
    id: 'lag-is-absolute',
    title: 'a server is sick although the quorum is as slow',
    origin: 'this code',
    rule: 52,
    edits: [{ file: 'packages/zab/src/disk/commit-times.ts', find: 'PACE_FACTOR = 8', replace: 'PACE_FACTOR = 0' }],
  },
  {
    id: 'followers-not-kept',
    title: 'followers leave the only possible leader while it saves its promise',
    origin: 'this code',
    rule: 52,
    edits: [
      {
        file: 'packages/zab/src/leader/leading.ts',
        find: "if (stage === 'INFORMED') this.#peer.notify",
        replace: "if (stage === 'OPENED') this.#peer.notify",
      },
    ],
  },
  {
    id: 'slow-log-read-again',
    title: 'a learner that reconnects waits for the stored log again',
    origin: 'this code',
    rule: 53,
    edits: [{ file: 'packages/zab/src/leader/history-sender.ts', find: 'state.outdatedThrough = state.log.base', replace: 'void 0' }],
  },
];
