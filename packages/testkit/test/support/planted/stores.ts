/** Mistakes that the author of a store may make. */
import { counterOf, type Zxid } from '@quorate/protocol';
import type { Run } from '@quorate/zab';
import { reading, recovering } from '../table-bugs.js';
import { rowsOf, tableStore } from '../table-store.js';
import { setEndlessTimer } from './endless-timer.js';

export const STORE_BUGS = {
  'keeps the surplus pieces of an older snapshot': tableStore((db, sound) => ({
    installSnapshot: ({ zxid, pieces }, ...rest) =>
      sound.installSnapshot({ zxid, pieces: [...pieces, ...(db.tables.snapshot?.pieces.slice(pieces.length) ?? [])] }, ...rest),
  })),
  'sorts its pieces by name': tableStore(
    recovering(({ snapshot }) => ({
      snapshot: snapshot && {
        ...snapshot,
        pieces: Object.keys(snapshot.pieces)
          .sort()
          .map((name) => snapshot.pieces[Number(name)]),
      },
    })),
  ),
  'keeps its timer for checkpoints after close': tableStore((db) => {
    setEndlessTimer(db.clock, 5_000);
    return {};
  }),
  'writes both epochs from a cache that recover does not fill': tableStore((db) => {
    const cache = { acceptedEpoch: 0, currentEpoch: 0 };
    const save = (change: object) => db.update({ ...Object.assign(cache, change) });
    return {
      saveAcceptedEpoch: (acceptedEpoch, done) => db.commit(save({ acceptedEpoch }), done),
      saveCurrentEpoch: (currentEpoch, done) => db.commit(save({ currentEpoch }), done),
    };
  }),
  'skips an append below its highest zxid': tableStore((db, sound) => {
    let highest = 0;
    return {
      append(run, done) {
        if (run.zxid <= highest) return db.commit(done);
        highest = run.zxid;
        sound.append(run, done);
      },
    };
  }),
  'joins the rows of two epochs into one run': tableStore(
    reading(({ runs }) => (runs?.[0] === undefined ? runs : [{ zxid: runs[0].zxid, payloads: runs.flatMap(({ payloads }) => payloads) }])),
  ),
  'truncates by the counter alone': tableStore((db) => ({
    truncate: (last, done) =>
      db.commit(
        db.keep((zxid) => zxid <= last && counterOf(zxid) <= counterOf(last)),
        done,
      ),
  })),
  'returns no connection to its pool after a read that finds nothing': tableStore((_, sound) => {
    let free = 10;
    return {
      readLog: (after, bytesMax, done) =>
        free > 0 &&
        sound.readLog(after, bytesMax, (runs) => {
          if (runs === undefined) free--;
          done(runs);
        }),
    };
  }),
  'caches its reads until the next truncation': tableStore((db, sound) => {
    const cache = new Map<Zxid, readonly Run[] | undefined>();
    return {
      ...reading(({ runs, after }) => cache.set(after, cache.get(after) ?? runs).get(after))(db, sound),
      truncate: (zxid, done) => [cache.clear(), sound.truncate(zxid, done)],
    };
  }),
  'cuts a payload at 64 KiB in its bulk insert': tableStore((db) => ({
    installSnapshot(snapshot, runs, done) {
      const cut = (bytes: Uint8Array): Uint8Array => bytes.subarray(0, 0xffff);
      db.installs++;
      db.commit(db.update({ snapshot, rows: rowsOf(runs.map((run) => ({ ...run, payloads: run.payloads.map(cut) }))) }), done);
    },
  })),
};
