/** Uses a store outside a server, with promises. */
import { LogStorage, type Notice } from '@quorate/log';
import { isError, realClock } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import type { Completion, Mark, Snapshot, Storage, StoredImage } from '@quorate/server/internal';
import { FileDisk } from './file-disk.js';

/** Opens the store of a directory, runs `work`, and waits until the lock is released. */
export async function withStore<T>(
  dataDir: string,
  work: (storage: LogStorage) => Promise<T>,
  onNotice: (notice: Notice) => void = () => {},
): Promise<T> {
  const disk = FileDisk.open(dataDir);
  const storage = new LogStorage({ disk, clock: realClock, onNotice });
  try {
    return await work(storage);
  } finally {
    storage.close();
    await disk.released;
  }
}

/**
 * Returns the mark of a store prepared for a new ensemble.
 *
 * @param begins the last zxid of its initial data.
 */
export function founderMark(ensembleId: string, begins: Zxid): Mark {
  return { ensembleId, begins, isPending: true };
}

/** Replaces the history of a store with a snapshot and its epochs. */
export async function fillStore(storage: Storage, snapshot: Snapshot, acceptedEpoch: number, currentEpoch: number): Promise<void> {
  await completed((done) => storage.saveAcceptedEpoch(acceptedEpoch, done));
  await completed((done) => storage.installSnapshot(snapshot, [], done));
  await completed((done) => storage.saveCurrentEpoch(currentEpoch, done));
}

export function recovered(storage: Storage): Promise<StoredImage> {
  return new Promise((resolve, reject) => storage.recover((result) => (isError(result) ? reject(result) : resolve(result))));
}

export function completed(start: (done: Completion) => void): Promise<void> {
  return new Promise((resolve, reject) => start((error) => (error === undefined ? resolve() : reject(error))));
}
