/**
 * Keeps the compiled code of a thread's program, if the service has switched Node's compile cache
 * on. That cache holds only modules, and the program is a string. Nothing depends on the file. It
 * may be on another volume than the data, so no server waits for it.
 *
 * The file lies in the folder of `NODE_COMPILE_CACHE`, has about 1.5 MB, and may be deleted at any
 * time. Each release of Quorate and of Node adds one. Without it, a host's start would take about a
 * quarter longer. If its volume hangs during the write, so does the end of the process.
 */
import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs';
import { join } from 'node:path';
import type { Script } from 'node:vm';
import { isBunOrDeno, realClock } from '@quorate/ports/internal';

/** The longest wait for the file. To compile the program takes about as long. */
const READ_MS_MAX = 100;

const DIGEST_BYTES = 32;

export interface CachedProgram {
  /** A function of `require`. */
  readonly code: string;
  readonly file: string;
  /** The content of the file, if it is intact. */
  cachedData: Uint8Array | undefined;
  /** Set by `LOADER`. */
  script?: Script;
}

/** The script of a thread whose `workerData.program` is a `CachedProgram`. */
export const LOADER = `{
  const { program } = require('node:worker_threads').workerData;
  program.script = new (require('node:vm').Script)(program.code, { cachedData: program.cachedData, filename: '[quorate]' });
  program.script.runInThisContext()(require);
}`;

/** Returns undefined without a quick cache, or if the script has an import, which `vm` refuses. */
export async function cachedProgram(script: string): Promise<CachedProgram | undefined> {
  // A guest runs this only when it takes over. That is too late to fail on a Node that is too old.
  const modules = process.getBuiltinModule('node:module') as { getCompileCacheDir?(): string | undefined };
  const folder = isBunOrDeno ? undefined : modules.getCompileCacheDir?.();
  if (folder === undefined || script.includes('import(')) return undefined;
  const code = `((require) => {${script}\n})`;
  // V8 compares only the length of the source, and does not check the data. Damage could crash it.
  const file = join(folder, `quorate-${digestOf(code).toString('hex')}`);
  const saved = await readSoon(file);
  if (saved === undefined) return undefined;
  const cachedData = saved.subarray(DIGEST_BYTES);
  const isIntact = digestOf(cachedData).equals(saved.subarray(0, DIGEST_BYTES));
  return { code, file, cachedData: isIntact ? cachedData : undefined };
}

/** Returns a function that saves the code once, unless V8 has accepted the saved copy. */
export function codeCacheSaver(program: CachedProgram | undefined): () => void {
  if (program?.script === undefined) return () => {};
  const { file, script } = program;
  let isDone = !isWritable() || (program.cachedData !== undefined && script.cachedDataRejected === false);
  program.cachedData = undefined;
  return () => {
    if (isDone) return;
    isDone = true;
    const data = script.createCachedData();
    writeFile(file, Buffer.concat([digestOf(data), data]), { mode: 0o600 }, () => {});
  };
}

/**
 * Returns true if the environment has switched the cache on, and has not marked it as read-only.
 * Node does not tell whether a call of `enableCompileCache` had the option `readOnly`.
 */
function isWritable(): boolean {
  return Boolean(process.env.NODE_COMPILE_CACHE) && !process.env.NODE_COMPILE_CACHE_READONLY;
}

/** Returns no bytes if the file cannot be read, and undefined if that takes too long. */
function readSoon(file: string): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    const timer = realClock.setTimer(READ_MS_MAX, () => resolve(undefined));
    readFile(file, (error, bytes) => {
      timer.cancel();
      resolve(error ? Buffer.alloc(0) : bytes);
    });
  });
}

function digestOf(content: string | Uint8Array): Buffer {
  return createHash('sha256').update(content).digest();
}
