// Tests that all of Quorate names one version, and the steps by which a release moves it.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { driftedFiles, markReleased, setNextVersion, versionOf, versionPlaces } from '../../scripts/version.ts';
import { pagesIn } from '../../scripts/workspace.mjs';
import { linesMatching, mentionOf, UNPUBLISHED } from '../harness/pages.ts';
import { outputOf } from './releases/help.ts';

const root = resolve(import.meta.dirname, '../..');

test('the manifests, the server and the newest note of the changelog name one version', () => {
  expect(driftedFiles(root), 'npm run next-version NUMBER sets them all').toEqual([]);
});

test('the command names that version', async () => {
  expect(await outputOf('--version')).toContain(`-quorate-${versionOf(root)}, built on `);
});

/** Copies the files that have the version, and some more. */
function copyWith(files: readonly string[]) {
  const copy = mkdtempSync(join(tmpdir(), 'version-'));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  for (const file of [...versionPlaces(root).keys(), ...files]) cpSync(join(root, file), join(copy, file));
  return { copy, read: (file: string) => readFileSync(join(copy, file), 'utf8') };
}

test('after a release under another number, no page has the old number or denies the release', () => {
  const { copy, read } = copyWith(pagesIn(root));
  setNextVersion(copy, '70.0.0', new Date(0));
  writeFileSync(join(copy, 'CHANGELOG.md'), read('CHANGELOG.md').replace('(unreleased)\n', '$&\n- News.\n'));
  markReleased(copy, new Date(0));
  // The commit of a release has no next version to rename.
  const [next = '69.0.0'] = /\S+(?= \(unreleased\))/.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8')) ?? [];
  expect(linesMatching(copy, mentionOf(next))).toEqual([]);
  const shortened = linesMatching(copy, mentionOf(next.replace(/\.0$/, '')));
  expect(
    shortened.filter((line) => /^\S*(CHANGELOG|status|upgrading|data-formats)\.md/.test(line)),
    `write ${next} in full`,
  ).toEqual([]);
  expect(linesMatching(copy, UNPUBLISHED), 'scripts/published-pages.ts must rewrite this').toEqual([]);
  for (const page of ['README.md', 'docs/installing.md']) expect(/^npm \S+ \S*/m.exec(read(page))?.[0], page).toBe('npm install quorate');
});

describe('a repository on its way to 7.10.0', () => {
  const NOTES = '# Changelog\n\n## 7.10.0 (unreleased)\n\n- News.\n\n## 7.9.0 (2031-01-02)\n\n- Old news.\n';
  const NOW = new Date('2031-03-04T23:59:00Z');

  function repository() {
    const { copy, read } = copyWith([]);
    writeFileSync(join(copy, 'CHANGELOG.md'), NOTES);
    setNextVersion(copy, '7.10.0', new Date(0));
    return { copy, read };
  }

  test('is released, and then names the next version, which has nothing to release yet', () => {
    const { copy, read } = repository();
    expect(markReleased(copy, NOW)).toBe('7.10.0');
    const released = NOTES.replace('unreleased', '2031-03-04');
    expect(read('CHANGELOG.md')).toBe(released);
    expect(read('packages/system/src/server/reports/server-version.ts')).toMatch(/-quorate-7\.10\.0'.*'03\/04\/2031 00:00 GMT'/s);
    expect(() => markReleased(copy, NOW)).toThrow('nothing to release');

    setNextVersion(copy, '7.11.0', NOW);
    expect([versionOf(copy), driftedFiles(copy)]).toEqual(['7.11.0', []]);
    expect(read('CHANGELOG.md')).toBe(released.replace('## ', '## 7.11.0 (unreleased)\n\n## '));
    expect(() => markReleased(copy, NOW)).toThrow('nothing to release');
  });

  test('may choose another number above the last release', () => {
    const { copy, read } = repository();
    for (const wrong of ['7.9.0', '7.8.11']) expect(() => setNextVersion(copy, wrong, NOW)).toThrow('7.9.0 is released');
    for (const wrong of ['', '8', 'v8.0.0', '8.00.0']) expect(() => setNextVersion(copy, wrong, NOW)).toThrow('like 1.2.0');
    setNextVersion(copy, '7.9.1', NOW);
    expect([read('CHANGELOG.md'), driftedFiles(copy)]).toEqual([NOTES.replace('7.10.0', '7.9.1'), []]);
  });

  test('renames the next release in a page, but no other number, no example and no past release', () => {
    const { copy, read } = repository();
    const others = '17.10.0, 7.10.0.1, `7.10.0`, [7.9.0](#to-790), [7.100.0](#to-71000)';
    writeFileSync(join(copy, 'page.md'), `[Since](#to-7100) 7.10.0. ${others}`);
    setNextVersion(copy, '8.0.0', NOW);
    markReleased(copy, NOW);
    setNextVersion(copy, '8.1.0', NOW);
    expect(read('page.md')).toBe(`[Since](#to-800) 8.0.0. ${others}`);
  });

  test('is not released while any file names another version', () => {
    const { copy, read } = repository();
    for (const file of [...versionPlaces(copy).keys()].slice(1)) {
      writeFileSync(join(copy, file), read(file).replace('7.10.0', '7.9.0'));
      expect(() => markReleased(copy, NOW)).toThrow(`${file} must name 7.10.0, as package.json does: npm run next-version 7.10.0`);
      setNextVersion(copy, '7.10.0', NOW);
    }
    expect(markReleased(copy, NOW)).toBe('7.10.0');
  });
});
