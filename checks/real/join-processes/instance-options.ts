/** The options with which a process of `Platform` joins: the defaults, and a file for DNS. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JoinOptions } from '@quorate/node';

export const NAME = 'shop';
export const SECRET = 'not a secret, but long enough for one';

/** Reads the command line `DATA-DIR LISTEN FOLDER`. */
export function joinOptions([dataDir = '', listen = '', folder = '']: readonly string[]): JoinOptions {
  const resolve = async (): Promise<string[]> => JSON.parse(await readFile(join(folder, 'dns'), 'utf8'));
  return { name: NAME, dataDir, listen, members: 'shop-peers', autocreate: true, secret: SECRET, resolve };
}
