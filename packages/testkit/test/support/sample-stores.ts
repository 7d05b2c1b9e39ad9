/** Stores and disks in virtual time: correct ones, and ones with a single bug. */
import { LogStorage } from '@quorate/log';
import { type Answered, type Clock, type Disk, DiskError, type DiskFile, MemoryDisk, VirtualClock } from '@quorate/ports';
import { diskSuite, storageSuite } from '@quorate/testkit';
import { MemoryStorage, type Storage } from '@quorate/zab';
import { type Broken, override, type Suite, transferred } from '../../../../checks/harness/run-suite.ts';
import { reading, TABLE_BUGS } from './table-bugs.js';
import { tableStore } from './table-store.js';

/** Returns the methods to replace. */
type Change<T> = (inner: T, clock: Clock) => Partial<T>;

/** Returns the suite of a `LogStorage` with changes above or below it. */
export function changedStore(changes: { storage?: Change<Storage>; disk?: Change<Disk> }): Suite {
  return (options) =>
    storageSuite({
      ...options,
      onDisk({ disk, clock }) {
        const inner = new LogStorage({ disk: changes.disk ? override(disk, changes.disk(disk, clock)) : disk, clock, segmentBytes: 1024 });
        return changes.storage ? override<Storage>(inner, changes.storage(inner, clock)) : inner;
      },
    });
}

export function changedDisk(change: Change<Disk>): Suite {
  const world = () => {
    const clock = new VirtualClock();
    const disk = new MemoryDisk({ clock });
    const open = (inner: Disk = disk.reopen()): Disk => override(inner, change(inner, clock));
    return { clock, open };
  };
  return (options) => diskSuite({ ...options, world });
}

export function inEveryFile(change: Change<DiskFile>): Change<Disk> {
  return (disk, clock) => {
    const wrap =
      (done: Answered<DiskFile>): Answered<DiskFile> =>
      (file) =>
        done(file instanceof DiskError ? file : override(file, change(file, clock)));
    return { create: (name, done) => disk.create(name, wrap(done)), open: (name, done) => disk.open(name, wrap(done)) };
  };
}

/** Installs the snapshot first, and appends the txns above it in separate steps. */
const installsInSteps: Change<Storage> = (inner) => ({
  installSnapshot(snapshot, runs, done) {
    inner.installSnapshot(snapshot, [], runs.length === 0 ? done : () => {});
    for (const run of runs) inner.append(run, run === runs.at(-1) ? done : () => {});
  },
});

/** Only hides a removed file, and hands it out again as a new one. */
const recyclesFiles: Change<Disk> = (inner, clock) => {
  const hidden = new Set<string>();
  return {
    remove(name, done) {
      const error = hidden.has(name) ? new DiskError('NOT_FOUND', name) : undefined;
      hidden.add(name);
      clock.defer(() => done(error));
    },
    list: (done) => inner.list((names) => done((names as string[]).filter((name) => !hidden.has(name)))),
    create: (name, done) => (hidden.delete(name) ? inner.open(name, done) : inner.create(name, done)),
  };
};

export const CORRECT_STORES: Record<string, Suite> = {
  MemoryStorage: (options) =>
    storageSuite({
      ...options,
      world() {
        const clock = new VirtualClock();
        const storage = new MemoryStorage({ clock });
        return { clock, open: () => storage };
      },
    }),
  LogStorage: changedStore({}),
  'a store that transfers bytes, completes with null, and prefers a snapshot to a long read': tableStore((db, sound) => ({
    append: (run, done) => sound.append(transferred(run), () => done(null as never)),
    saveSnapshot: (zxid, pieces, done) => sound.saveSnapshot(zxid, Array.from(pieces, transferred), () => done(null as never)),
    installSnapshot: (snapshot, runs, done) => sound.installSnapshot(transferred(snapshot), transferred(runs), done),
    ...reading(({ runs, after }) => (db.above(after).length > 200 ? undefined : runs))(db, sound),
  })),
  'MemoryDisk, transferring bytes and reading into Buffers': changedDisk(
    inEveryFile((file) => ({
      write: (offset, bytes, done) => file.write(offset, transferred(bytes), done),
      read: (offset, length, done) => file.read(offset, length, (bytes) => done(Buffer.from(bytes as Uint8Array))),
    })),
  ),
};

export const BROKEN_STORES: Record<string, Broken> = {
  'saves an epoch ahead of earlier appends': [
    tableStore((db, sound) => ({
      saveCurrentEpoch(epoch, done) {
        db.tables.currentEpoch = epoch;
        sound.saveCurrentEpoch(epoch, done);
      },
    })),
    /order/,
  ],
  ...Object.fromEntries(Object.entries(TABLE_BUGS).map(([name, [message, change]]) => [name, [tableStore(change), message]])),
  'acknowledges before the flush': [
    changedStore({
      disk: inEveryFile((file, clock) => ({
        flush(done) {
          file.size(() => done());
          clock.setTimer(1, () => file.flush(() => {}));
        },
      })),
    }),
    /"a power loss keeps every completed call.*": power loss before disk call/,
  ],
  'loses a truncation': [
    changedStore({
      storage: (inner, clock) => ({ truncate: (zxid, done) => (zxid === 0 ? clock.defer(done) : inner.truncate(zxid, done)) }),
    }),
    /"truncate removes every txn above its zxid.*": the log after a restart: txns\[0\] is/,
  ],
  'reorders calls': [
    changedStore({ storage: (inner, clock) => ({ append: (run, done) => clock.defer(() => inner.append(run, done)) }) }),
    /"calls take effect and complete in order": .* is "saveAcceptedEpoch", expected "first append"/,
  ],
  'tears a write': [changedStore({ storage: installsInSteps }), /tears no txn or snapshot": .* the history ends before txn/],
  'swallows a flush error': [
    changedStore({ disk: inEveryFile((file) => ({ flush: (done) => file.flush(() => done()) })) }),
    /"a disk error is reported unless the data is safe": disk call \d+ \(flush .* the store reported nothing/,
  ],
  'forgets an epoch': [
    changedStore({ storage: (inner) => ({ saveAcceptedEpoch: (_, done) => inner.saveAcceptedEpoch(0, done) }) }),
    /"a restart keeps every completed call": recover: acceptedEpoch is 0, expected 1/,
  ],
  'shows old bytes in a new file': [
    changedDisk(recyclesFiles),
    /"a new file has no bytes of a removed file": .* a.size\(\): got 5000, expected 0/,
  ],
  'writes only 4 KiB at a time': [
    changedDisk(inEveryFile((file) => ({ write: (offset, bytes, done) => file.write(offset, bytes.subarray(0, 4096), done) }))),
    /"a large write is written whole": .* got 4096 bytes, expected 4097/,
  ],
};
