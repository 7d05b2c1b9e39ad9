import { readFileSync } from 'node:fs';
import { banner } from './banner.mjs';
import { sources } from './declarations.mjs';
import { directImports } from './direct-imports.mjs';

/**
 * Bundles the `quorate` command with the code of all packages that it uses, so that it starts
 * sooner. Parts that are loaded on demand, and third-party libraries, stay separate.
 * @param {string} outdir the output folder, relative to the repository.
 * @param {import('esbuild').CommonOptions} [settings]
 */
export async function buildCommand(outdir, settings) {
  const { build } = await import('esbuild');
  const { metafile } = await build({
    ...settings,
    entryPoints: ['packages/cli/src/bin.ts'],
    outdir,
    chunkNames: 'command/[name]-[hash]',
    format: 'esm',
    platform: 'node',
    target: 'es2022',
    bundle: true,
    banner,
    loader: { '.cjs': 'copy' },
    // Through the index of `node`, the bundle would get chunks for the places of `openEnsemble`.
    plugins: [directImports],
    splitting: true,
    metafile: true,
    alias: sources,
    external: Object.keys(JSON.parse(readFileSync('package.json', 'utf8')).dependencies),
  });
  return metafile;
}
