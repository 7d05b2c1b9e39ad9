// Tests that all of Quorate names one version, and the steps by which a release moves it.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { driftedFiles, markReleased, setNextVersion, versionOf, versionPlaces } from '../../scripts/version.ts';
import { outputOf } from './releases/help.ts';

const root = resolve(import.meta.dirname, '../..');

test('the manifests, the server and the newest note of the changelog name one version', () => {
  expect(driftedFiles(root), 'npm run next-version NUMBER sets them all').toEqual([]);
});

test('the command names that version', async () => {
  expect(await outputOf('--version')).toContain(`-quorate-${versionOf(root)}, built on `);
});

describe('a repository on its way to 7.10.0', () => {
  const NOTES = '# Changelog\n\n## 7.10.0 (unreleased)\n\n- News.\n\n## 7.9.0\n\n- Old news.\n';
  const NOW = new Date('2031-03-04T23:59:00Z');

  function repository() {
    const copy = mkdtempSync(join(tmpdir(), 'version-'));
    onTestFinished(() => rmSync(copy, { recursive: true }));
    for (const file of versionPlaces(root).keys()) cpSync(join(root, file), join(copy, file));
    writeFileSync(join(copy, 'CHANGELOG.md'), NOTES);
    setNextVersion(copy, '7.10.0', new Date(0));
    return { copy, read: (file: string) => readFileSync(join(copy, file), 'utf8') };
  }

  test('is released, and then names the next version, which has nothing to release yet', () => {
    const { copy, read } = repository();
    expect(markReleased(copy, NOW)).toBe('7.10.0');
    const released = NOTES.replace(' (unreleased)', '');
    expect(read('CHANGELOG.md')).toBe(released);
    expect(read('packages/node/src/server/reports/server-version.ts')).toMatch(/-quorate-7\.10\.0'.*'03\/04\/2031 00:00 GMT'/s);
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
