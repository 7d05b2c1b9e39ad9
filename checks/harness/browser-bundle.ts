import { fileURLToPath } from 'node:url';
import { type BuildOptions, build } from 'esbuild';
import { asComments, noticesOf } from '../../scripts/notices.mjs';

/** Bundles a script or a style sheet. It ends with the licences of the packages that are in it. */
export async function browserBundle(entry: URL, options: Pick<BuildOptions, 'minify' | 'minifyWhitespace' | 'external'>): Promise<string> {
  const { outputFiles, metafile } = await build({
    entryPoints: [fileURLToPath(entry)],
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    target: 'es2022',
    conditions: ['@quorate/source'],
    ...options,
  });
  return outputFiles.map(({ text }) => text).join('') + asComments(await noticesOf([metafile]));
}
