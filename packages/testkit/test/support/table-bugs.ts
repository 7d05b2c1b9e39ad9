/** For each sentence of the contract of `Storage`, stores on a database that break it. */
import type { Zxid } from '@quorate/protocol';
import type { Run, StoredImage } from '@quorate/zab';
import { type Database, rowsOf, SNAPSHOT_MS, type TableChange } from './table-store.js';

const ignore = (): void => {};

export function recovering(change: (image: StoredImage) => object): TableChange {
  return (_, sound) => ({ recover: (done) => sound.recover((image) => done({ ...image, ...change(image as StoredImage) })) });
}

export function recoveringPieces(change: (pieces: readonly Uint8Array[]) => readonly Uint8Array[]): TableChange {
  return recovering(({ snapshot }) => ({ snapshot: snapshot && { ...snapshot, pieces: change(snapshot.pieces) } }));
}

type Read = { readonly runs: readonly Run[] | undefined; readonly after: Zxid; readonly bytesMax: number };

export function reading(change: (read: Read, db: Database) => Read['runs']): TableChange {
  return (db, sound) => ({
    readLog: (after, bytesMax, done) =>
      sound.readLog(after, bytesMax, (runs) => done(change({ runs: runs as Read['runs'], after, bytesMax }, db))),
  });
}

export const compactsFirst: TableChange = (db, sound) => ({
  saveSnapshot(last, pieces, done) {
    db.commit(db.keep((zxid) => zxid > last));
    sound.saveSnapshot(last, pieces, done);
  },
});

/** The bugs, each with the message that the suite must fail with. */
export const TABLE_BUGS: Record<string, readonly [RegExp, TableChange]> = {
  // The log lane
  'completes a call before its commit': [
    /"the mark survives a restart/,
    (db, sound) => ({
      saveMark: (mark, done) => {
        sound.saveMark(mark, ignore);
        db.clock.defer(done);
      },
    }),
  ],
  'passes the reply of its database to the callback': [
    /the result of truncate: got "OK"/,
    (_, sound) => ({ truncate: (zxid, done) => sound.truncate(zxid, () => done('OK' as never)) }),
  ],
  'calls back at once if it has nothing to do': [
    /"no callback runs before/,
    (db, sound) => ({
      saveCurrentEpoch: (epoch, done) => (epoch === db.tables.currentEpoch ? done() : sound.saveCurrentEpoch(epoch, done)),
    }),
  ],
  'inserts the txns of a run in any order': [
    /"a close during appends/,
    (db) => ({
      append: (run, done) =>
        db.commit(
          ...rowsOf([run])
            .reverse()
            .map((row) => db.insert([row])),
          () => db.tables.rows.sort((a, b) => a.zxid - b.zxid),
          done,
        ),
    }),
  ],
  'truncates from the bottom up': [
    /"a close during appends/,
    (db, sound) => ({
      truncate: (last, done) => {
        db.commit(db.keep((zxid) => zxid !== last + 1));
        sound.truncate(last, done);
      },
    }),
  ],
  'deletes an epoch before it writes the next': [
    /"a close while an epoch .* currentEpoch is 0/,
    (db) => ({ saveCurrentEpoch: (currentEpoch, done) => db.commit(db.update({ currentEpoch: 0 }), db.update({ currentEpoch }), done) }),
  ],
  'drops a volatile append': [
    /"a volatile append/,
    (db, sound) => ({ append: (run, done, isVolatile) => (isVolatile ? db.commit(done) : sound.append(run, done)) }),
  ],
  'cannot remove its mark': [
    /"the mark survives/,
    (db, sound) => ({ saveMark: (mark, done) => sound.saveMark(mark ?? db.tables.mark, done) }),
  ],
  'takes zxid 0 for none': [
    /mark.begins is undefined/,
    recovering(({ mark }) => ({ mark: mark && { ...mark, begins: mark.begins || undefined } })),
  ],
  'reuses the array that a read has returned': [
    /"the store does not change/,
    (db, sound) => {
      const result: Run[] = [];
      return reading(({ runs }) => runs && Object.assign(result, runs, { length: runs.length }))(db, sound);
    },
  ],

  // Snapshots
  'installs in two transactions': [
    /"a close during installSnapshot/,
    (db, sound) => ({
      installSnapshot: (snapshot, runs, done) => {
        sound.installSnapshot(snapshot, [], ignore);
        db.commit(db.insert(runs), done);
      },
    }),
  ],
  'installs the snapshot beside the old log': [
    /"a close during installSnapshot/,
    (db, sound) => ({
      installSnapshot: (snapshot, ...rest) => {
        db.commit(db.update({ snapshot }));
        sound.installSnapshot(snapshot, ...rest);
      },
    }),
  ],
  'clears all tables to install': [
    /"the epochs and the mark outlast/,
    (db, sound) => ({
      installSnapshot: (...call) => {
        db.commit(db.update({ acceptedEpoch: 0 }));
        sound.installSnapshot(...call);
      },
    }),
  ],
  'drops its log before the snapshot is saved': [/"a close during saveSnapshot/, compactsFirst],
  'overwrites its snapshot in place': [
    /"a close during saveSnapshot/,
    (db, sound) => ({
      saveSnapshot: (zxid, ...rest) => {
        db.commit(db.update({ snapshot: { zxid, pieces: [] } }));
        sound.saveSnapshot(zxid, ...rest);
      },
    }),
  ],
  'saves a superseded snapshot': [
    /"installSnapshot supersedes a pending/,
    (db) => ({ saveSnapshot: (zxid, pieces, done) => db.after(SNAPSHOT_MS, () => db.commit(db.compact(zxid, pieces), done)) }),
  ],
  'asks too early whether its snapshot is superseded': [
    /"installSnapshot supersedes a saveSnapshot at any moment/,
    (db) => ({
      saveSnapshot(zxid, pieces, done) {
        db.after(
          1,
          db.unlessSuperseded(() => db.after(1, () => db.commit(db.compact(zxid, pieces)))),
        );
        db.after(SNAPSHOT_MS, () => db.commit(done));
      },
    }),
  ],
  'does not complete a superseded snapshot': [
    /the callback of the superseded saveSnapshot/,
    (db, sound) => ({ saveSnapshot: (zxid, pieces, done) => sound.saveSnapshot(zxid, pieces, db.unlessSuperseded(done)) }),
  ],
  'saves a snapshot ahead of earlier calls': [
    /"a snapshot is not recovered with a log/,
    (db) => ({
      saveSnapshot: (zxid, pieces, done) => {
        db.after(SNAPSHOT_MS, db.unlessSuperseded(db.compact(zxid, pieces)));
        db.after(SNAPSHOT_MS, done);
      },
    }),
  ],
  'loses the appends during a compaction': [
    /"saveSnapshot keeps the changes/,
    (db, sound) => ({
      saveSnapshot(zxid, pieces, done) {
        const rewrite = () => db.commit(db.unlessSuperseded(db.update({ rows: db.above(zxid) })), done);
        sound.saveSnapshot(zxid, pieces, rewrite);
      },
    }),
  ],
  'saves snapshots in the log lane': [
    /"saveSnapshot does not delay/,
    (db) => ({
      saveSnapshot: (zxid, pieces, done) => db.commit(...Array.from({ length: SNAPSHOT_MS }, () => ignore), db.compact(zxid, pieces), done),
    }),
  ],
  'reads the pieces twice': [
    /a close during saveSnapshot|the snapshot/,
    (_, sound) => ({
      saveSnapshot: (zxid, pieces, done) => {
        Array.from(pieces);
        sound.saveSnapshot(zxid, pieces, done);
      },
    }),
  ],
  'takes an empty snapshot for none': [
    /with an empty snapshot/,
    recovering(({ snapshot }) => (snapshot?.pieces.length ? {} : { snapshot: undefined })),
  ],
  'answers wantsSnapshot with a promise': [/"wantsSnapshot/, () => ({ wantsSnapshot: () => Promise.resolve(false) as never })],

  // Reading
  'reads after any zxid between its first and its last': [
    /"readLog knows only/,
    reading(({ runs, after }, db) => runs ?? (after > db.base && db.above(after).length > 0 ? db.above(after) : undefined)),
  ],
  'cannot read from its snapshot on': [
    /gave undefined/,
    reading(({ runs, after }, db) => (after > 0 && after === db.base ? undefined : runs)),
  ],
  'reads no txn that exceeds bytesMax': [
    /"readLog returns what was appended".* got no txns/,
    reading(({ runs, bytesMax }) => ((runs?.[0]?.payloads[0]?.length ?? 0) > bytesMax ? [] : runs)),
  ],
  'ignores bytesMax': [/"readLog does not return a long log/, reading(({ runs, after }, db) => runs && db.above(after))],
  'reads ahead of earlier calls': [
    /readLog between two appends/,
    (db, sound) => ({
      readLog: (after, bytesMax, done) =>
        db.tables.rows.length === 0 ? db.after(0, () => done(undefined)) : sound.readLog(after, bytesMax, done),
    }),
  ],

  // Recovery and close
  'recovers null for no snapshot': [/snapshot is null/, recovering(({ snapshot = null }) => ({ snapshot }))],
  'recovers only 10,000 rows': [/with \d{5} txns in a run/, recovering(({ runs }) => ({ runs: runs.slice(0, 10_000) }))],
  'recovers only 1,000 pieces': [/with \d{4} pieces/, recoveringPieces((pieces) => pieces.slice(0, 1_000))],
  'cuts a piece at 1 MiB': [/KiB in a piece/, recoveringPieces((pieces) => pieces.map((piece) => piece.subarray(0, 2 ** 20)))],
  'sorts zxids as text': [
    /found txn|zxid is/,
    recovering(({ runs }) => ({ runs: runs.toSorted((a, b) => (`${a.zxid}` < `${b.zxid}` ? -1 : 1)) })),
  ],
  'keeps 14 digits of a zxid': [
    /"zxids and epochs of every size/,
    recovering(({ runs }) => ({ runs: runs.map((run) => ({ ...run, zxid: Number(run.zxid.toPrecision(14)) })) })),
  ],
  'rewrites its log to recover': [
    /"a close during recover/,
    (db, sound) => ({
      recover: (done) => {
        db.commit(db.update({ rows: [] }), db.insert(db.tables.rows));
        sound.recover(done);
      },
    }),
  ],
  'calls back after close': [/"no callback runs after close"/, () => ({ close: ignore })],
};
