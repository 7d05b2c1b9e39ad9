/**
 * Makes a release: builds and checks every package, commits and tags the version, begins the next
 * one, and publishes. If it stops after its first commit, the same command goes on from there.
 *
 * `--dry-run` only builds and checks the packages, and leaves the repository unchanged.
 * `--explored` confirms that this commit has passed an hour of new seeds.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { lintTarball } from './lint-tarball.ts';
import { packRelease } from './release-packages.mjs';
import { run, runToEnd } from './run.ts';
import { markReleased, setNextVersion, versionOf } from './version.ts';

/** A release that is committed. */
interface Release {
  readonly version: string;
  readonly commit: string;
  /** The names of the packages and of their tarballs, each after its dependencies. */
  readonly packages: readonly { readonly name: string; readonly file: string }[];
}

const root = join(import.meta.dirname, '..');
const { values } = parseArgs({
  options: {
    'dry-run': { type: 'boolean', default: false },
    explored: { type: 'boolean', default: false },
    repository: { type: 'string' },
  },
});

/** The folder with the record of an unfinished release, and its unpublished tarballs. */
const work = join(await git('rev-parse', '--absolute-git-dir'), 'quorate-release');
const record = join(work, 'release.json');

if ((await git('status', '--porcelain')) !== '') throw new Error('commit or remove your changes first');
process.on('SIGINT', () => process.exit(130));
process.on('exit', restoreFiles).on('exit', cleanUp);

if (!existsSync(record)) await begin();
else if (values['dry-run']) throw new Error('a release is unfinished, so no other can be tried');
if (!values['dry-run']) await finish(JSON.parse(readFileSync(record, 'utf8')));

async function begin(): Promise<void> {
  const address = values.repository ?? JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).repository;
  if (typeof address !== 'string' || !address.startsWith('https://'))
    throw new Error('name the address of the repository: --repository https://…, or "repository" in package.json');
  if (!values.explored) {
    const demand = 'a release needs an hour of new seeds: run `npm run check explore -- --minutes 60`, and add --explored if it passes';
    if (!values['dry-run']) throw new Error(demand);
    console.warn(demand);
  }
  const version = markReleased(root, new Date());
  mkdirSync(work, { recursive: true });
  const packed = Object.entries(await packRelease(work, address));
  for (const [name, path] of packed) {
    await lintTarball(path);
    console.log(`can be published: ${name} ${version}`);
  }
  if (values['dry-run']) return;
  await git('commit', '--all', '--message', `Release ${version}`);
  const packages = packed.map(([name, path]) => ({ name, file: basename(path) }));
  writeFileSync(record, JSON.stringify({ version, commit: await git('rev-parse', 'HEAD'), packages } satisfies Release));
}

/** Takes each step that an earlier call has not taken. */
async function finish({ version, commit, packages }: Release): Promise<void> {
  if ((await runToEnd(root, ['git', 'merge-base', '--is-ancestor', commit, 'HEAD'])).status !== 0)
    throw new Error(`this branch lacks ${commit}, from which ${version} was built: go back to it, or delete ${work} to begin anew`);
  if ((await git('tag', '--list', `v${version}`, '--points-at', commit)) === '') await git('tag', `v${version}`, commit);
  // No later build may pass for this release.
  if (versionOf(root) === version) {
    const [major, minor] = version.split('.');
    const next = `${major}.${Number(minor) + 1}.0`;
    setNextVersion(root, next, new Date());
    await git('commit', '--all', '--message', `Begin ${next}`);
  }
  // Publishing may take long, and what is edited meanwhile must stay.
  process.off('exit', restoreFiles);
  for (const { name, file } of packages) if (existsSync(join(work, file))) await publish(`${name}@${version}`, file);
  rmSync(record);
  console.log(`Published ${version}. Now push the commits and the tag: git push origin HEAD v${version}`);
}

async function publish(spec: string, file: string): Promise<void> {
  if (!(await isPublished(spec, file))) {
    // npm asks for a second factor only if both its input and its output are a terminal.
    const options = { cwd: work, stdio: 'inherit', shell: process.platform === 'win32' } as const;
    const { status, error } = spawnSync('npm', ['publish', `./${file}`, '--access', 'public'], options);
    if (status !== 0) throw error ?? new Error(`npm has not published ${spec}, and says why above`);
  }
  rmSync(join(work, file));
}

/** Returns true if the registry has these very bytes. Its answer to them may have been lost. */
async function isPublished(spec: string, file: string): Promise<boolean> {
  const { text } = await runToEnd(work, ['npm', 'view', spec, 'dist.integrity']);
  const bytes = readFileSync(join(work, file));
  return text.includes(createHash('sha512').update(bytes).digest('base64'));
}

function restoreFiles(): void {
  spawnSync('git', ['restore', '.'], { cwd: root, stdio: 'inherit' });
}

function cleanUp(): void {
  if (existsSync(record)) console.error('The release is unfinished. To go on with it: npm run release');
  else rmSync(work, { recursive: true, force: true });
}

async function git(...args: readonly string[]): Promise<string> {
  return (await run(root, 'git', ...args)).trim();
}
