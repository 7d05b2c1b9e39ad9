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
export const embedThread = {
  name: 'embed-thread',
  setup(outer) {
    outer.onLoad({ filter: /[\\/]places[\\/]thread-code\.ts$/ }, async () => {
      program ??= threadProgram();
      return { contents: `export const code = ${JSON.stringify(await program)};`, loader: 'js' };
    });
  },
};

/** Returns the program of the server's thread as one script. */
export async function threadProgram() {
  const { outputFiles } = await build({
    entryPoints: ['packages/service/src/places/thread/main.ts'],
    absWorkingDir: fileURLToPath(new URL('..', import.meta.url)),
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
