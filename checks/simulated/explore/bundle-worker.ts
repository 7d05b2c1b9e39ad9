import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'esbuild';
import { type BundleOptions, bundle } from '../../harness/bundle.ts';

/** Bundles a program whose checks still find the files beside their sources. Returns its path. */
export function bundleWorker(entry: URL, options: Omit<BundleOptions, 'plugins'>): Promise<string> {
  return bundle(entry, { ...options, plugins: [keepPlaces] });
}

const keepPlaces: Plugin = {
  name: 'keep-places',
  setup({ onLoad, onResolve }) {
    // esbuild looks for its binary beside its own file.
    onResolve({ filter: /^esbuild$/ }, ({ path }) => ({
      path: pathToFileURL(createRequire(import.meta.url).resolve(path)).href,
      external: true,
    }));
    onLoad({ filter: /[\\/]checks[\\/].*\.ts$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      const contents = source.replaceAll('import.meta.url', () => JSON.stringify(pathToFileURL(path)));
      return contents === source ? undefined : { contents, loader: 'ts' };
    });
  },
};
