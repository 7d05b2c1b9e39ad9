/**
 * After a `statSync` of a socket without `bigint`, Node 26.0 resolves no symbolic link in the path
 * of the next module. A package that pnpm has installed then misses its dependencies.
 */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listenLocal } from '../src/net/local/local-socket.js';
import { isLocked } from '../src/store/directory-lock.js';
import { LockedDirectory } from '../src/store/locked-directory.js';

test.each<[string, (folder: string) => Promise<unknown>]>([
  ['a socket', async (folder) => (await listenLocal(join(folder, 's'), () => {}, { keepsAlive: false })).close()],
  [
    'a lock',
    async (folder) => {
      const lock = await LockedDirectory.open(folder);
      onTestFinished(() => lock.release());
      return isLocked(folder);
    },
  ],
])('a module is found through its link after the use of %s', async (_, use) => {
  const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'quorate-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { resolve } = createRequire(join(folder, 'main.js'));
  mkdirSync(join(folder, 'real'));
  writeFileSync(join(folder, 'real/a.js'), '');
  symlinkSync(join(folder, 'real'), join(folder, 'link'), 'junction');
  const real = resolve('./real/a.js');
  // The last stat of an earlier test in this process may have been that of a socket, in `rmSync`.
  statSync(folder);
  await use(folder);
  expect(resolve('./link/a.js')).toBe(real);
});
