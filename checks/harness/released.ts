/** Builds programs with the code of an earlier release. It needs the git history and npm. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { buildSync } from 'esbuild';
import { embedding, threadProgram } from '../../scripts/embed-thread.mjs';
import { bundle } from './bundle.ts';

const ROOT = resolve(import.meta.dirname, '../..');

/** The commit of each release. */
export const RELEASES = { '0.1.0': 'be0d456', '0.2.0': '745a66e', '0.3.0': '192462b', '0.4.0': 'bca683c' } as const;

export type Release = keyof typeof RELEASES;

/** Copies the `packages` of a commit into a folder, and returns the path of the copy. */
export function releasedPackages(commit: string, folder: string): string {
  mkdirSync(folder, { recursive: true });
  execFileSync('git', ['archive', '--output', join(folder, 'release.tar'), commit, 'packages'], { cwd: ROOT });
  execFileSync('tar', ['-xf', 'release.tar', '--exclude', 'tsconfig.json'], { cwd: folder });
  return join(folder, 'packages');
}

/**
 * Bundles a program with the packages of a commit.
 *
 * @param program a path below that commit's `packages`, or a file of the working tree.
 */
export function releasedProgram(commit: string, program: string | URL, folder: string): Promise<string> {
  const packages = releasedPackages(commit, folder);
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
