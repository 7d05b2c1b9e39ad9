/** Builds ES modules, CommonJS and declarations for every package, into `packages/NAME/dist`. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, transform } from 'esbuild';
import { banner } from './banner.mjs';
import { buildCommand } from './build-command.mjs';
import { folders, subpaths, withDisposal, withImports, withInternal, writeDeclarations } from './declarations.mjs';
import { embedThread } from './embed-thread.mjs';
import { writeNotices } from './notices.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

const declarations = 'node_modules/.cache/declarations';
rmSync(declarations, { recursive: true, force: true });
writeDeclarations(declarations);
await Promise.all(folders.map(buildPackage));

/** @param {string} folder */
async function buildPackage(folder) {
  const home = join('packages', folder);
  const { dependencies, peerDependencies } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'));
  const imported = ['index', ...subpaths.filter((subpath) => subpath.folder === folder).map(({ name }) => `${name}/index`)];
  const hasInternal = withInternal.includes(folder);
  if (hasInternal) imported.push('internal');
  /** @type {import('esbuild').BuildOptions} */
  const options = {
    bundle: true,
    banner,
    loader: { '.cjs': 'copy' },
    plugins: [embedThread],
    platform: 'node',
    target: 'es2022',
    // Development dependencies are bundled.
    external: Object.keys({ ...dependencies, ...peerDependencies }),
    outdir: join(home, 'dist'),
  };
  rmSync(join(home, 'dist'), { recursive: true, force: true });
  const entryPoints = imported.map((name) => join(home, 'src', `${name}.ts`));
  const { metafile } = await build({ ...options, entryPoints, format: 'esm', splitting: true, metafile: true });
  const common = await build({
    ...options,
    entryPoints,
    metafile: true,
    format: 'cjs',
    outExtension: { '.js': '.cjs' },
    // Jest cannot run `import()` in CommonJS.
    supported: { 'dynamic-import': false },
  });
  if (hasInternal) {
    // CommonJS has no shared chunks, and each class must exist once. So one entry loads the other.
    const names = metafile.outputs[`packages/${folder}/dist/index.js`]?.exports;
    const { code } = await transform(`export { ${names} } from './internal.cjs';`, { format: 'cjs', platform: 'node' });
    writeFileSync(join(home, 'dist/index.cjs'), code);
  }
  const command = folder === 'cli' ? [await buildCommand('packages/cli/dist')] : [];
  await writeNotices(join(home, 'dist'), [metafile, common.metafile, ...command]);
  copyDeclarations(join(declarations, folder, 'src'), join(home, 'dist'), imported);
}

/**
 * Copies the declarations that the entries import, directly or not, as ESM and as CommonJS.
 * @param {string} from
 * @param {string} to
 * @param {readonly string[]} entries
 */
function copyDeclarations(from, to, entries) {
  const reached = new Set(entries.map((name) => join(from, `${name}.d.ts`)));
  for (const file of reached) {
    const target = join(to, relative(from, file));
    mkdirSync(dirname(target), { recursive: true });
    const esm = withImports(file, (specifier) => {
      if (specifier.startsWith('.')) reached.add(join(dirname(file), specifier.replace(/\.js$/, '.d.ts')));
      return specifier;
    });
    writeFileSync(target, withDisposal(esm));
    const cjs = withImports(file, (specifier) => (specifier.startsWith('.') ? specifier.replace(/\.js$/, '.cjs') : specifier));
    writeFileSync(target.replace(/\.ts$/, '.cts'), withDisposal(cjs));
  }
}
