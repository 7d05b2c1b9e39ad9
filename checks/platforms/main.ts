/**
 * Runs the tests of `npm test` and `npm run test:long` on another Node, or as if on macOS.
 *
 *     npm run check platforms -- --node newest                   the newest Node that npm serves
 *     npm run check platforms -- --node oldest packages/machine  some tests, on that of `engines`
 *     npm run check platforms -- --node oldest --short           only `npm test`
 *     npm run check platforms -- --node 26.4 --macos
 *     npm run check platforms -- --macos -- -t snapshot          options for Vitest follow a `--`
 *
 * With `--macos`, the code takes its branches for macOS, the network has only 127.0.0.1, and the
 * temporary folder has a long path with a symbolic link. The kernel and the tools remain Linux's.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { fetchNode } from '../harness/node-versions.ts';

/** The length of `/var/folders/…/T`, which is a user's temporary folder on macOS. */
const TEMPORARY_PATH_LENGTH = 48;

const ONE_ADDRESS = 'ip link set lo up && ip address flush dev lo && ip address add 127.0.0.1/32 dev lo && exec "$@"';

const { values, positionals } = parseArgs({
  options: { node: { type: 'string' }, macos: { type: 'boolean' }, short: { type: 'boolean' } },
  allowPositionals: true,
});
const node = values.node === undefined ? process.execPath : fetchNode(values.node);
const tests: readonly [string, ...string[]] = values.short
  ? ['npm', 'test', '--', ...positionals]
  : [node, 'node_modules/vitest/vitest.mjs', 'run', '--project=!prose', ...positionals];
run(node, ['--version']);
process.exitCode = values.macos ? runAsMacos() : run(tests[0], tests.slice(1));

function runAsMacos(): number {
  const folder = mkdtempSync(join(tmpdir(), 'macos-'));
  // Some tests of root act as another user.
  chmodSync(folder, 0o755);
  const link = join(folder, 'T').padEnd(TEMPORARY_PATH_LENGTH, 'T');
  mkdirSync(`${link}-private`);
  chmodSync(`${link}-private`, 0o1777);
  symlinkSync(`${link}-private`, link);
  const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  const preload = JSON.stringify(fileURLToPath(new URL('as-macos.cjs', import.meta.url)));
  const env = { TMPDIR: link, NODE_OPTIONS: `--require ${preload}` };
  const status = run('unshare', [...asRoot, '--net', 'sh', '-c', ONE_ADDRESS, 'sh', ...tests], env);
  rmSync(folder, { recursive: true });
  return status;
}

/** Runs a program with the chosen Node first in its path, and returns its status. */
function run(file: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}): number {
  const env = { ...process.env, ...variables, PATH: dirname(node) + delimiter + process.env['PATH'] };
  const { status, error } = spawnSync(file, args, { stdio: 'inherit', env });
  if (error === undefined) return status ?? 1;
  console.error(`${error.message}: "npm run check help platforms" says what this check needs.`);
  return 2;
}
