/**
 * Builds the root package into `dist`. It combines all packages of the workspace: `quorate` is the
 * main export, and the others are subpaths such as `quorate/node`.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { banner } from './banner.mjs';
import { buildCommand } from './build-command.mjs';
import { filesIn, folders, sources, subpaths, withImports, writeDeclarations } from './declarations.mjs';
import { directImports } from './direct-imports.mjs';
import { embedThread } from './embed-thread.mjs';
import { writeNotices } from './notices.mjs';

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

rmSync('dist', { recursive: true, force: true });
await writeNotices('dist', [await buildCode(), await buildCommand('dist/esm')]);
buildTypes();

async function buildCode() {
  const { build, transform } = await import('esbuild');
  const { dependencies, peerDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const { metafile } = await build({
    entryPoints: {
      ...Object.fromEntries(folders.map((name) => [name, `packages/${name}/src/index.ts`])),
      ...Object.fromEntries(subpaths.map(({ folder, name, source }) => [`${folder}-${name}`, source])),
    },
    outdir: 'dist/esm',
    format: 'esm',
    platform: 'node',
    target: 'es2022',
    bundle: true,
    banner,
    loader: { '.cjs': 'copy' },
    plugins: [embedThread, directImports],
    splitting: true,
    metafile: true,
    alias: sources,
    external: Object.keys({ ...dependencies, ...peerDependencies }),
  });
  mkdirSync('dist/cjs');
  writeFileSync('dist/cjs/package.json', '{ "type": "commonjs" }\n');
  for (const file of readdirSync('dist/esm')) {
    const { code } = await transform(readFileSync(`dist/esm/${file}`, 'utf8'), {
      format: 'cjs',
      platform: 'node',
      target: 'es2022',
      // Jest cannot run `import()` in CommonJS.
      supported: { 'dynamic-import': false },
    });
    writeFileSync(`dist/cjs/${file}`, code);
  }
  return metafile;
}

/** Writes the declarations twice, because TypeScript infers ESM or CommonJS from the folder. */
function buildTypes() {
  const types = 'dist/esm/types';
  writeDeclarations(types);
  for (const file of filesIn(types)) {
    const text = withImports(file, (specifier) => {
      if (sources[specifier] === undefined) return specifier;
      const path = relative(dirname(file), join(types, sources[specifier].replace('./packages/', '').replace(/ts$/, 'js')));
      // A specifier has slashes on Windows, too.
      return (path.startsWith('.') ? path : `./${path}`).replaceAll(sep, '/');
    });
    writeFileSync(file, text);
  }
  mkdirSync('dist/cjs/types');
  cpSync(types, 'dist/cjs/types', { recursive: true });
}
