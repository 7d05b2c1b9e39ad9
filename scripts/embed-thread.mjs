import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { banner } from './banner.mjs';
import { directImports } from './direct-imports.mjs';
import { manifestIn, ROOT, sourcesOf } from './workspace.mjs';

/** The module that the program replaces. */
export const THREAD_CODE = /[\\/]thread-code\.ts$/;

/** The thread's main module: today, and in the releases that checks build. */
const MAINS = ['packages/node/src/embedded/threads/main.ts', 'packages/service/src/places/thread/main.ts'];

/**
 * The program, which all bundles of this process share.
 * @type {ReturnType<typeof buildThread> | undefined}
 */
let shared;

/** Returns the program of this repository's thread, and what it is made of. */
export function sharedThread() {
  shared ??= buildThread(ROOT);
  return shared;
}

/**
 * Replaces packages/node/src/embedded/threads/thread-code.ts by the whole program of the server's
 * thread, as a string. A separate file would be left behind by a user's bundler.
 * @type {import('esbuild').Plugin}
 */
export const embedThread = embedding(threadProgram);

/**
 * Returns a plugin like `embedThread` for another program.
 * @param {() => ReturnType<typeof threadProgram>} programOf
 * @returns {import('esbuild').Plugin}
 */
export function embedding(programOf) {
  return {
    name: 'embed-thread',
    setup(outer) {
      outer.onLoad({ filter: THREAD_CODE }, async () => ({
        contents: `export const code = ${JSON.stringify(await programOf())};`,
        loader: 'js',
      }));
    },
  };
}

/**
 * Returns the program of the server's thread as one script.
 * @param {string} [root] the folder that has `packages`, if it is not this repository.
 */
export async function threadProgram(root) {
  return (await (root === undefined ? sharedThread() : buildThread(root))).outputFiles[0]?.text ?? '';
}

/** @param {string} root */
function buildThread(root) {
  const { dependencies, peerDependencies } = manifestIn(ROOT);
  return build({
    entryPoints: MAINS.filter((path) => existsSync(join(root, path))),
    absWorkingDir: root,
    format: 'cjs',
    platform: 'node',
    target: 'es2022',
    bundle: true,
    alias: sourcesOf(),
    // esbuild initializes lazily whatever an `import()` reaches, and V8 then sees no constants in
    // it. Through the indexes, that would be the whole server.
    plugins: root === ROOT ? [directImports()] : [],
    // Each process keeps this text. Names stay, so that a stack trace can be read.
    minifySyntax: true,
    minifyWhitespace: true,
    lineLimit: 200,
    // A copy in a string would be out of the reach of `npm update` and `npm audit`.
    external: Object.keys({ ...dependencies, ...peerDependencies }),
    // A script's own `require` would look for them in the working directory.
    banner: { js: `${banner.js} ((require) => {` },
    footer: { js: '})(require("node:module").createRequire(require("node:worker_threads").workerData.installedAt ?? process.execPath));' },
    metafile: true,
    write: false,
  });
}
