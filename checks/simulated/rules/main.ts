/**
 * `npm run check rules` breaks each rule of docs/internals/zab.md in the source, and checks that a
 * test with that rule's number fails. It does the same for every mutant that names its own test.
 *
 *     npm run check rules                        all mutants
 *     npm run check rules -- --short             one of each rule, and those that guard writes
 *     npm run check rules -- --only ZK-4646,E1   only these
 *     npm run check rules -- --section flushes   those of one section of the catalogue
 *
 * Exits with 1 if a rule has no mutant, or if a mutant does not make its test fail.
 */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { createVitest, type Vitest } from 'vitest/node';
import { chosen } from '../../harness/command-line.ts';
import type { Mutant } from '../../harness/mutant.ts';
import { inParallel } from '../../harness/parallel.ts';
import { checkThatAllFit, patchedFiles } from '../../harness/patch.ts';
import { isTested, MUTANTS, mutantOf, SECTIONS } from '../mutants/catalogue.ts';

const JOBS_MAX = 2;
/** A test that is only slow must not seem to catch a mutant. */
const TEST_MS_MAX = 150_000;
const ROOT = resolve(import.meta.dirname, '../../..');
const FILES_OF_RULES: readonly string[] = [
  'rules',
  'replica',
  'progress',
  'reconfiguration',
  'failover',
  'quota',
  'recovery',
  'bad-links',
  'sick-disks',
  'sick-links',
  'apache-history',
  'lost-txns',
  'wire/narrow-streams',
].map((name) => `packages/zab/test/${name}.test.ts`);
const CONDITIONS = ['@quorate/source'];

/** Returns the numbers of the rules in docs/internals/zab.md. */
function statedRules(): number[] {
  const text = readFileSync(new URL('../../../docs/internals/zab.md', import.meta.url), 'utf8');
  return [...text.matchAll(/^\| (\d+) \|/gm)].map(([, number]) => Number(number));
}

/** Returns the files that have tests of a rule. */
function filesOf(rule: number | undefined): string[] {
  return FILES_OF_RULES.filter((file) => new RegExp(`Rule ${rule}\\b`).test(readFileSync(resolve(ROOT, file), 'utf8')));
}

/** A Vitest instance that is reused for many mutants, so it transforms only the changed files. */
class Runner {
  readonly #vitest: Vitest;
  readonly #texts: Map<string, string>;

  private constructor(vitest: Vitest, texts: Map<string, string>) {
    this.#vitest = vitest;
    this.#texts = texts;
  }

  static async start(): Promise<Runner> {
    const texts = new Map<string, string>();
    const vitest = await createVitest(
      {
        config: false,
        root: ROOT,
        watch: false,
        // The cache would give a later mutant the modules of the first.
        fsModuleCache: false,
        pool: 'threads',
        maxWorkers: 1,
        reporters: [{}],
        testTimeout: TEST_MS_MAX,
        env: { QUORATE_THOROUGH: '1' },
      },
      {
        // The examples import the entries of the installed package, such as `quorate/node`.
        resolve: { conditions: CONDITIONS, alias: [{ find: /^quorate\//, replacement: '@quorate/' }] },
        ssr: { resolve: { conditions: CONDITIONS } },
        plugins: [{ name: 'mutant', enforce: 'pre', load: (id) => texts.get(id) }],
      },
    );
    await vitest.standalone();
    return new Runner(vitest, texts);
  }

  /** Runs the mutant's named test, or the tests of its rule, and returns those that fail. */
  async failingTests(mutant: Mutant): Promise<string[]> {
    const { rule, test } = mutant;
    this.#applyPatches(patchedFiles(mutant));
    this.#vitest.setGlobalTestNamePattern(
      test === undefined ? new RegExp(`^Rule ${rule}:? `) : new RegExp(test.name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')),
    );
    // Each file loads all sources again, so stop at the first one with a failure.
    for (const file of test === undefined ? filesOf(rule) : [test.file]) {
      const path = resolve(ROOT, file);
      const { testModules } = await this.#vitest.runTestSpecifications([this.#vitest.getRootProject().createSpecification(path)]);
      // Vitest also returns the stale results of files from earlier runs.
      const failed = testModules.flatMap(({ moduleId, children }) => (moduleId === path ? [...children.allTests('failed')] : []));
      if (failed.length > 0) return failed.map(({ fullName }) => fullName);
    }
    return [];
  }

  close(): Promise<void> {
    return this.#vitest.close();
  }

  /** Replaces the previous mutant's patched files with these. */
  #applyPatches(texts: ReadonlyMap<string, string>): void {
    const changed = [...this.#texts.keys(), ...texts.keys()];
    this.#texts.clear();
    for (const [path, text] of texts) this.#texts.set(path, text);
    for (const path of changed) this.#vitest.invalidateFile(path);
  }
}

const { values } = parseArgs({
  options: {
    only: { type: 'string', multiple: true, default: [] },
    section: { type: 'string', multiple: true, default: [] },
    short: { type: 'boolean' },
  },
});
const sections = values.section.length === 0 ? [] : chosen('section', values.section, Object.keys(SECTIONS));
const ids = [...values.only.flatMap((list) => list.split(',')), ...sections.flatMap((name) => SECTIONS[name] ?? []).map(({ id }) => id)];
const tested = (ids.length === 0 ? MUTANTS : ids.map(mutantOf)).filter(isTested);
checkThatAllFit(tested);
const oneOfEachRule = statedRules().flatMap((stated) => tested.find(({ rule }) => rule === stated) ?? []);
const mutants = values.short ? [...oneOfEachRule, ...tested.filter(({ guardsWrites }) => guardsWrites)] : tested;

const faults: string[] = [];
const check = async (mutant: Mutant, runner: Runner): Promise<void> => {
  const failing = await runner.failingTests(mutant);
  const what = mutant.test === undefined ? `rule ${mutant.rule}: ${mutant.id}` : `${mutant.test.file}: ${mutant.id}`;
  if (failing.length === 0) faults.push(`${what} breaks no test of that rule, or of that name: ${mutant.title}`);
  else console.log(`${what} breaks ${failing.length}: ${failing[0]}`);
};
const jobs = Math.min(JOBS_MAX, availableParallelism());
const idle = await Promise.all(Array.from({ length: jobs }, () => Runner.start()));
await inParallel(
  jobs,
  mutants.map((mutant) => async () => {
    const runner = idle.pop() as Runner;
    await check(mutant, runner);
    idle.push(runner);
  }),
);
await Promise.all(idle.map((runner) => runner.close()));
if (ids.length === 0) {
  const broken = new Set(mutants.map(({ rule }) => rule));
  for (const rule of statedRules()) if (!broken.has(rule)) faults.push(`rule ${rule} has no mutant`);
}
for (const fault of faults) console.error(fault);
console.log(`${mutants.length} mutants, ${faults.length} faults`);
process.exitCode = faults.length === 0 ? 0 : 1;
