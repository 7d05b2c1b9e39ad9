/** Faults that no simulator finds. Each names the test that must fail. */
import type { Mutant } from '../../harness/mutant.ts';
import { DISK_MUTANTS } from './disk-mutants.ts';

const COMMON = { origin: 'this code', level: 'server' } as const;

export const MUTANTS: readonly Mutant[] = [
  ...DISK_MUTANTS,
  {
    ...COMMON,
    id: 'frozen-holder-is-dead',
    title: 'a process takes the lock of a frozen one, whose queue of connections is full',
    test: { file: 'packages/node/test/file-disk.test.ts', name: 'leaves the lock to a frozen process' },
    edits: [{ file: 'packages/node/src/store/lock/holder-state.ts', find: "['ECONNREFUSED', ", replace: "['EAGAIN', 'ECONNREFUSED', " }],
  },
  {
    ...COMMON,
    id: 'slow-voter-goes',
    title: 'a voter loses its vote as soon as its disk is slow',
    test: { file: 'checks/repository/join-faults.test.ts', name: 'the slowest of several slow disks' },
    edits: [{ file: 'packages/node/src/embedded/join/core/member-watch.ts', find: "? 'SLOW' :", replace: "? 'SICK' :" }],
  },
  {
    ...COMMON,
    id: 'answering-spare-is-ready',
    title: 'a spare counts as synchronized as soon as it answers',
    test: { file: 'checks/repository/join-faults.test.ts', name: 'a spare that answers, but cannot synchronize' },
    edits: [
      {
        file: 'packages/node/src/embedded/join/core/member-watch.ts',
        find: "if (hasSickDisk) return 'SICK';",
        replace: "if (!config.voters.includes(sid)) return 'READY';",
      },
    ],
  },
  {
    ...COMMON,
    id: 'connection-stays-allowed',
    title: 'one yes of allowChanges holds for the whole connection',
    test: { file: 'packages/dashboard/test/one-connection.test.ts', name: 'allowChanges decides anew' },
    edits: [
      {
        file: 'packages/dashboard/src/dashboard.ts',
        find: 'if ((await allowChanges(request)) !== true)',
        replace: 'if ((Object(request).socket.mayChange ||= await allowChanges(request)) !== true)',
      },
    ],
  },
  {
    ...COMMON,
    id: 'shared-row-is-zeroed',
    title: 'a freed row is zeroed in a page that a snapshot shares',
    test: { file: 'packages/tree/test/snapshot-while-changing.test.ts', name: 'if the first change is a create in a freed row' },
    edits: [
      {
        file: 'packages/tree/src/row-pages.ts',
        find: 'const { longs, ints } = this.pageToChange(row);',
        replace: 'const { longs, ints } = this.page(row);',
      },
    ],
  },
  {
    ...COMMON,
    id: 'snapshot-forgets-dropped-ids',
    title: 'a machine that has restored a snapshot applies an id again that it had dropped',
    test: { file: 'packages/machine/test/members.test.ts', name: 'keeps in its snapshot which ids were dropped' },
    edits: [
      {
        file: 'packages/machine/src/core/state/snapshot-contents.ts',
        find: ', ...stored,',
        replace: ', ...stored, ids: { ...stored.ids, dropped: -1 },',
      },
    ],
  },
  {
    ...COMMON,
    id: 'reconnection-releases-reads',
    title: 'the waiting reads of a machine are answered at a reconnection, without a new barrier',
    test: { file: 'packages/machine/test/barriers.test.ts', name: 'a read that waits through a reconnection' },
    edits: [
      {
        file: 'packages/machine/src/core/replica/pending-calls.ts',
        find: '    this.barriers.repeat();\n',
        replace: '    if (this.#synced > 0) this.onSynced(Infinity);\n',
      },
    ],
  },
  {
    ...COMMON,
    id: 'trimmed-before-snapshot',
    title: 'the log of a machine in znodes is trimmed before its snapshot is written',
    test: { file: 'packages/machine/test/znodes.test.ts', name: 'loses nothing to a snapshot that cannot be written' },
    edits: [
      {
        file: 'packages/machine/src/znodes/compaction.ts',
        find: 'obsoleteSegments(head, segments)',
        replace: 'obsoleteSegments({ ...head, generation: head.generation + 1 }, segments)',
      },
    ],
  },
];
