/** Bundles the code for browsers. */
import { fileURLToPath } from 'node:url';
import { type BuildOptions, build } from 'esbuild';
import { asComments, noticesOf } from './notices.mjs';

const PACKAGES = new URL('../packages/', import.meta.url);

export function dashboardBundle(entry: string): Promise<string> {
  return browserBundle(new URL(`dashboard/browser/${entry}`, PACKAGES), { minify: true });
}

export function testkitBundle(entry: string): Promise<string> {
  return browserBundle(new URL(`testkit/browser/${entry}`, PACKAGES), {
    // Names are kept, so that stack traces stay readable.
    minifyWhitespace: true,
    // The shell uses a few pure functions of @quorate/system. Tree shaking drops all the rest.
    external: ['node:*', 'jks-js', 'node-forge', 'prom-client', 'ws'],
  });
}

/** Bundles a script or a style sheet. It ends with the licences of the packages that are in it. */
async function browserBundle(entry: URL, options: Pick<BuildOptions, 'minify' | 'minifyWhitespace' | 'external'>): Promise<string> {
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
