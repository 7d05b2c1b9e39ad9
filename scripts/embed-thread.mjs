import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { banner } from './banner.mjs';
import { sources } from './declarations.mjs';

/**
 * The program, which all bundles of this process share.
 * @type {ReturnType<typeof threadProgram> | undefined}
 */
let program;

/**
 * Replaces packages/service/src/places/thread-code.ts by the whole program of the server's thread,
 * as a string. A separate file would be left behind by a user's bundler.
 * @type {import('esbuild').Plugin}
 */
export const embedThread = embedding(() => (program ??= threadProgram()));

/**
 * Returns a plugin like `embedThread` for another program.
 * @param {() => ReturnType<typeof threadProgram>} programOf
 * @returns {import('esbuild').Plugin}
 */
export function embedding(programOf) {
  return {
    name: 'embed-thread',
    setup(outer) {
      outer.onLoad({ filter: /[\\/]places[\\/]thread-code\.ts$/ }, async () => ({
        contents: `export const code = ${JSON.stringify(await programOf())};`,
        loader: 'js',
      }));
    },
  };
}

/**
 * Returns the program of the server's thread as one script.
 * @param {string} root the folder that has `packages`.
 */
export async function threadProgram(root = fileURLToPath(new URL('..', import.meta.url))) {
  const { outputFiles } = await build({
    entryPoints: ['packages/service/src/places/thread/main.ts'],
    absWorkingDir: root,
    format: 'cjs',
    platform: 'node',
    target: 'es2022',
    bundle: true,
    banner,
    alias: sources,
    // Names and lines stay, so that a stack trace can be read.
    minifySyntax: true,
    // Key stores are read by the service's thread.
    external: ['jks-js', 'node-forge'],
    write: false,
  });
  return outputFiles[0]?.text;
}
