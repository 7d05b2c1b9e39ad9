/**
 * `npm run check changed` runs the tests nearest to a change: every test file that has changed, and
 * the short tests that import a changed file, directly or not. Those of the changed packages all
 * run. Those of other packages follow, the nearest first, up to 40 files in all. By default it
 * looks at what is not committed.
 *
 *     FILE…          as if only these files had changed
 *     --since main   also what was committed since this branch left `main`
 *     --long         every test that the change can affect, also the long ones
 *     --list         names the tests without running them
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { command } from '../harness/command-line.ts';
import { affectedTests, nearestTests, packageOf } from './affected.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const VITEST = resolve(ROOT, 'node_modules/vitest/vitest.mjs');

/** So many short test files take about 15 s on two cores. */
const FILES_MAX = 40;

function git(...args: string[]): string[] {
  const { status, stdout, stderr } = spawnSync('git', ['-c', 'core.quotePath=false', ...args], { cwd: ROOT, encoding: 'utf8' });
  if (status !== 0) throw new RangeError(`git ${args.join(' ')} has failed: ${stderr}`);
  return stdout.split('\n').filter((line) => line !== '');
}

await command(async () => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { since: { type: 'string', default: 'HEAD' }, long: { type: 'boolean' }, list: { type: 'boolean' } },
  });
  const untracked = git('ls-files', '--others', '--exclude-standard');
  const changed = (
    positionals.length > 0
      ? git('ls-files', '--cached', '--others', '--exclude-standard', '--error-unmatch', '--', ...positionals)
      : [...git('diff', '--name-only', '--no-renames', '--merge-base', values.since), ...untracked]
  ).map((file) => resolve(ROOT, file));
  const listing = execFileSync(process.execPath, [VITEST, 'list', '--filesOnly', '--json'], { cwd: ROOT, encoding: 'utf8' });
  const tests = (JSON.parse(listing) as { file: string; projectName: string }[]).map((test) => ({ ...test, file: resolve(test.file) }));
  const all = tests.map(({ file }) => file);
  const affected = affectedTests(all, changed);
  const short = new Set(tests.filter(({ projectName }) => projectName === 'short').map(({ file }) => file));
  const quick = [...affected].filter((file) => short.has(file) || changed.includes(file));
  const running = values.long ? [...affected] : nearestTests(quick, changed, FILES_MAX);
  const farther = quick.filter((file) => !running.includes(file));
  const chosen = running.map((file) => relative(ROOT, file));
  console.log(`${changed.length} changed files can affect ${affected.size} of ${all.length} test files.`);
  if (chosen.length < affected.size) {
    const where = farther.length > 0 ? ` of ${[...new Set(farther.map(packageOf))].sort().join(', ')}` : '';
    console.log(`Left out: ${affected.size - quick.length} long ones, and ${farther.length} short ones${where}. Add --long to run them.`);
  }
  if (values.list) console.log(chosen.join('\n'));
  if (values.list || chosen.length === 0) return true;
  return spawnSync(process.execPath, [VITEST, 'run', ...chosen], { cwd: ROOT, stdio: 'inherit' }).status === 0;
});
