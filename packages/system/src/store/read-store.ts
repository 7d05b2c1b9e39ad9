/** Reads a store, whether its server runs or not. It changes and locks nothing of it. */
import { type Inspection, inspect } from '@quorate/log';
import { isError } from '@quorate/ports/internal';
import { isLocked } from './directory-lock.js';
import { meteredDisk } from './metered-disk.js';
import { PinnedDisk } from './pinned-disk.js';
import type { OnProgress } from './work-progress.js';

/** The most readings of a store in use. A write in the middle of one read can look like damage. */
const READINGS_MAX = 3;

export interface StoreReading extends Inspection {
  /** True if a server uses the store. The image then has all that was durable at the call. */
  readonly isInUse: boolean;
}

/** @throws DiskError or any error of the file system if the store cannot be read. */
export async function readStore(directory: string, onProgress: OnProgress = () => {}): Promise<StoreReading> {
  for (let readings = 1; ; readings++) {
    const wasInUse = await isLocked(directory);
    const inspection = await inspectFiles(new PinnedDisk(directory, wasInUse), onProgress);
    const isInUse = wasInUse || (await isLocked(directory));
    if (inspection.damage === undefined || !isInUse || readings === READINGS_MAX) return { ...inspection, isInUse };
  }
}

async function inspectFiles(files: PinnedDisk, onProgress: OnProgress): Promise<Inspection> {
  let done = 0;
  const disk = meteredDisk(files, {
    onBytes: (count) => {
      done += count;
      // The used part of a segment is known only after reading it, so there is no total.
      onProgress({ step: 'read', done, total: undefined, unit: 'bytes' });
    },
  });
  try {
    return await new Promise((resolve, reject) => inspect(disk, (result) => (isError(result) ? reject(result) : resolve(result))));
  } finally {
    files.close();
  }
}
