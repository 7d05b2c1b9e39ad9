/** Writes the file of a backup, which is replaced only by a whole one. */
import { statSync } from 'node:fs';
import { open, rm, writeFile } from 'node:fs/promises';
import { dirname, resolve, sep } from 'node:path';
import { throwIfAborted } from '@quorate/client/internal';
import { formatZxid } from '@quorate/protocol';
import { readBackup } from './backup-file.js';
import { move } from './directory-entries.js';
import { sync } from './locked-directory.js';

/** @throws TypeError if a backup cannot take the place of this path. */
export function checkBackupPath(file: string): void {
  const folder = dirname(resolve(file));
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new TypeError(`there is no directory ${folder} for the backup: make it, or name another file`);
  if (file.endsWith('/') || file.endsWith(sep) || statSync(file, { throwIfNoEntry: false })?.isFile() === false)
    throw new TypeError(`${file} is not a regular file: name the file of the backup, like shop.backup`);
}

/**
 * Writes and verifies a backup. On Unix, only this user can read it.
 *
 * @returns the zxid of the backup.
 * @throws TypeError if the bytes are no whole backup; any error of the file system.
 */
export async function saveBackup(
  file: string,
  bytes: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  signal: AbortSignal | undefined,
): Promise<string> {
  const partial = `${file}.${process.pid}.partial`;
  try {
    // A file that somebody has put there would keep its owner and its mode.
    await rm(partial, { force: true });
    const handle = await open(partial, 'wx', 0o600);
    await writeFile(handle, bytes, { signal })
      .then(() => handle.sync())
      .finally(() => handle.close());
    throwIfAborted(signal);
    const { zxid } = readBackup(partial);
    await move(partial, file);
    await sync(dirname(file));
    return formatZxid(zxid);
  } finally {
    await rm(partial, { force: true });
  }
}
