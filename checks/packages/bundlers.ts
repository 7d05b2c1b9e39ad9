/** Bundles and minifies programs with esbuild and webpack, and runs them elsewhere. */
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { run } from '../../scripts/run.ts';
import { publicSpecifiers } from '../../scripts/workspace.mjs';

const root = join(import.meta.dirname, '../..');

/** Writes the bundle of `entry` into the folder `out`, and returns the name of its main file. */
type Bundler = (entry: string, out: string) => Promise<string>;

const esbuild =
  (format: 'cjs' | 'esm'): Bundler =>
  async (entry, out) => {
    const name = format === 'cjs' ? 'main.cjs' : 'main.mjs';
    const { warnings } = await build({
      entryPoints: [entry],
      bundle: true,
      minify: true,
      platform: 'node',
      format,
      outfile: join(out, name),
    });
    if (warnings.length > 0) throw new Error(`esbuild warns: ${warnings[0]?.text}`);
    return name;
  };

const webpack: Bundler = async (entry, out) => {
  const compile = promisify(createRequire(entry)('webpack'));
  const stats = await compile({ mode: 'production', target: 'node', entry, output: { path: out } });
  if (stats.hasErrors()) throw new Error(stats.toString('errors-only'));
  return 'main.js';
};

/** Each bundler, with the format of the program that it gets. */
export const BUNDLERS: Readonly<Record<string, readonly [Bundler, 'mjs' | 'cjs']>> = {
  'esbuild, CommonJS': [esbuild('cjs'), 'mjs'],
  'esbuild, CommonJS from CommonJS': [esbuild('cjs'), 'cjs'],
  'esbuild, ESM': [esbuild('esm'), 'mjs'],
  webpack: [webpack, 'mjs'],
};

/**
 * Tries a program that imports every entry point, and uses all that is loaded on demand.
 *
 * @param folder a project in which `quorate`, `fast-check` and, if needed, `webpack` are installed.
 * @param elsewhere a folder from which no `node_modules` can be reached.
 */
export async function tryBundler(folder: string, elsewhere: string, bundlerName: string): Promise<void> {
  const [bundler, format] = BUNDLERS[bundlerName] ?? assert.fail(`no such bundler is known: ${bundlerName}`);
  const source = mkdtempSync(join(folder, 'program-'));
  const names = publicSpecifiers.map((name) => JSON.stringify(name));
  cpSync(join(import.meta.dirname, 'use-entries.mjs'), join(source, 'use-entries.mjs'));
  const load = {
    mjs: names.map((name, index) => `import * as entry${index} from ${name};`),
    cjs: names.map((name, index) => `const entry${index} = require(${name});`),
  };
  const entries = names.map((name, index) => `${name}: entry${index}`).join(', ');
  const program = join(source, `program.${format}`);
  writeFileSync(program, [...load[format], `import('./use-entries.mjs').then(({ useEntries }) => useEntries({ ${entries} }));`].join('\n'));
  const out = mkdtempSync(join(elsewhere, 'bundle-'));
  cpSync(join(root, 'packages/system/test/java-key-stores'), join(out, 'stores'), { recursive: true });
  const unbundled = "import { traceHashes } from './use-entries.mjs'; console.log(traceHashes(await import('quorate/testkit')));";
  const hashes = await run(source, process.execPath, '--input-type=module', '--eval', unbundled);
  assert.match(await run(out, process.execPath, await bundler(program, out)), new RegExp(`${hashes}all parts work\n$`));
}

/** Tries only the stores, because webpack takes a minute to minify every entry point. */
export async function tryStoresInWebpack(folder: string, elsewhere: string): Promise<void> {
  const [source, out] = [mkdtempSync(join(folder, 'program-')), mkdtempSync(join(elsewhere, 'bundle-'))];
  cpSync(join(import.meta.dirname, 'use-entries.mjs'), join(source, 'use-entries.mjs'));
  const lines = [
    "import { defineMachine } from 'quorate/machine';",
    "import { connect, startMachine, startServer } from 'quorate/node';",
    "import { useStores } from './use-entries.mjs';",
    "useStores({ connect, startMachine, startServer }, { defineMachine }).then(() => console.log('the stores work'));",
  ];
  writeFileSync(join(source, 'program.mjs'), lines.join('\n'));
  assert.match(await run(out, process.execPath, await webpack(join(source, 'program.mjs'), out)), /the stores work/);
}

/**
 * Tries the server's thread and stores on another engine: installed, and in a bundle of Bun.
 *
 * @param folder a project in which `quorate` and `bun` are installed.
 * @param engine the command that runs a program.
 */
export async function tryEngine(folder: string, elsewhere: string, name: string, engine: readonly string[]): Promise<void> {
  const [program, bundled] = [join(folder, name, 'main.mjs'), join(elsewhere, 'main.mjs')];
  cpSync(join(import.meta.dirname, 'use-entries.mjs'), join(folder, name, 'use-entries.mjs'));
  const imports = ['service', 'client', 'node', 'machine'].map((entry) => `import * as ${entry} from 'quorate/${entry}';`);
  const uses = ['await useThread(service, client);', 'await useStores(node, machine);'];
  writeFileSync(program, [...imports, "import { useStores, useThread } from './use-entries.mjs';", ...uses].join('\n'));
  await run(folder, 'npx', 'bun', 'build', '--target=node', '--minify', `--outfile=${bundled}`, program);
  for (const file of [program, bundled]) await run(mkdtempSync(join(elsewhere, 'run-')), ...engine, file);
}
