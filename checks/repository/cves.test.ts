import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';

// Every CVE in docs/operating/security.md has a test with that CVE in its title.

const root = resolve(import.meta.dirname, '../..');
const CVE = /CVE-\d{4}-\d{4,}/g;

/** Returns the CVEs that appear in the test titles of the packages. */
function titled(): Set<string> {
  const files = readdirSync(join(root, 'packages'))
    .map((folder) => join(root, 'packages', folder, 'test'))
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)))
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => readFileSync(file, 'utf8'));
  const titles = files.flatMap((text) => [...text.matchAll(/(?:\bit|\btest)\(\s*(['"`])(.*?)\1|^ *\[\s*'(.*?)',/gm)]);
  return new Set(titles.flatMap(([, , title = '', row = '']) => [...`${title} ${row}`.matchAll(CVE)].map(([name]) => name)));
}

const tested = titled();
const named = [...readFileSync(join(root, 'docs/operating/security.md'), 'utf8').matchAll(/^\| (CVE-\S+) \|/gm)].map(
  ([, name]) => name as string,
);

test('the threat model lists twenty CVEs of ZooKeeper', () => {
  expect(named).toHaveLength(20);
});

test.each(named)('%s has a test', (name) => {
  expect(tested).toContain(name);
});
