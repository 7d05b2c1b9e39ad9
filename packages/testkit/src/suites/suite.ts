/** The shape that all contract suites share: a list of clauses, each of which becomes a test. */

import { platformWarning } from '@quorate/ports/internal';
import type { OptionNames } from '@quorate/protocol/internal';
import { ContractError } from '../monitors/contract-error.js';
import { nextTurn } from '../scenario/next-turn.js';
import { type RunOptions, type SuiteWorld, Trial, type TrialOptions } from './trial.js';

/**
 * The two functions that vitest, node:test, Jest and Bun all have.
 *
 * A test that needs more than its world has is skipped. Jest and Bun cannot skip a test that has
 * begun, so there it passes with a warning.
 *
 * The time limit of a test is ten minutes, and for each run a minute and the given `timeoutMs`. A
 * wrapper around `test` must pass it on, or a limit of its own.
 */
export interface TestRunner {
  describe(name: string, body: () => void): void;
  /** @param timeLimitMs the test's time limit. node:test ignores it, and has none by default. */
  test(name: string, body: () => Promise<void>, timeLimitMs?: number): void;
}

export interface SuiteOptions<World> extends TrialOptions {
  /** The runner's `describe`. If absent, the tests are not grouped. */
  readonly describe?: TestRunner['describe'];
  readonly test: TestRunner['test'];
  /** Creates a fresh world. It is called for every run of every test. */
  readonly world: () => World | Promise<World>;
  /**
   * The number of runs of each test, with consecutive seeds. Tests with much data or a pause run
   * once per 100 runs. If absent, tests with generated input run 10 times and the others once.
   */
  readonly runs?: number;
  /** Receives the error before a test fails with it, for example to save its `picture`. */
  readonly onFailure?: (error: ContractError) => void | Promise<void | object>;
}

export const SUITE_OPTION_NAMES: OptionNames<SuiteOptions<SuiteWorld>> = {
  describe: true,
  test: true,
  world: true,
  runs: true,
  seed: true,
  timeoutMs: true,
  onFailure: true,
};

/** One test of a contract. */
export interface ContractClause<World> {
  readonly name: string;
  /** The kind of test, which decides how often it runs: see `SuiteOptions.runs`. */
  readonly kind?: 'generated' | 'expensive';
  /** True if a busy computer can fail the test in real time, so that a recheck must fail too. */
  readonly needsRecheck?: boolean;
  /** Returns why the test cannot run in this world; undefined if it can. */
  lacks?(world: World): string | undefined;
  /** Runs the test once. @throws ContractError if the implementation breaks a rule. */
  check(world: World, options?: TrialOptions): Promise<void>;
}

/** A clause as a suite writes it, in terms of that suite's fixture. */
export interface Clause<Fixture, World = SuiteWorld> extends Omit<ContractClause<World>, 'check'> {
  check(fixture: Fixture, trial: Trial): Promise<void>;
}

const GENERATED_RUNS = 10;
const RUNS_PER_EXPENSIVE_RUN = 100;
const RECHECKS = 2;
/** The runner's time limit. It is generous, because each wait of a test has a limit of its own. */
const TIME_LIMIT_MS = { base: 600_000, perRun: 60_000, max: 0x7fff_ffff };

/** Turns clauses into tests that each set up a fixture, name their rule and clean up. */
export function defineContract<World extends SuiteWorld, Fixture>(
  setUp: (world: World, trial: Trial) => Fixture | Promise<Fixture>,
  clauses: readonly Clause<Fixture, NoInfer<World>>[],
): readonly ContractClause<World>[] {
  return clauses.map((clause) => ({
    ...clause,
    async check(world, options = {}) {
      const lack = clause.lacks?.(world);
      if (lack !== undefined) return reportNotRun(clause.name, lack);
      const trial = new Trial(clause.name, world, options);
      await trial.run(async () => clause.check(await setUp(world, trial), trial));
    },
  }));
}

/** Registers one test for each clause of a contract. */
export function registerSuite<World extends SuiteWorld>(
  title: string,
  contract: readonly ContractClause<World>[],
  options: SuiteOptions<World>,
): void {
  const { describe = (_, body) => body(), test, world, runs, seed = 1, timeoutMs = 1 } = options;
  if (typeof test !== 'function') throw new TypeError(`the ${title} suite needs "test", the test function of your test runner`);
  if (typeof world !== 'function') throw new TypeError(`the ${title} suite needs "world", a function that creates what is tested`);
  if (runs !== undefined && !(Number.isInteger(runs) && runs >= 1)) throw new RangeError(`runs must be an integer from 1, not ${runs}`);
  if (!Number.isInteger(seed)) throw new RangeError(`seed must be an integer, not ${seed}`);
  if (!(timeoutMs > 0)) throw new RangeError(`timeoutMs must be above 0, not ${timeoutMs}`);
  describe(title, () => {
    for (const clause of contract) {
      // Runners inspect a test's parameters: Jest would pass `done`, and vitest look for fixtures.
      // A bound function shows none.
      test(clause.name, (runClause<World>).bind(undefined, clause, options), timeLimitOf(clause, options));
    }
  });
}

/** The argument that vitest and node:test pass to a test. Jest and Bun pass none. */
interface TestContext {
  skip?(reason: string): void;
}

async function runClause<World extends SuiteWorld>(
  clause: ContractClause<World>,
  options: SuiteOptions<World>,
  context: TestContext = {},
): Promise<void> {
  const { runs, seed = 1 } = options;
  for (let run = 0; run < countRuns(clause, runs); run++) {
    const seeded = { ...options, seed: seed + run };
    const { lack, suspected } = await runOnce(clause, seeded);
    if (lack !== undefined) return reportNotRun(clause.name, lack, context);
    if (suspected === undefined) continue;
    platformWarning(`a run has failed, and is repeated with longer pauses, in case the computer was busy: ${suspected.message}`);
    for (let i = 0; i < RECHECKS; i++) await runOnce(clause, { ...seeded, isRecheck: true });
  }
}

/** Runs a test in a new world. Returns what that lacks, or a failure that needs a recheck. */
export async function runOnce<World extends SuiteWorld>(
  clause: ContractClause<World>,
  options: Omit<SuiteOptions<World>, 'test'> & RunOptions,
): Promise<{ readonly lack?: string | undefined; readonly suspected?: ContractError }> {
  // A run in virtual time never yields, and the runner needs turns for its reports.
  await nextTurn();
  const world = await options.world();
  let closing: Promise<void> | undefined;
  const closeWorld = (): Promise<void> => (closing ??= Promise.resolve(world.close?.()).then(() => {}));
  const run: RunOptions = { ...options, closeWorld };
  try {
    const lack = clause.lacks?.(world);
    if (lack === undefined) await clause.check(world, run);
    return { lack };
  } catch (error) {
    if (!(error instanceof ContractError)) throw error;
    if (clause.needsRecheck && !options.isRecheck && world.clock?.advance === undefined) return { suspected: error };
    await options.onFailure?.(error);
    throw error;
  } finally {
    await closeWorld();
  }
}

function timeLimitOf(clause: ContractClause<never>, { runs, timeoutMs = 0 }: SuiteOptions<unknown>): number {
  const { base, perRun, max } = TIME_LIMIT_MS;
  return Math.min(max, base + countRuns(clause, runs) * (perRun + Math.ceil(timeoutMs)));
}

function reportNotRun(name: string, lack: string, context?: TestContext): void {
  if (typeof context?.skip === 'function') context.skip(`not run, because ${lack}`);
  else platformWarning(`the test "${name}" was not run, because ${lack}`);
}

function countRuns({ kind }: ContractClause<never>, runs: number | undefined): number {
  if (runs === undefined) return kind === 'generated' ? GENERATED_RUNS : 1;
  return kind === 'expensive' ? Math.ceil(runs / RUNS_PER_EXPENSIVE_RUN) : runs;
}
