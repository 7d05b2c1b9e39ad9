import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ignoreInGit } from '../src/store/git-ignore.js';

/** Returns the folders that are ignored in a directory that has had these empty files. */
function ignoredAmong(files: readonly string[], cwd = '../elsewhere'): string[] {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-ignore-'));
  const spy = vi.spyOn(process, 'cwd').mockReturnValue(join(directory, cwd));
  onTestFinished(() => {
    spy.mockRestore();
    rmSync(directory, { recursive: true });
  });
  for (const file of files) {
    mkdirSync(dirname(join(directory, file)), { recursive: true });
    writeFileSync(join(directory, file), '');
  }
  ignoreInGit(directory);
  const found = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.gitignore'));
  return found.filter((path) => readFileSync(join(directory, path), 'utf8').endsWith('\n*\n')).map(dirname);
}

const STORE = 'store/manifest-a';

test.each([
  [[STORE, 'instance.json', 'damaged-store-1/manifest-b', 'local/silent.json'], ['.']],
  [[STORE, '.gitignore'], ['.']],
  [[STORE, 'history.options', 'history.options.0f8fad5b-d9cb-469f-a165-70867728950e'], ['.']],
  [[STORE, 'package.json'], ['store']],
  [[STORE, 'backup/mine.sql'], ['store']],
  [[STORE, 'store/reducers.js'], []],
])('among %j, %j is ignored', (files, ignored) => {
  expect(ignoredAmong(files)).toEqual(ignored);
});

test('the working directory is not ignored, even before the project has a file', () => {
  expect(ignoredAmong([STORE], '.')).toEqual(['store']);
});

test('the file that was written beside a backup of lost writes is removed once a user adds a file', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-ignore-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, '.gitignore'), '# Written by Quorate. This folder has had a backup of lost writes.\n*\n');
  writeFileSync(join(directory, 'notes.txt'), '');
  ignoreInGit(directory);
  expect(readdirSync(directory)).toEqual(['notes.txt']);
});
