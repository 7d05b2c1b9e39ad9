/** No test file is left out between the commands that run tests. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const outputOf = (program: string, ...words: string[]): string => execFileSync(program, words, { cwd: root, encoding: 'utf8' });

/** Returns the files that Vitest selects with the options of a script of package.json. */
function filesOf(script: string): string[] {
  const options = JSON.parse(read('package.json')).scripts[script].split('vitest run ')[1].split(' ');
  const listing = outputOf(process.execPath, 'node_modules/vitest/vitest.mjs', 'list', ...options, '--filesOnly', '--json');
  return (JSON.parse(listing) as { file: string }[]).map(({ file }) => relative(root, file).replaceAll(sep, '/'));
}

const short = filesOf('test');

test('each test file belongs to npm test or to test:long, or to lint if it tests pages and settings', () => {
  const files = outputOf('git', 'ls-files', '--cached', '--others', '--exclude-standard', '*.test.*').trimEnd().split('\n');
  expect([...short, ...filesOf('test:long'), ...filesOf('lint')].sort()).toEqual(files.sort());
});

test.each(readdirSync(join(root, 'packages')))('npm test has tests of %s', (name) => {
  expect(short).toContainEqual(expect.stringMatching(`^packages/${name}/`));
});

test.each(['npm test', 'npm run test:long', 'npm run lint'])('both forms of CI call %s', (command) => {
  expect(read('.ci/run')).toMatch(new RegExp(`^  step ${command}$`, 'm'));
});

test('on the oldest Node, the short form of CI runs npm test, and the full form all tests', () => {
  expect(read('.ci/run')).toMatch(/^ {2}short check platforms --node oldest --short$/m);
  expect(read('.ci/run')).toMatch(/^ {2}full check platforms --node oldest$/m);
});
