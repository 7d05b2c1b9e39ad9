/** Projects of users: empty folders in which packages are installed. */
import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Packed } from '../../scripts/pack.ts';
import { run } from '../../scripts/run.ts';

export interface Project {
  readonly folder: string;
  /** How long the installation has taken. */
  readonly seconds: number;
}

/** Installs these packages in a new folder. Packages of ours are taken from `packed`. */
export async function install(folder: string, dependencies: Readonly<Record<string, string>>, packed: Packed = {}): Promise<Project> {
  mkdirSync(folder, { recursive: true });
  // Every package names the others by version; `overrides` makes these the files just packed.
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ private: true, dependencies, overrides: packed }));
  const begun = performance.now();
  await run(folder, 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', '--loglevel=error');
  return { folder, seconds: Math.round((performance.now() - begun) / 1000) };
}

/** Returns how many packages are installed, and how large they are. */
export function sizeOf({ folder }: Project): { packages: number; megabytes: number } {
  const files = readdirSync(join(folder, 'node_modules'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const bytes = files.reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
  // A package.json below dist only says of which kind the files beside it are.
  const packages = files.filter(({ parentPath, name }) => name === 'package.json' && /node_modules\/(@[^/]+\/)?[^/]+$/.test(parentPath));
  return { packages: packages.length, megabytes: Math.round(bytes / 1e5) / 10 };
}
