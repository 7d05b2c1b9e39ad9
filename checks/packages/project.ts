/** Creates projects like a user's: empty folders in which packages are installed. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Packed } from '../../scripts/pack.ts';
import { run } from '../../scripts/run.ts';
import { versionOf } from '../../scripts/version.ts';

export interface Project {
  readonly folder: string;
  /** How long the installation has taken. */
  readonly seconds: number;
}

/** Installs dependencies in a new folder. Quorate's packages come from `packed`. */
export async function install(folder: string, dependencies: Readonly<Record<string, string>>, packed: Packed = {}): Promise<Project> {
  mkdirSync(folder, { recursive: true });
  // Our packages depend on each other by version. `overrides` redirects that to the tarballs.
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ private: true, dependencies, overrides: packed }));
  const begun = performance.now();
  await run(folder, 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', '--loglevel=error');
  return { folder, seconds: Math.round((performance.now() - begun) / 1000) };
}

/** Asserts that a package's manifest has the version that `quorate --version` has printed. */
export function checkVersion(packageFolder: string, printed: string): void {
  assert.equal(/-quorate-(\S+),/.exec(printed)?.[1], versionOf(packageFolder), `the command and ${packageFolder} name one version`);
}

/** Returns how many packages and files are in a folder, and how large they are. */
export function sizeOf(folder: string): { packages: number; files: number; megabytes: number } {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const bytes = files.reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
  // Skip a package.json under dist, which only declares the module type.
  const packages = files.filter(({ parentPath, name }) => name === 'package.json' && /node_modules\/(@[^/]+\/)?[^/]+$/.test(parentPath));
  return { packages: packages.length, files: files.length, megabytes: Math.round(bytes / 1e5) / 10 };
}
