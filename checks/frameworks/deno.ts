/** Tries what docs/service/where-it-runs.md says about Deno's permissions and its exits. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

const FLAGS = ['--allow-read', '--allow-write=coordination', '--allow-net', '--allow-env', '--allow-sys'];

const PROGRAM = `
import { openCoordinator } from 'quorate/service';

const coordinator = await openCoordinator('file:./coordination');
await coordinator.locks.request('x', ({ signal }) => new Promise(() => {
  console.log('held');
  signal.onabort = () => console.log('aborted');
  setTimeout(() => {
    if (process.argv[2] === 'throw') throw new Error('uncaught');
    process.exit();
  });
}));
`;

export async function tryDeno(folder: string): Promise<void> {
  writeFileSync(join(folder, 'exits.mjs'), PROGRAM);
  for (const [ending, expected] of Object.entries({ throw: 'held\n', exit: 'held\naborted\n' })) {
    const args = ['--no-install', 'deno', 'run', ...FLAGS, 'exits.mjs', ending];
    const { stdout, stderr } = spawnSync('npx', args, { cwd: folder, encoding: 'utf8' });
    assert.equal(stdout, expected, stdout + stderr);
  }
}
