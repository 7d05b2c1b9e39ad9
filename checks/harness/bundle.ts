/**
 * Bundles a program and the package sources into one file. A bundle runs faster than the sources,
 * and can contain a mutant.
 */
import { rmSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin } from 'esbuild';
import { embedding, type ThreadName } from '../../scripts/embed-thread.mjs';
import { sourceBuild } from '../../scripts/source-build.mjs';
import type { Mutant } from './mutant.ts';
import { patchedFiles, StaleMutants } from './patch.ts';

export interface BundleOptions {
  /** The output folder. */
  readonly folder: string;
  /** The bug to inject. */
  readonly mutant?: Mutant | undefined;
  readonly plugins?: readonly Plugin[];
}

const RETRIES = 5;

/** Runs a task with a temporary folder, which is removed when the task or this process ends. */
export async function inTemporaryFolder<T>(task: (folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-'));
  // Retry, because a child that was just killed may still create a file.
  const removeAtOnce = (): void => rmSync(folder, { recursive: true, force: true, maxRetries: RETRIES });
  process.on('exit', removeAtOnce);
  try {
    return await task(folder);
  } finally {
    try {
      await rm(folder, { recursive: true, force: true });
      process.off('exit', removeAtOnce);
    } catch {
      // The children of a failed task may still write. The task's error must not be hidden, so the
      // folder is left to the exit.
    }
  }
}

/**
 * Writes the bundle and returns its path.
 * @throws StaleMutants if the mutant does not match the source, or edits a file outside the bundle.
 */
export async function bundle(entry: URL, { folder, mutant, plugins = [] }: BundleOptions): Promise<string> {
  const name = mutant?.id ?? 'unchanged';
  const outfile = join(folder, `${basename(fileURLToPath(entry), '.ts')}-${name}.mjs`);
  const texts = mutant === undefined ? new Map<string, string>() : patchedFiles(mutant);
  const loaded = new Set<string>();
  await build({
    entryPoints: [fileURLToPath(entry)],
    outfile,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node26',
    conditions: ['@quorate/source'],
    // A mutant is meant to fail, so nobody reads its stack traces.
    sourcemap: mutant === undefined && 'linked',
    sourcesContent: false,
    logLevel: 'silent',
    // CommonJS libraries call `require`, which an ES module does not have.
    banner: { js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);" },
    plugins: [...plugins, embedding(threadProgram), loading(texts, loaded)],
  });
  for (const path of texts.keys()) if (!loaded.has(path)) throw new StaleMutants(`${name}: ${path} is not part of the program`);
  return outfile;
}

/** Returns the program of a server's thread. */
export function threadProgram(name: ThreadName): Promise<string> {
  return readFile(join(sourceBuild(), `${name}.js`), 'utf8');
}

/** Returns a plugin that loads the patched texts instead of the files. */
function loading(texts: ReadonlyMap<string, string>, loaded: Set<string>): Plugin {
  return {
    name: 'mutant',
    setup({ onLoad }) {
      // Each match is a call from esbuild's process, so a filter names just one file.
      for (const [file, contents] of texts) {
        onLoad({ filter: new RegExp(`${basename(file)}$`) }, ({ path }) => {
          if (path !== file) return undefined;
          loaded.add(path);
          return { contents, loader: 'ts' };
        });
      }
    },
  };
}
