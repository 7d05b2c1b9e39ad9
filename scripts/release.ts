/**
 * Makes a release: updates the version and CHANGELOG.md from the changesets, commits, tags, and
 * publishes every package.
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
  const version = await moveVersion();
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

/** Bumps all versions and moves the changesets into CHANGELOG.md. Returns the new version. */
async function moveVersion(): Promise<string> {
  const folder = join(root, '.changeset');
  const names = readdirSync(folder).filter((name) => name.endsWith('.md') && name !== 'README.md');
  if (names.length === 0) throw new Error('there is nothing to release: no changeset was written since the last release');
  const changes = names.map((name) =>
    readFileSync(join(folder, name), 'utf8')
      .replace(/^---\n[^]*?\n---\n/, '')
      .trim(),
  );
  await run(root, join(root, 'node_modules/.bin/changeset'), 'version');
  const { version } = JSON.parse(readFileSync(join(root, 'packages/quorate/package.json'), 'utf8'));
  const log = join(root, 'CHANGELOG.md');
  const section = `## ${version}\n\n${changes.map((change) => `- ${change.replaceAll('\n', '\n  ')}`).join('\n')}\n\n`;
  writeFileSync(
    log,
    readFileSync(log, 'utf8').replace(/^## /m, () => `${section}## `),
  );
  return version;
}
