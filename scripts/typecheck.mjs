/**
 * Checks the types of all projects, or of the folders that the arguments name.
 *
 * A project includes the sources of the packages that it imports, so the compiler repeats an error
 * for each of them. This program prints it once.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { folders, ROOT } from './workspace.mjs';

const PROJECTS = [
  ...folders.map((folder) => `packages/${folder}`),
  'packages/machine/src/core',
  'packages/embedded/src/join/core',
  'packages/testkit/browser',
  'packages/dashboard/browser',
  'scripts/site/theme',
  '.',
];

const named = process.argv.slice(2);
const command = [join(ROOT, 'node_modules/typescript7/bin/tsc'), '--build', '--force', '--pretty', 'false'];
const compiler = spawn(process.execPath, [...command, ...(named.length > 0 ? named : PROJECTS)], {
  cwd: ROOT,
  stdio: ['ignore', 'pipe', 'inherit'],
});

const seen = new Set();
let isRepeated = false;
createInterface({ input: compiler.stdout }).on('line', (line) => {
  // An indented line explains the error above it.
  if (/^\S/.test(line)) {
    isRepeated = seen.has(line);
    seen.add(line);
  }
  if (!isRepeated) console.log(line);
});

const [status] = await once(compiler, 'close');
process.exitCode = status ?? 1;
