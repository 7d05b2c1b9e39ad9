/** A process whose user has no entry in passwd, and whose working directory is gone. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { directoryOf } from '@quorate/embedded/internal';
import { environmentOf } from '@quorate/system/internal';
import { expect, test, vi } from 'vitest';

function inBareContainer<T>(task: () => T): T {
  for (const call of [vi.spyOn(process, 'cwd'), vi.spyOn(os, 'homedir'), vi.spyOn(os, 'userInfo')])
    call.mockImplementation(() => {
      throw new Error('ENOENT');
    });
  syncBuiltinESMExports();
  try {
    return task();
  } finally {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  }
}

test('envi marks what is unknown', () => {
  expect(Object.fromEntries(inBareContainer(environmentOf))).toMatchObject({ 'user.home': '?', 'user.dir': '?' });
});

test('a relative directory is refused with the cause', () => {
  expect(() => inBareContainer(() => directoryOf('file:./data'))).toThrow('a working directory that is gone');
});
