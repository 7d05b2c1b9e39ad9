/** Creates projects like a user's: empty folders in which packages are installed. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Ended, run, runToEnd } from '../../scripts/run.ts';
import { versionOf } from '../../scripts/version.ts';
import { ROOT } from '../../scripts/workspace.mjs';

export type Dependencies = Readonly<Record<string, string>>;

/** Returns the path of a tarball of the working tree: that of this run of CI, or else a new one. */
export async function packInto(folder: string): Promise<string> {
  const packed = process.env['QUORATE_TARBALL'];
  if (packed) return packed;
  const file = join(folder, 'quorate.tgz');
  await run(ROOT, process.execPath, 'scripts/tarball.mjs', file);
  return file;
}

/** Installs dependencies in a new folder, and returns that. */
export async function install(folder: string, dependencies: Dependencies): Promise<string> {
  await run(createProject(folder, dependencies), 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', '--loglevel=error');
  return folder;
}

/** Makes a folder with only a package.json, and returns it. */
export function createProject(folder: string, dependencies: Dependencies = {}): string {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ private: true, dependencies }));
  return folder;
}

/** Asserts that a package's manifest has the version that `quorate --version` has printed. */
export function checkVersion(packageFolder: string, printed: string): void {
  assert.equal(/-quorate-(\S+),/.exec(printed)?.[1], versionOf(packageFolder), `the command and ${packageFolder} name one version`);
}

/** Returns the names of all packages that npm has installed in a project. */
export function packagesIn(folder: string): readonly string[] {
  const { packages } = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8'));
  return Object.keys(packages).flatMap((path) => path.replace('node_modules/', '') || []);
}

/** Returns the files below a folder that contain any of the texts. */
export function filesContaining(folder: string, texts: readonly string[]): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
    const path = join(folder, name);
    return statSync(path).isFile() && texts.some((text) => readFileSync(path).includes(text));
  });
}

/**
 * Runs an example with an empty home, and without the user's `QUORATE`. So it finds no job of an
 * earlier run. A program cannot do this for itself, because Bun reads `HOME` only at its start.
 */
export function runExample(cwd: string, command: readonly string[], timeoutMs?: number): Promise<Ended> {
  const home = mkdtempSync(join(cwd, 'home-'));
  const env = { ...process.env, HOME: home, USERPROFILE: home, QUORATE: undefined };
  // In a new home, `npx` would ask the default registry for a newer npm.
  return runToEnd(cwd, command, timeoutMs, { ...env, npm_config_update_notifier: 'false' });
}
