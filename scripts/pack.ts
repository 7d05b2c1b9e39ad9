import { readdirSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core';
import { run } from './run.ts';

const root = join(import.meta.dirname, '..');
const NEEDED = ['LICENSE', 'README.md', 'dist/index.js', 'dist/index.cjs', 'dist/index.d.ts', 'dist/index.d.cts'];

/** The `file:` specifier of each tarball by npm name, for `dependencies` and `overrides`. */
export type Packed = Readonly<Record<string, string>>;

/** Packs every package, and checks each tarball with publint and attw. */
export async function packAll(folder: string): Promise<Packed> {
  const packed: Record<string, string> = {};
  const homes = readdirSync(join(root, 'packages')).map((name) => join(root, 'packages', name));
  const packNext = async (): Promise<void> => {
    for (let home = homes.pop(); home !== undefined; home = homes.pop()) {
      const { name, filename } = await pack(home, folder);
      packed[name] = `file:${filename}`;
    }
  };
  await Promise.all(cpus().map(packNext));
  return packed;
}

async function pack(home: string, folder: string): Promise<{ name: string; filename: string }> {
  const packed = JSON.parse(await run(home, join(root, 'node_modules/.bin/pnpm'), 'pack', '--json', '--pack-destination', folder));
  const files = (await run(folder, 'tar', 'tzf', packed.filename)).split('\n');
  for (const needed of NEEDED)
    if (!files.includes(`package/${needed}`)) throw new Error(`${packed.name} lacks ${needed}: run npm run build first`);
  await run(home, join(root, 'scripts/node_modules/.bin/publint'), '--strict', packed.filename);
  // The attw command would load and warm up a compiler for each package.
  const analysis = await checkPackage(createPackageFromTarballData(new Uint8Array(readFileSync(packed.filename))));
  const problems = analysis.types ? analysis.problems : ['no types'];
  if (problems.length > 0) throw new Error(`attw finds fault with ${packed.name}: ${JSON.stringify(problems, null, 2)}`);
  return packed;
}
