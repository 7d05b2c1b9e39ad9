/**
 * Makes sure that a silent holder does no harm if it was only frozen.
 *
 * It finds its lock gone before it begins a change or reports a result, unless it has seen the lock
 * within `LOCK_TRUST_MS`. So the next holder waits for longer than that. But a write may have been
 * under way, and can arrive at any later time. So each file that a store changes in place is
 * replaced by a copy, and such a write goes to a file that has no name any more.
 *
 * The file `.lock-taken` exists during these steps, and a holder that finds it repeats them. If the
 * silent holder continues, its store fails: a separate server ends, and a host tries for the lock
 * again.
 */
import { constants, readdirSync, renameSync } from 'node:fs';
import { chown, copyFile, stat } from 'node:fs/promises';
import { pause } from '@quorate/client/internal';
import { onceClosed, realClock } from '@quorate/ports/internal';
import { DiskCalls } from '../disk-calls.js';
import type { LockFiles } from './lock-files.js';
import { newName, TAKEN } from './lock-names.js';

/** The time for which a holder may rely on a look at its lock. */
export const LOCK_TRUST_MS = 500;

/** A snapshot is not among these files: it counts only once it is complete and in a manifest. */
const CHANGED_IN_PLACE = /^(?:manifest-[ab]|segment-\d{10})$/;

interface NextHolder {
  readonly lock: string;
  /** Throws if this process has lost the lock in turn. */
  checkLock(): void;
  flushDirectory(): Promise<void>;
}

/** Must be called with the lock, after the files of the silent holder's lock were removed. */
export async function shutOut(files: LockFiles, { lock, checkLock, flushDirectory }: NextHolder): Promise<void> {
  await pause(realClock, 2 * LOCK_TRUST_MS);
  files.refreshAll();
  for (const name of readdirSync(files.directory).filter((each) => CHANGED_IN_PLACE.test(each))) {
    const copy = files.pathOf(newName(lock, 'scratch'));
    await copyDurably(files.pathOf(name), copy);
    // A process that takes the lock after this check removes the copy too, so the rename fails.
    await onceClosed(() => {
      checkLock();
      renameSync(copy, files.pathOf(name));
    });
  }
  await flushDirectory();
  checkLock();
  files.remove(TAKEN);
}

async function copyDurably(from: string, to: string): Promise<void> {
  const { uid, gid } = await stat(from);
  await copyFile(from, to, constants.COPYFILE_FICLONE);
  // Only root may do this, and only root has to.
  await chown(to, uid, gid).catch(() => {});
  await new DiskCalls().flush(to, 'r+');
}
