import { type Clock, isError } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import type { Storage, StoredImage } from '@quorate/server';

export interface StorageMeter {
  /** Called when the store has been recovered. */
  onRecovered(image: StoredImage, tookMs: number): void;
  /** Called when a snapshot taken by this server is durable. */
  onSaved(zxid: Zxid, tookMs: number): void;
  /** Called when a snapshot received from the leader is durable. */
  onInstalled(zxid: Zxid): void;
}

/** Wraps a store to report its recovery and its snapshots. */
export function meteredStorage(storage: Storage, clock: Pick<Clock, 'now'>, { onRecovered, onSaved, onInstalled }: StorageMeter): Storage {
  let installs = 0;
  return {
    recover: (done) => {
      const atMs = clock.now();
      storage.recover((result) => {
        if (!isError(result)) onRecovered(result, clock.now() - atMs);
        done(result);
      });
    },
    append: (...args) => storage.append(...args),
    truncate: (zxid, done) => storage.truncate(zxid, done),
    saveAcceptedEpoch: (epoch, done) => storage.saveAcceptedEpoch(epoch, done),
    saveCurrentEpoch: (epoch, done) => storage.saveCurrentEpoch(epoch, done),
    installSnapshot: (snapshot, runs, done) => {
      installs++;
      storage.installSnapshot(snapshot, runs, (error) => {
        if (error === undefined) onInstalled(snapshot.zxid);
        done(error);
      });
    },
    mend: (runs, done) => storage.mend(runs, done),
    saveMark: (mark, done) => storage.saveMark(mark, done),
    saveSnapshot: (zxid, pieces, done) => {
      const [atMs, installsBefore] = [clock.now(), installs];
      storage.saveSnapshot(zxid, pieces, (error) => {
        // The store discards a snapshot that one from the leader has superseded.
        if (error === undefined && installs === installsBefore) onSaved(zxid, clock.now() - atMs);
        done(error);
      });
    },
    placeOfOwnLog: () => storage.placeOfOwnLog?.(),
    keepsNoPieces: () => storage.keepsNoPieces?.() === true,
    keepHistory: (bytesMin) => storage.keepHistory?.(bytesMin),
    wantsSnapshot: (zxid) => storage.wantsSnapshot?.(zxid) === true,
    readLog: (after, bytesMax, done) => storage.readLog(after, bytesMax, done),
    close: () => storage.close(),
  };
}
