/**
 * Keeps the history of a store in a folder, which is a store too (docs/reference/data-formats.md).
 * It links the files where it can, so it needs no memory and hardly any room.
 *
 * A store never changes a byte that counts in a segment or a snapshot. The folder gets manifests of
 * its own, which give the end of the last segment, so later appends do not reach it.
 */
import { constants } from 'node:fs';
import { join } from 'node:path';
import type { HistoryFiles } from '@quorate/log/internal';
import { onceClosed, realRandom } from '@quorate/ports/internal';
import { formatZxid } from '@quorate/protocol';
import { system } from '../system.js';
import { DiskCalls } from './disk-calls.js';
import { DATA_MODE } from './file-modes.js';
import { isLostWrites } from './git-ignore.js';
import { sync } from './locked-directory.js';

const PARTIAL = '.partial';

export interface KeepingPlaces {
  readonly storeDir: string;
  /** The directory that gets the folder. */
  readonly parent: string;
}

/**
 * Returns the path of the folder once that is durable. The folder gets its name last, and the name
 * stands for the history. So a crash leaves no half of one, and a history is kept only once.
 *
 * @throws any error of the file system.
 */
export async function keepHistory(files: HistoryFiles, { storeDir, parent }: KeepingPlaces): Promise<string> {
  const calls = new DiskCalls();
  const name = `lost-writes-${formatZxid(files.lastZxid)}-${hex(files.checksum)}`;
  const entries = await calls.promise('readdir', [parent]);
  for (const entry of entries) if (isLostWrites(entry) && entry.endsWith(PARTIAL)) await calls.remove(join(parent, entry));
  if (!entries.includes(name)) {
    const partial = join(parent, `${name}.${realRandom.uint32()}${PARTIAL}`);
    try {
      await fill(partial, files, storeDir, calls);
      await onceClosed(() => calls.promise('rename', [partial, join(parent, name)]));
    } catch (error) {
      await calls.remove(partial).catch(() => {});
      throw error;
    }
  }
  // An earlier process may have ended between the rename and this flush.
  await sync(parent, calls);
  return join(parent, name);
}

async function fill(folder: string, { names, manifests, isDamaged }: HistoryFiles, storeDir: string, calls: DiskCalls): Promise<void> {
  await calls.promise('mkdir', [folder, 0o770]);
  for (const name of names)
    await linkOrCopy(join(storeDir, name), join(folder, name), calls).catch((error: NodeJS.ErrnoException) => {
      if (!isDamaged || error.code !== 'ENOENT') throw error;
    });
  for (const [name, bytes] of manifests) await calls.writeFile(join(folder, name), [bytes], DATA_MODE);
  await sync(folder, calls);
}

/** File systems refuse a link by many different errors, so each of them leads to a copy. */
async function linkOrCopy(from: string, to: string, calls: DiskCalls): Promise<void> {
  await calls
    .promise('link', [from, to])
    .catch(() => calls.promise('copyFile', [from, to, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE]));
  // After a link, this flushes the file's count of links.
  await calls.flush(to, system().flushFlags);
}

function hex(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
