/**
 * The disks of this process that are closed, and still hold their directories. A disk keeps its
 * lock until its last call has ended, so a successor that comes at once must wait for it.
 */
import { ignoringErrors } from '../ignoring-errors.js';
import { fileIdOf } from '../system.js';
import { endsWithinDiskWait } from './hung-disk.js';

interface ClosingDisk {
  readonly directory: string;
  /** The id of the directory that the disk has locked; undefined if it has not got that far. */
  readonly id: string | undefined;
  readonly released: Promise<void>;
}

/** Like the locks, this set belongs to the process. */
const closing = new Set<ClosingDisk>();

export function noteClosing(disk: ClosingDisk): void {
  closing.add(disk);
  void disk.released.then(() => closing.delete(disk));
}

/**
 * Waits until the closed disks of a directory have released it, and warns if that takes long.
 * Returns undefined if there are none. Ids are compared, because a directory may have several
 * paths, and a path may have come to name another directory.
 *
 * @param givenUp ends the wait early.
 */
export function predecessorsReleased(directory: string, givenUp: Promise<void>): Promise<void> | undefined {
  const id = closing.size === 0 ? undefined : ignoringErrors(() => fileIdOf(directory));
  const predecessors = [...closing].filter((disk) => (disk.id === undefined ? disk.directory === directory : disk.id === id));
  if (predecessors.length === 0) return undefined;
  return waitAloud(directory, Promise.race([Promise.all(predecessors.map(({ released }) => released)), givenUp]));
}

async function waitAloud(directory: string, released: Promise<unknown>): Promise<void> {
  if (await endsWithinDiskWait(released)) return;
  process.emitWarning(
    `Quorate waits for ${directory}: this process has closed a store there, whose last call the disk has not answered yet. Check the disk`,
  );
  await released;
}
