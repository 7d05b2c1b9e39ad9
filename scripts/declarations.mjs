/** The declarations of all packages, by one run of the compiler: thirteen runs take ten times as long. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Every package that programs import, by its folder. */
export const folders = readdirSync(new URL('../packages', import.meta.url)).sort();

/** The source of every package, by its npm name. */
export const sources = Object.fromEntries(
  folders.map((folder) => [folder === 'quorate' ? folder : `@quorate/${folder}`, `./packages/${folder}/src/index.ts`]),
);

/**
 * Writes `OUT_DIR/FOLDER/src/….d.ts` for every package. Types are not checked: `npm run typecheck` does that.
 * @param {string} outDir
 */
export function writeDeclarations(outDir) {
  const config = 'tsconfig.declarations.json';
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
    files: [...Object.values(sources), './.config/web.d.ts'],
  };
  writeFileSync(config, JSON.stringify(options));
  try {
    run('node_modules/typescript/bin/tsc', '-p', config);
  } finally {
    rmSync(config);
  }
  for (const file of filesIn(outDir)) {
    const text = readFileSync(file, 'utf8');
    // Compilers know these names only if they are told to.
    if (/AsyncDisposable|asyncDispose/.test(text)) writeFileSync(file, `/// <reference lib="esnext.disposable" />\n${text}`);
  }
}

/** Lists the files below a folder. @param {string} folder @returns {string[]} */
export function filesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? filesIn(path) : [path];
  });
}

/**
 * Returns the text of a declaration with its relative and its package imports changed.
 * @param {string} file @param {(specifier: string) => string} change
 */
export function withImports(file, change) {
  // `from './x.js'`, `import './x.js'` and `import('./x.js')`.
  return readFileSync(file, 'utf8').replace(
    /(\bfrom |\bimport |\bimport\()(['"])([^'"\n]+)\2/g,
    (_, before, quote, specifier) => before + quote + change(specifier) + quote,
  );
}

/** Runs a program of Node. @param {readonly string[]} command @throws if it fails */
export function run(...command) {
  const { status } = spawnSync(process.execPath, command, { stdio: 'inherit' });
  if (status !== 0) throw new Error(`${command[0]} has failed`);
}
