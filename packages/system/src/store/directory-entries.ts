/** Moves and removes files and folders. On Windows, that may have to wait for other programs. */
import { rename, rm } from 'node:fs/promises';
import { onceClosed } from '@quorate/ports/internal';

export function move(from: string, to: string): Promise<void> {
  return onceClosed(() => rename(from, to));
}

/** Removes a folder with all that is in it, if it exists. */
export function removeFolder(path: string): Promise<void> {
  return onceClosed(() => rm(path, { recursive: true, force: true }));
}
