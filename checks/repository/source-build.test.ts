/** Runs programs from source in a small workspace that has the scripts of this one. */
import { cpSync, mkdirSync, readdirSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { runToEnd } from '../../scripts/run.ts';
import { ROOT } from '../../scripts/workspace.mjs';
import { test } from '../harness/fixtures.ts';

const BELL = 'packages/bell/src/bell.ts';
const bell = (sound: string): string => `type Sound = string;

export class Bell {
  readonly sound: Sound = '${sound}';
  crack(): void {
    throw new Error('cracked');
  }
}`;

/** Returns a function that saves files in the workspace, always with the same time. */
function workspace(folder: string): (files: Readonly<Record<string, string>>) => void {
  for (const name of ['.config', 'package.json', 'pnpm-lock.yaml', 'tsconfig.base.json'])
    cpSync(join(ROOT, name), join(folder, name), { recursive: true });
  for (const name of readdirSync(join(ROOT, 'scripts')).filter((each) => each.endsWith('.mjs')))
    cpSync(join(ROOT, 'scripts', name), join(folder, 'scripts', name));
  const save = (files: Readonly<Record<string, string>>): void => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
      utimesSync(join(folder, name), 1, 1);
    }
  };
  save({
    'packages/bell/package.json': JSON.stringify({ name: '@quorate/bell', exports: { '.': { '@quorate/source': './src/index.ts' } } }),
    'packages/bell/tsconfig.json': '{}',
    'packages/bell/src/index.ts': "export { Bell } from './bell.js';",
    [BELL]: bell('ding'),
  });
  mkdirSync(join(folder, 'node_modules/@quorate'), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules/esbuild'), join(folder, 'node_modules/esbuild'), 'junction');
  symlinkSync(join(folder, 'packages/bell'), join(folder, 'node_modules/@quorate/bell'), 'junction');
  return save;
}

const printed = async (folder: string): Promise<string> =>
  (await runToEnd(folder, ['node', '--import', './scripts/from-source.mjs', 'main.ts'])).text;

test('a program sees each edit of a source, also one that keeps its size and time', async ({ folder }) => {
  const save = workspace(folder);
  save({ 'main.ts': "import { Bell } from '@quorate/bell'; console.log(new Bell().sound);" });
  expect(await Promise.all([printed(folder), printed(folder)])).toEqual(['ding\n', 'ding\n']);
  save({ [BELL]: bell('dong') });
  expect(await printed(folder)).toBe('dong\n');
  save({ [BELL]: bell("do'ng") });
  expect(await printed(folder)).toMatch(/the sources cannot be built.*bell\.ts:4/s);
  save({ [BELL]: bell('ding') });
  expect(await printed(folder)).toBe('ding\n');
});

test("a single file gives the class of its package, and a stack trace names that file's line", async ({ folder }) => {
  const main = `import { Bell } from '@quorate/bell';
import * as single from './${BELL}';
console.log(Object.keys(single), single.Bell === Bell);
new Bell().crack();`;
  workspace(folder)({ 'main.ts': main });
  const text = await printed(folder);
  expect(text).toContain("[ 'Bell' ] true");
  expect(text).toMatch(/at Bell\.crack \(.*bell.src.bell\.ts:6:11\)/);
});
