/** Runs the tests that have properties of fast-check, with another seed than their usual one. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { packages } from '../../../.config/architecture.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));

/** The number of files that one seed runs. They share the cost of starting Vitest. */
const FILES_PER_SEED = 8;

/** Returns all test files with a property, in groups. */
export function propertyFiles(): string[][] {
  const files = [...Object.keys(packages).map((name) => `packages/${name}/test`), 'checks/simulated']
    .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file)))
    .filter((file) => file.endsWith('.test.ts') && /\bfc\s*\.assert\(/.test(readFileSync(join(ROOT, file), 'utf8')))
    .sort();
  const groups = Math.ceil(files.length / FILES_PER_SEED);
  return Array.from({ length: groups }, (_, group) => files.slice(group * FILES_PER_SEED, (group + 1) * FILES_PER_SEED));
}

/** Runs Vitest. If it fails, returns the command that repeats the run, and Vitest's report. */
export function faultOfTests(args: readonly string[], seed: number): Promise<string | undefined> {
  const command = ['node_modules/vitest/vitest.mjs', 'run', '--maxWorkers=1', ...args];
  // The options of a player would hide the warnings that some tests expect.
  const env = { ...process.env, NODE_OPTIONS: '', NO_COLOR: '1', QUORATE_SEED: String(seed) };
  return promisify(execFile)(process.execPath, command, { cwd: ROOT, env }).then(
    () => undefined,
    ({ stderr }: { readonly stderr: string }) => `a test has failed\n  QUORATE_SEED=${seed} npx vitest run ${args.join(' ')}\n${stderr}`,
  );
}
