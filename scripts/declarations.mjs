/** Emits all declarations in one compiler run. One run per package takes ten times as long. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The folder names of all packages. */
export const folders = readdirSync(new URL('../packages', import.meta.url))
  .filter((name) => !name.startsWith('.'))
  .sort();

/** The additional entry points of packages, such as `@quorate/testkit/fast-check`. */
export const subpaths = [{ folder: 'testkit', name: 'fast-check', source: './packages/testkit/src/fast-check/index.ts' }];

/** The packages that have an entry `internal` for the other packages. */
export const withInternal = folders.filter((folder) => existsSync(new URL(`../packages/${folder}/src/internal.ts`, import.meta.url)));

/** The entry points that packages import from each other, by specifier. */
export const sources = Object.fromEntries([
  ...folders.map((folder) => [folder === 'quorate' ? folder : `@quorate/${folder}`, `./packages/${folder}/src/index.ts`]),
  ...withInternal.map((folder) => [`@quorate/${folder}/internal`, `./packages/${folder}/src/internal.ts`]),
]);

/**
 * Writes the declarations of every package to `OUT_DIR/FOLDER/src`. It does not check types; `npm
 * run typecheck` does.
 * @param {string} outDir
 */
export function writeDeclarations(outDir) {
  // Two builds may run at the same time.
  const config = `tsconfig.declarations-${process.pid}.json`;
  const options = {
    extends: './.config/tsconfig.node.json',
    compilerOptions: {
      noEmit: false,
      declaration: true,
      emitDeclarationOnly: true,
      outDir,
      rootDir: 'packages',
      noCheck: true,
      paths: Object.fromEntries(Object.entries(sources).map(([name, source]) => [name, [source]])),
    },
    include: [],
    files: [...Object.values(sources), ...subpaths.map(({ source }) => source), './.config/web.d.ts'],
  };
  writeFileSync(config, JSON.stringify(options));
  try {
    run('node_modules/typescript/bin/tsc', '-p', config);
  } finally {
    rmSync(config);
  }
}

/** Adds the names of disposal, which a user's compiler may lack. @param {string} declarations */
export function withDisposal(declarations) {
  return /AsyncDisposable|asyncDispose/.test(declarations) ? `/// <reference lib="esnext.disposable" />\n${declarations}` : declarations;
}

/** Lists a folder's files, without node_modules. @param {string} folder @returns {string[]} */
export function filesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name === 'node_modules') return [];
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesIn(path) : [path];
  });
}

/**
 * Returns the text of a declaration file with every import specifier rewritten.
 * @param {string} file @param {(specifier: string) => string} change
 */
export function withImports(file, change) {
  // Matches `from SPECIFIER`, `import SPECIFIER` and `import(SPECIFIER)`.
  return readFileSync(file, 'utf8').replace(
    /(\bfrom |\bimport |\bimport\()(['"])([^'"\n]+)\2/g,
    (_, before, quote, specifier) => before + quote + change(specifier) + quote,
  );
}

/** Runs a Node program. @param {readonly string[]} command @throws if it fails */
export function run(...command) {
  const { status } = spawnSync(process.execPath, command, { stdio: 'inherit' });
  if (status !== 0) throw new Error(`${command[0]} has failed`);
}
