/**
 * Makes the build from which development runs. Node loads its few dozen chunks much sooner than a
 * thousand modules.
 *
 * Tests import single files too, and must get the same classes as from a package's entry point.
 * So each package has one more entry point, which exports the values of all its files.
 * `stand-ins.json` has a module for each file, which takes that file's values from the build.
 *
 * A build lies in `node_modules/.cache/builds`, under a digest of its sources, so it cannot be
 * stale. One that is unused for a day is removed. Stack traces name the lines of the sources. An
 * import of a single file loads its whole package, also the parts that load only on demand.
 */
import { statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { folderOf, makeOnce } from './cache.mjs';
import { embedThread, writeThreads } from './embed-thread.mjs';
import { buildInputs } from './source-build.mjs';
import { entries, filesIn, folders, ROOT, sourcesOf } from './workspace.mjs';

/** @satisfies {import('esbuild').BuildOptions} */
const OPTIONS = {
  absWorkingDir: ROOT,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
};

/** The module that stands in for each source, by its path. @type {Record<string, string>} */
const standIns = Object.fromEntries(entries.map(({ name, source }) => [resolve(ROOT, source), `export * from 'build:${name}.mjs';`]));

try {
  const timesBefore = changeTimes();
  await makeOnce(folderOf(buildInputs()), async (draft) => {
    const wholePackages = new Map();
    for (const folder of folders) wholePackages.set(folder, await wholePackage(folder));
    await bundle(wholePackages, draft);
    await writeThreads(draft);
    writeFileSync(join(draft, 'stand-ins.json'), JSON.stringify(standIns));
    // If a file was saved meanwhile, the build may not be what its name says.
    return changeTimes() === timesBefore;
  });
} catch (error) {
  // esbuild has printed what is wrong with a source.
  if (!(error instanceof Error && 'errors' in error)) throw error;
  process.exitCode = 1;
}

function changeTimes() {
  return String(buildInputs().map((file) => [file, statSync(file).ctimeMs]));
}

/**
 * Returns a module that exports all values of a package, and adds the stand-ins of their files.
 * The other files are programs or have only types, and are compiled one by one.
 * @param {string} folder
 */
async function wholePackage(folder) {
  const entryPoints = filesIn(join(ROOT, 'packages', folder, 'src')).filter((file) => file.endsWith('.ts') && !(file in standIns));
  const { metafile } = await build({ ...OPTIONS, entryPoints, outdir: 'unwritten', metafile: true, write: false });
  const lines = Object.values(metafile.outputs).flatMap(({ entryPoint = '', exports }, index) => {
    if (exports.length === 0) return [];
    const file = resolve(ROOT, entryPoint);
    standIns[file] = `export { ${exports.map((name) => `${name}$${index} as ${name}`)} } from 'build:${folder}-whole.mjs';`;
    return `export { ${exports.map((name) => `${name} as ${name}$${index}`)} } from ${JSON.stringify(file)};`;
  });
  return lines.join('\n');
}

/**
 * @param {ReadonlyMap<string, string>} wholePackages by their folders.
 * @param {string} outdir
 */
function bundle(wholePackages, outdir) {
  /** @type {import('esbuild').Plugin} */
  const plugin = {
    name: 'sources',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^whole:/ }, ({ path }) => ({ namespace: 'whole', path: path.slice('whole:'.length) }));
      onLoad({ filter: /./, namespace: 'whole' }, ({ path }) => ({ contents: wholePackages.get(path) ?? '', resolveDir: ROOT }));
      onResolve({ filter: /\.cjs$/ }, ({ path, resolveDir }) => ({ path: pathToFileURL(resolve(resolveDir, path)).href, external: true }));
    },
  };
  return build({
    ...OPTIONS,
    entryPoints: [
      ...entries.map(({ name, source }) => ({ in: source, out: name })),
      ...folders.map((folder) => ({ in: `whole:${folder}`, out: `${folder}-whole` })),
    ],
    outdir,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    splitting: true,
    alias: sourcesOf(),
    packages: 'external',
    sourcemap: 'linked',
    sourcesContent: false,
    plugins: [plugin, embedThread],
  });
}
