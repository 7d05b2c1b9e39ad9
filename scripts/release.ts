/**
 * Makes a release: builds and checks every package, commits and tags the version, begins the next
 * one, and publishes.
 *
 * `--dry-run` only builds and checks the packages, and leaves the repository unchanged.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { packAll } from './pack.ts';
import { publishable } from './publishable.ts';
import { run } from './run.ts';
import { markReleased, setNextVersion } from './version.ts';

const root = join(import.meta.dirname, '..');
const { values } = parseArgs({ options: { 'dry-run': { type: 'boolean', default: false }, repository: { type: 'string' } } });
const dryRun = values['dry-run'];
const address = values.repository ?? JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).repository;

if (typeof address !== 'string' || !address.startsWith('https://'))
  throw new Error('name the address of the repository: --repository https://…, or "repository" in package.json');
if ((await run(root, 'git', 'status', '--porcelain')) !== '') throw new Error('commit or remove your changes first');

const work = mkdtempSync(join(tmpdir(), 'quorate-release-'));
let isWorkNeeded = false;
try {
  const version = markReleased(root, new Date());
  await run(root, process.execPath, 'scripts/build.mjs');
  const folders = await publishable(await packAll(work), { folder: work, address, version });
  for (const folder of folders) {
    const said = await run(folder, 'npm', 'publish', '--access', 'public', '--dry-run');
    // npm drops fields that it considers invalid, such as `bin`, and publishes anyway.
    if (said.includes('auto-corrected')) throw new Error(said);
    console.log(`can be published: ${folder.slice(work.length + 1)} ${version}`);
  }
  if (!dryRun) {
    await commit(version);
    await publish(folders, version);
  }
} finally {
  if (!isWorkNeeded) rmSync(work, { recursive: true, force: true });
  await run(root, 'git', 'restore', '.');
}

async function commit(version: string): Promise<void> {
  await run(root, 'git', 'commit', '--all', '--message', `Release ${version}`);
  await run(root, 'git', 'tag', `v${version}`);
  // No later build may pass for this release.
  const [major, minor] = version.split('.');
  const next = `${major}.${Number(minor) + 1}.0`;
  setNextVersion(root, next, new Date());
  await run(root, 'git', 'commit', '--all', '--message', `Begin ${next}`);
}

async function publish(folders: readonly string[], version: string): Promise<void> {
  for (const [index, folder] of folders.entries()) {
    await run(folder, 'npm', 'publish', '--access', 'public').catch((error: Error) => {
      isWorkNeeded = true;
      const step = `${version} is tagged. Finish it by "npm publish --access public" in each of these folders`;
      throw new Error([error.message, `${step}:`, ...folders.slice(index)].join('\n'));
    });
  }
  console.log(`Published ${version}. Now push the commits and the tag: git push origin HEAD v${version}`);
}
