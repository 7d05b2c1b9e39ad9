/** Protects the output of a command that prints the data of znodes. */
import { closeFileToOthers } from '@quorate/system/internal';
import type { Io } from './io.js';

/** Keeps other users out of the file to which a shell has sent the output, or says why not. */
export function keepOutputPrivate({ stdout, stderr }: Io): void {
  const { fd } = stdout as { fd?: unknown };
  try {
    if (typeof fd === 'number') closeFileToOthers(fd);
  } catch (error) {
    stderr.write(`quorate: other users of this computer may read the output (${(error as Error).message}): run chmod o= on its file\n`);
  }
}
