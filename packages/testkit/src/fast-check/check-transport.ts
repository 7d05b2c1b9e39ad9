import { platformWarning } from '@quorate/ports/internal';
import { checkByRules, checkFunction, checkOption, checkWhole } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { unreachedByAll } from '../check/unreached.js';
import type { Violation } from '../check/verdict.js';
import { formatRecords, literal } from '../faults/schedule.js';
import { ContractError } from '../monitors/contract-error.js';
import { announceFailure, shrink } from '../schedules/shrink-schedule.js';
import { runOnce } from '../suites/suite.js';
import { finalClauses } from '../suites/transport/final-clauses.js';
import { trafficContract } from '../suites/transport/fixture.js';
import { type BreakStep, breaksOf, StepPlayer } from '../suites/transport/step-player.js';
import { checkSteps, simplerSteps, type TransportStep } from '../suites/transport/steps.js';
import type { TransportSuiteOptions } from '../suites/transport/transport-suite.js';
import { Trial } from '../suites/trial.js';
import { drawSteps } from './transport-steps.js';

export interface CheckTransportOptions extends Pick<TransportSuiteOptions, 'world' | 'timeoutMs' | 'onFailure'> {
  /** The number of runs; 100 if absent, or 1 with `steps`. */
  readonly runs?: number | undefined;
  /** The seed of the steps and of the bytes in the messages; a new one each time if absent. */
  readonly seed?: number | undefined;
  /** The steps to replay, as a failure has printed them. If absent, steps are drawn. */
  readonly steps?: readonly TransportStep[] | undefined;
}

type Steps = readonly TransportStep[];
type Seeded = CheckTransportOptions & { readonly seed: number };

interface Outcome {
  readonly steps: Steps;
  readonly unreached: readonly string[];
  readonly error?: ContractError;
  readonly violation: Violation | undefined;
}

const RUNS = 100;
/** The runs in a row in which simpler steps must fail. A real network can fail once by luck. */
const CONFIRMATIONS = 3;
/** The runs of a printed replay, for the same reason. */
const REPLAYS = 10;

/**
 * Tests a transport on its own network, with random sends, closes, restarts and breaks of the
 * medium: docs/testing/your-own-transport.md. A failure is shrunk to a few steps. Unless `steps` is
 * given, a real ensemble then runs on the transport.
 *
 * After the steps, the medium is mended. Every channel must then deliver or report a close, and new
 * channels and notifications must arrive. Shrinking can take minutes, so a warning tells of the
 * failure first. It tries at most 300 lists of steps, and may not shrink a rare race.
 *
 * @returns the faults and rules that no run has reached. Unless `steps` is given, it warns of them.
 * @throws ContractError with the steps as code; TypeError for invalid options.
 *
 * @example
 * await checkTransport({
 *   world() {
 *     const network = new MemoryNetwork({ clock: realClock });
 *     return { transport: (sid) => network.transport(sid) };
 *   },
 * });
 */
export async function checkTransport(options: CheckTransportOptions): Promise<{ readonly unreached: readonly string[] }> {
  checkOptions(options);
  const seeded = { ...options, seed: options.seed ?? ((await fc.sample(fc.noBias(fc.nat()), { numRuns: 1 }))[0] as number) };
  const isReplay = options.steps !== undefined;
  const passed: Outcome[] = [];
  for (const steps of await chooseSteps(seeded)) {
    const outcome = await play(steps, seeded);
    if (outcome.error !== undefined) {
      const error = isReplay ? outcome.error : await explainFailure(outcome, passed.length + 1, seeded);
      await options.onFailure?.(error);
      throw error;
    }
    passed.push(outcome);
  }
  if (!isReplay) await runFinalTests(seeded);
  const unreached = unreachedByAll(passed);
  if (unreached.length > 0 && !isReplay)
    platformWarning(`checkTransport has passed without trying ${unreached.join(', ')}. Raise runs, or give the world what it lacks`);
  return { unreached };
}

function checkOptions(options: CheckTransportOptions): void {
  checkOption(typeof options?.world === 'function', 'world', 'a function that creates what is tested', options?.world);
  checkByRules('checkTransport', options, {
    world: checkFunction,
    onFailure: checkFunction,
    runs: (name, value) => checkWhole(name, value, 1, 1e6),
    timeoutMs: (name, value) => checkWhole(name, value, 1, 1e9),
    seed: (name, value) => checkOption(Number.isInteger(value), name, 'an integer', value),
    steps: checkSteps,
  });
}

/** Returns the steps of each run. It creates a world to learn how its medium can break. */
async function chooseSteps({ world, steps, runs, seed }: Seeded): Promise<Steps[]> {
  const created = await world();
  await created?.close?.();
  checkOption(typeof created?.transport === 'function', 'the result of world', 'an object with the function transport', created);
  const breaks = breaksOf(created);
  if (breaks.length > 0 && created.mendMedium === undefined) throw new TypeError('a world with breakMedium needs mendMedium');
  if (steps === undefined) return drawSteps(breaks, { runs: runs ?? RUNS, seed });
  for (const step of steps) if (step.type === 'break') checkBreak(step, breaks);
  return Array.from({ length: runs ?? 1 }, () => steps);
}

function checkBreak(step: BreakStep, breaks: readonly BreakStep[]): void {
  if (breaks.length === 0) throw new TypeError("a step 'break' needs a world with breakMedium");
  const ways = breaks.map(({ how }) => how);
  checkOption(ways.includes(step.how), "how of a step 'break'", `one of ${literal(ways)}`, step.how);
}

async function play(steps: Steps, options: Seeded): Promise<Outcome> {
  const world = await options.world();
  const trial = new Trial('a transport keeps working', world, options);
  const player = new StepPlayer(world, trial);
  try {
    await trial.run(() => player.play(steps));
    return { steps, unreached: player.unreached, violation: undefined };
  } catch (error) {
    if (!(error instanceof ContractError)) throw error;
    // One bug breaks several rules, so shrinking may change the rule. An exception is another bug.
    const property = error.cause === undefined ? 'a rule' : 'an exception';
    return { steps, unreached: [], error, violation: { property, message: error.message } };
  } finally {
    await world.close?.();
  }
}

/** Runs the last tests of the suite, with the first of the world's `breaks`. */
async function runFinalTests({ runs: _, ...options }: Seeded): Promise<void> {
  for (const clause of trafficContract(finalClauses, { namesBreak: true })) await runOnce(clause, options);
}

async function explainFailure(failed: Outcome, runs: number, options: Seeded): Promise<ContractError> {
  const first = failed.error as ContractError;
  await announceFailure(runs, { property: first.rule, message: first.detail }, options.seed, first.waitAdvice);
  const confirm = async (steps: Steps, left = CONFIRMATIONS): Promise<Outcome> => {
    const outcome = await play(steps, options);
    // A timeout is not confirmed by a second run, which would take too long.
    const isDecided = left === 1 || outcome.error === undefined || outcome.error.waitAdvice !== undefined;
    return isDecided ? outcome : confirm(steps, left - 1);
  };
  const shrunk = await shrink(failed, { simpler: ({ steps }) => simplerSteps(steps), keyOf: formatRecords, run: confirm });
  const error = shrunk.error as ContractError;
  const replay = `await checkTransport({ ...options, seed: ${options.seed}, runs: ${REPLAYS}, steps: ${formatRecords(shrunk.steps)} });`;
  const origin = `Found in run ${runs}; shrinking left ${shrunk.steps.length} of ${failed.steps.length} steps. To reproduce it:`;
  const { rule, detail, cause, seed, record, waitAdvice } = error;
  return new ContractError({ rule, detail, cause, seed, waitAdvice }, record, `\n\n${origin}\n\n${replay}\n`);
}
