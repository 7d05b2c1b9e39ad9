import type { Clock } from '@quorate/ports';
import type { Completion, Storage } from '@quorate/zab';

const FLUSH_MS = 5;

/**
 * Wraps a store so that its writes take time, and a crash loses all that `Storage` allows: any
 * pending epochs and marks, and a suffix of the pending changes to the history.
 */
export function flushingSlowly(store: Storage, clock: Clock, survives: () => boolean, flushMs = FLUSH_MS): Storage {
  const pending: { readonly isHistory: boolean; readonly write: (done: Completion) => void }[] = [];
  const order = (isHistory: boolean, done: Completion, write: (done: Completion) => void): void => {
    pending.push({ isHistory, write });
    clock.setTimer(flushMs, () => pending.shift()?.write(done));
  };
  return {
    recover: (done) => store.recover(done),
    append: (run, done) => order(true, done, (then) => store.append(run, then)),
    truncate: (zxid, done) => order(true, done, (then) => store.truncate(zxid, then)),
    installSnapshot: (snapshot, runs, done) => order(true, done, (then) => store.installSnapshot(snapshot, runs, then)),
    mend: (runs, done) => order(true, done, (then) => store.mend(runs, then)),
    saveAcceptedEpoch: (epoch, done) => order(false, done, (then) => store.saveAcceptedEpoch(epoch, then)),
    saveCurrentEpoch: (epoch, done) => order(false, done, (then) => store.saveCurrentEpoch(epoch, then)),
    saveMark: (mark, done) => order(false, done, (then) => store.saveMark(mark, then)),
    saveSnapshot: (zxid, pieces, done) => store.saveSnapshot(zxid, pieces, done),
    readLog: (after, bytesMax, done) => store.readLog(after, bytesMax, done),
    close: () => {
      let hasHole = false;
      for (const { isHistory, write } of pending.splice(0)) {
        if (survives() && !(isHistory && hasHole)) write(() => {});
        else hasHole ||= isHistory;
      }
      store.close();
    },
  };
}
