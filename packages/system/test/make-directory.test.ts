import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';
import { makeDirectory } from '../src/store/make-directory.js';

let root: string;
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), 'quorate-'));
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  fs.rmSync(root, { recursive: true });
});

test.each([
  ['EROFS', 'Mount a writable volume'],
  ['EDQUOT', 'EDQUOT'],
])('reports %s, which a recursive mkdir hides', (hidden, text) => {
  vi.spyOn(fs, 'mkdirSync').mockImplementation((path, options) => {
    const code = Object(options).recursive || path !== join(root, 'a') ? 'ENOENT' : hidden;
    throw Object.assign(new Error(code), { code });
  });
  syncBuiltinESMExports();
  expect(() => makeDirectory(join(root, 'a', 'b'))).toThrow(text);
});

test('creates the parents, and accepts a directory that exists', () => {
  for (const path of ['a/b', 'a']) makeDirectory(join(root, path));
  expect(fs.readdirSync(join(root, 'a'))).toEqual(['b']);
});

test.runIf(IS_POSIX)('reports a link that leads nowhere as missing', () => {
  fs.symlinkSync(join(root, 'nowhere'), join(root, 'a'));
  expect(() => makeDirectory(join(root, 'a'))).toThrow('ENOENT');
});
