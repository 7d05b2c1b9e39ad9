// Runs every example in its own process. Each must exit by itself, in time and with status 0.
// `--one NAME ARGS…` runs a single example, and `--without NAME` all others.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const EXAMPLE_MS_MAX = 180_000;

/** @type {Record<string, readonly string[]>} the arguments of the examples that need any */
const argumentsOf = { tour: ['--exit', '--port', '0'], 'key-value': ['--kills', '0', '--changes', '0'] };

const examples = readdirSync(`${root}examples/src`)
  .filter((file) => file.endsWith('.ts'))
  .map((file) => file.slice(0, -'.ts'.length));

/**
 * @param {string} name
 * @param {readonly string[]} args
 * @param {number} [timeout] in milliseconds; none by default
 * @returns the signal or exit status if the example failed
 */
function run(name, args, timeout) {
  const flags = ['--import', './scripts/from-source.mjs', `examples/src/${name}.ts`, ...args];
  const { status, signal } = spawnSync(process.execPath, flags, { cwd: root, stdio: ['ignore', 'inherit', 'inherit'], timeout });
  return status === 0 ? undefined : (signal ?? `status ${status}`);
}

/** @param {readonly string[]} names */
function runAll(names) {
  let failed = 0;
  for (const name of names) {
    console.log(`\n--- examples/src/${name}.ts`);
    const failure = run(name, argumentsOf[name] ?? [], EXAMPLE_MS_MAX);
    if (failure === undefined) continue;
    failed++;
    console.error(`examples/src/${name}.ts ended with ${failure}`);
  }
  console.log(`\n${names.length - failed} examples passed, ${failed} failed`);
  return failed === 0;
}

/**
 * @param {string | undefined} name
 * @param {readonly string[]} args
 */
function runOne(name, args) {
  if (name !== undefined && examples.includes(name)) return run(name, args) === undefined;
  console.error(`npm run example NAME, one of: ${examples.join(', ')}`);
  return false;
}

const [, , option, name, ...args] = process.argv;
const chosen = examples.filter((each) => option !== '--without' || each !== name);
process.exitCode = (option === '--one' ? runOne(name, args) : runAll(chosen)) ? 0 : 1;
