/**
 * Makes a release: gives every package the version of CHANGELOG.md's unreleased note, commits,
 * tags, and publishes.
 *
 * `--dry-run` only builds and checks the packages, and leaves the repository unchanged.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { packAll } from './pack.ts';
import { publishable } from './publishable.ts';
import { run } from './run.ts';

const root = join(import.meta.dirname, '..');
const { values } = parseArgs({ options: { 'dry-run': { type: 'boolean', default: false }, repository: { type: 'string' } } });
const dryRun = values['dry-run'];
const address = values.repository ?? JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).repository;

if (typeof address !== 'string' || !address.startsWith('https://'))
  throw new Error('name the address of the repository: --repository https://…, or "repository" in package.json');
if ((await run(root, 'git', 'status', '--porcelain')) !== '') throw new Error('commit or remove your changes first');

const work = mkdtempSync(join(tmpdir(), 'quorate-release-'));
try {
  const version = moveVersion();
  await run(root, process.execPath, 'scripts/build.mjs');
  const folders = await publishable(await packAll(work), { folder: work, address, version });
  for (const folder of folders) {
    const said = await run(folder, 'npm', 'publish', '--access', 'public', '--dry-run');
    // npm drops fields that it considers invalid, such as `bin`, and publishes anyway.
    if (said.includes('auto-corrected')) throw new Error(said);
    console.log(`can be published: ${folder.slice(work.length + 1)} ${version}`);
  }
  if (!dryRun) await publish(folders, version);
} finally {
  rmSync(work, { recursive: true, force: true });
  if (dryRun) await run(root, 'git', 'restore', '.');
}

async function publish(folders: readonly string[], version: string): Promise<void> {
  await run(root, 'git', 'commit', '--all', '--message', `Release ${version}`);
  await run(root, 'git', 'tag', `v${version}`);
  for (const folder of folders) await run(folder, 'npm', 'publish', '--access', 'public');
  console.log(`Published ${version}. Now push the commit and its tag: git push origin HEAD v${version}`);
}

/** Writes the version of the unreleased note wherever a version stands, and returns it. */
function moveVersion(): string {
  const unreleased = /^## (\d+\.\d+\.\d+) \(unreleased\)$/m;
  const version = unreleased.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8'))?.[1];
  if (version === undefined) throw new Error('there is nothing to release: CHANGELOG.md has no heading like "## 1.2.3 (unreleased)"');
  replaceIn('CHANGELOG.md', unreleased, `## ${version}`);
  for (const name of readdirSync(join(root, 'packages'))) replaceIn(`packages/${name}/package.json`, /(?<="version": ")[^"]+/, version);
  replaceIn('packages/node/src/monitoring/server-version.ts', /(?<=-quorate-)[^']+/, version);
  return version;
}

function replaceIn(file: string, pattern: RegExp, replacement: string): void {
  const text = readFileSync(join(root, file), 'utf8');
  if (!pattern.test(text)) throw new Error(`${file} has no version that matches ${pattern}`);
  writeFileSync(join(root, file), text.replace(pattern, replacement));
}
