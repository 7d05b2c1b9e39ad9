/** Builds programs with the code of an earlier release. It needs the git history and npm. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import { embedding, threadProgram } from '../../scripts/embed-thread.mjs';
import { bundle } from './bundle.ts';
import { commitOf } from './release-table.ts';

const ROOT = resolve(import.meta.dirname, '../..');

/**
 * Copies the `packages` of a release or a commit into a folder, and returns the path of the copy.
 * @throws RangeError if git does not have them.
 */
export function releasedPackages(revision: string, folder: string): string {
  mkdirSync(folder, { recursive: true });
  const archive = ['archive', '--output', join(folder, 'release.tar'), commitOf(revision), 'packages'];
  const { status, error, stderr } = spawnSync('git', archive, { cwd: ROOT, encoding: 'utf8' });
  if (status !== 0) {
    const step = 'This check needs the git history. In a shallow clone, run `git fetch --unshallow`.';
    throw new RangeError(`git cannot read the sources of ${revision}: ${error?.message ?? stderr.trim()}\n${step}`);
  }
  execFileSync('tar', ['-xf', 'release.tar', '--exclude', 'tsconfig.json'], { cwd: folder });
  return join(folder, 'packages');
}

/**
 * Bundles a program with the packages of a release or a commit.
 *
 * @param program a path below those `packages`, or a file of the working tree.
 * @param adapt may edit the copy of those `packages`.
 */
export function releasedProgram(
  revision: string,
  program: string | URL,
  folder: string,
  adapt?: (packages: string) => void,
): Promise<string> {
  const packages = releasedPackages(revision, folder);
  adapt?.(packages);
  mkdirSync(join(packages, 'node_modules/@quorate'), { recursive: true });
  const libraries: [string, string][] = [];
  for (const directory of readdirSync(packages).filter((name) => name !== 'node_modules')) {
    const { name, dependencies = {}, devDependencies = {} } = JSON.parse(readFileSync(join(packages, directory, 'package.json'), 'utf8'));
    symlinkSync(join(packages, directory), join(packages, 'node_modules', name));
    // A release has this library built in, so it is no dependency.
    const builtIn = Object.entries<string>(devDependencies).filter(([library]) => ['@noble/hashes', 'msgpackr'].includes(library));
    libraries.push(...builtIn, ...Object.entries<string>(dependencies).filter(([, range]) => !range.startsWith('workspace:')));
  }
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies: Object.fromEntries(libraries) }));
  execFileSync('npm', ['install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder });
  const entry = join(packages, typeof program === 'string' ? program : 'program.ts');
  if (typeof program !== 'string')
    buildSync({
      entryPoints: [fileURLToPath(program)],
      outfile: entry,
      bundle: true,
      packages: 'external',
      platform: 'node',
      format: 'esm',
    });
  // Without this plugin, the server's thread would run the code of the working tree.
  return bundle(pathToFileURL(entry), { folder, plugins: [embedding(() => threadProgram(folder))] });
}
