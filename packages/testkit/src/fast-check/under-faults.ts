import * as fc from 'fast-check';
import { unreachedByAll } from '../check/unreached.js';
import type { FaultSchedule } from '../faults/schedule.js';
import { checkMachineFaultOptions, isForMachine, type MachineFaultOptions } from '../machines/machine-fault-options.js';
import { type MachineRun, newTally } from '../machines/machine-run.js';
import { aimAtReplicas, explainMachineFailure, runWithSeed, withRollingUpgrade } from '../machines/machine-search.js';
import { TallyReport } from '../machines/tally-report.js';
import { checkProgramNames, ViolationError, warnIfUnharmed } from '../schedules/replay.js';
import { checkFaultOptions, type FaultOptions, type FaultRun, runSchedule } from '../schedules/run-schedule.js';
import { announceFailure, shrinkSchedule } from '../schedules/shrink-schedule.js';
import { warnOfUntriedRules } from '../schedules/transport-watch.js';

type Schedules = FaultSchedule | fc.Arbitrary<FaultSchedule>;
type Passed = Pick<FaultRun, 'schedule' | 'unreached'>;

/**
 * Runs programs, a transport or a machine in a simulated ensemble, in virtual time, under one
 * schedule or under many that are drawn from an arbitrary. A run that violates a rule is shrunk.
 * Shrinking ignores any `filter` of the arbitrary. A failed run is repeated, and the error says if
 * the two differ. `random` returns the same numbers in every run.
 *
 * @returns the last run.
 * @throws ViolationError with the shrunk run as code; TypeError for invalid arguments; Error if
 * each call of a machine's command threw a TypeError or a ReferenceError, the last of which is the
 * `cause`.
 *
 * @example
 * await underFaults(faultSchedules(), {
 *   machine: counter,
 *   commands: { add: fc.nat(50) },
 *   invariant: ({ count }) => count >= 0,
 * });
 */
export function underFaults<State, C>(schedules: Schedules, options: MachineFaultOptions<State, C>): Promise<MachineRun>;
export function underFaults(schedules: Schedules, options: FaultOptions): Promise<FaultRun>;
export async function underFaults(schedules: Schedules, options: FaultOptions | MachineFaultOptions): Promise<FaultRun> {
  if (isForMachine(options)) return machineUnderFaults(schedules, options);
  checkFaultOptions(options);
  const passed: Passed[] = [];
  let run: FaultRun | undefined;
  for (const [index, schedule] of (await drawSchedules(schedules, options)).entries()) {
    run = await runSchedule(schedule, options);
    if (run.violation !== undefined) {
      await announceFailure(index + 1, run.violation, options.seed);
      throw await explainFailure(run, index + 1, options);
    }
    checkProgramNames(run);
    passed.push({ schedule, unreached: run.unreached });
  }
  warnIfUnharmed(passed);
  const unreached = unreachedByAll(passed);
  warnOfUntriedRules(unreached);
  return Object.assign(run as FaultRun, { unreached });
}

/**
 * Runs exactly this schedule, once, in virtual time. Call it in a property of fast-check to shrink
 * your own input together with the schedule. With fast-check 4, use `fc.asyncProperty`.
 *
 * @throws ViolationError if a rule is violated; TypeError for invalid arguments.
 *
 * @example
 * await replay([{ atMs: 100, type: 'crash', server: 'leader', forMs: 2_000 }], {
 *   machine: counter,
 *   calls: [{ atMs: 90, replica: 1, command: 'add', args: 5 }],
 * });
 */
export function replay<State, C>(schedule: FaultSchedule, options: MachineFaultOptions<State, C>): Promise<MachineRun>;
export function replay(schedule: FaultSchedule, options: FaultOptions): Promise<FaultRun>;
export async function replay(schedule: FaultSchedule, options: FaultOptions | MachineFaultOptions): Promise<FaultRun> {
  if (isForMachine(options)) return replayMachine(schedule, options);
  checkFaultOptions(options);
  const run = await runSchedule(schedule, options);
  if (run.violation !== undefined) throw new ViolationError(run);
  checkProgramNames(run);
  warnIfUnharmed([run]);
  return run;
}

async function replayMachine(schedule: FaultSchedule, options: MachineFaultOptions): Promise<MachineRun> {
  checkMachineFaultOptions(options);
  const tally = newTally(options);
  const { run } = await runWithSeed(schedule, options.seed ?? 1, options, tally);
  if (run.violation !== undefined) throw new ViolationError(run);
  checkProgramNames(run);
  return conclude(run, [run], new TallyReport(tally, options));
}

async function machineUnderFaults(schedules: Schedules, options: MachineFaultOptions): Promise<MachineRun> {
  checkMachineFaultOptions(options);
  const drawn = await drawSchedules(schedules, options);
  const { seed } = options;
  const seeds = await fc.sample(fc.noBias(fc.nat()), { numRuns: drawn.length, ...(seed !== undefined && { seed: seed + 1 }) });
  const tally = newTally(options);
  const passed: Passed[] = [];
  let run: MachineRun | undefined;
  for (const [index, schedule] of drawn.entries()) {
    const aimed = schedule === schedules ? schedule : aimAtReplicas(schedule, options);
    const own = seeds[index] as number;
    const attempt = await runWithSeed(withRollingUpgrade(aimed, own, options), own, options, tally);
    if (attempt.violation !== undefined) {
      await announceFailure(index + 1, attempt.violation, seed);
      throw await explainMachineFailure(attempt, index + 1, options);
    }
    run = attempt.run;
    checkProgramNames(run);
    passed.push({ schedule: run.schedule, unreached: run.unreached });
  }
  const report = new TallyReport(tally, options);
  // Calls that are given may be meant to throw.
  if (options.calls === undefined) report.judge();
  return conclude(run as MachineRun, passed, report);
}

/** Warns of what makes passed runs doubtful, and returns the last with what none has reached. */
function conclude(last: MachineRun, passed: readonly Passed[], report: TallyReport): MachineRun {
  report.judgeBugs();
  warnIfUnharmed(passed);
  return Object.assign(last, { unreached: [...report.unreached, ...unreachedByAll(passed)] });
}

/** Returns the schedules to run. It is async because `sample` is, in fast-check 5. */
async function drawSchedules(schedules: Schedules, { runs = 100, seed }: FaultOptions): Promise<FaultSchedule[]> {
  // `instanceof` would fail if the test has loaded another copy of fast-check.
  if (!('generate' in Object(schedules))) return [schedules as FaultSchedule];
  // Bias favours times near 0, at which no leader has been elected yet.
  return fc.sample(fc.noBias(schedules as fc.Arbitrary<FaultSchedule>), { numRuns: runs, ...(seed !== undefined && { seed }) });
}

async function explainFailure(failed: FaultRun, runs: number, options: FaultOptions): Promise<ViolationError> {
  const repeated = await runSchedule(failed.schedule, options);
  if (repeated.traceHash !== failed.traceHash) {
    const advice = 'Create all state inside play, and use no real time, randomness or I/O.';
    return new ViolationError(failed, `The test is not deterministic, so the schedule was not shrunk. ${advice}`);
  }
  const shrunk = await shrinkSchedule(failed, (schedule) => runSchedule(schedule, options));
  return new ViolationError(shrunk, `Found in run ${runs}; shrinking left ${shrunk.schedule.length} of ${failed.schedule.length} faults.`);
}
