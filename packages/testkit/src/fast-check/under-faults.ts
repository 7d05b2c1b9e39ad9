import * as fc from 'fast-check';
import { checkProgramNames, ViolationError } from '../faults/replay.js';
import { checkFaultOptions, type FaultOptions, type FaultRun, runSchedule } from '../faults/run-schedule.js';
import type { FaultSchedule } from '../faults/schedule.js';
import { shrinkSchedule } from '../faults/shrink-schedule.js';

/**
 * Runs programs or a transport against a simulated ensemble, in virtual time, under one schedule or
 * under many that are drawn from an arbitrary. A schedule that violates a rule is shrunk.
 *
 * @returns the last run.
 * @throws ViolationError with the shrunk schedule as code; TypeError for invalid arguments.
 */
export async function underFaults(schedules: FaultSchedule | fc.Arbitrary<FaultSchedule>, options: FaultOptions): Promise<FaultRun> {
  checkFaultOptions(options);
  let run: FaultRun | undefined;
  for (const [index, schedule] of (await drawSchedules(schedules, options)).entries()) {
    run = await runSchedule(schedule, options);
    if (run.violation !== undefined) throw await explainFailure(run, index + 1, options);
    checkProgramNames(run);
  }
  return run as FaultRun;
}

/** Returns the schedules to run. It is async because `sample` is, in fast-check 5. */
async function drawSchedules(
  schedules: FaultSchedule | fc.Arbitrary<FaultSchedule>,
  { runs = 100, seed }: FaultOptions,
): Promise<FaultSchedule[]> {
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
