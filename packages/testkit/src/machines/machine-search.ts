/** Searches for faults and calls under which a machine breaks a rule, and shrinks both. */

import { SeededRandom } from '@quorate/ports';
import type { Fault, FaultSchedule } from '../faults/schedule.js';
import { checkSchedule } from '../schedules/check-schedule.js';
import { ViolationError } from '../schedules/replay.js';
import { RUN_MS, SERVERS } from '../schedules/run-schedule.js';
import { shrink, shrinkSchedule } from '../schedules/shrink-schedule.js';
import { between } from '../world/random-streams.js';
import type { CommandTally } from './command-tally.js';
import { type Arbitraries, drawCalls, formatCalls, type PlannedCall, simplerCalls } from './machine-calls.js';
import { arbitrariesOf, type MachineFaultOptions, replicasOf } from './machine-fault-options.js';
import { type Attempt, runMachine } from './machine-run.js';

/** The time over which the calls after an upgrade are spread. */
const AFTER_UPGRADE_MS = 1_000;

/** Runs one schedule with the given calls, or with those of a seed. */
export async function runWithSeed(
  schedule: FaultSchedule,
  seed: number,
  options: MachineFaultOptions,
  tally?: CommandTally,
): Promise<Attempt> {
  return runMachine(schedule, options.calls ?? (await drawPlan(seed, options)), options, tally);
}

async function drawPlan(seed: number, options: MachineFaultOptions): Promise<PlannedCall[]> {
  const { commands, upgrade, runMs = RUN_MS } = options;
  const replicas = replicasOf(options);
  const calls = await drawCalls(arbitrariesOf(options), { seed, replicas, withinMs: runMs });
  if (upgrade !== true) return calls;
  // Faults can hold up the new version until all those calls are over.
  const drawing = { seed: seed + 1, replicas, withinMs: AFTER_UPGRADE_MS, afterUpgrade: true } as const;
  return [...calls, ...(await drawCalls(commands as Arbitraries, drawing))];
}

/** Adds a restart of each replica amid the calls, if those are drawn for an upgrade. */
export function withRollingUpgrade(schedule: FaultSchedule, seed: number, options: MachineFaultOptions): FaultSchedule {
  const { upgrade, calls, through, runMs = RUN_MS, servers = SERVERS } = options;
  if (upgrade !== true || calls !== undefined) return schedule;
  checkSchedule(schedule, servers);
  const random = new SeededRandom(seed);
  const restarts = Array.from({ length: replicasOf(options) }, (_, at): Fault => {
    const atMs = Math.round((runMs * between(random, 150, 600)) / 1_000);
    return through === 'client' ? { atMs, type: 'crashProgram', program: `r${at + 1}` } : { atMs, type: 'restart', server: at + 1 };
  });
  return [...schedule, ...restarts];
}

/** Aims the generated faults of programs at the servers, if those are the replicas. */
export function aimAtReplicas(schedule: FaultSchedule, options: MachineFaultOptions): FaultSchedule {
  if (options.through === 'client') return schedule;
  return schedule.flatMap((fault): Fault[] => {
    if (!('program' in fault) || typeof fault.program !== 'number') return [fault];
    const { atMs, type } = fault;
    const server = 1 + (fault.program % replicasOf(options));
    if (type === 'pauseProgram') return [{ atMs, type: 'pause', server, forMs: fault.forMs }];
    if (type === 'isolateProgram') return [{ atMs, type: 'partition', servers: [server], forMs: fault.forMs }];
    return type === 'crashProgram' || type === 'expireSession' ? [{ atMs, type: 'restart', server }] : [];
  });
}

/** Returns the error for a failed run, with the fewest faults and calls that break its rule. */
export async function explainMachineFailure(failed: Attempt, runs: number, options: MachineFaultOptions): Promise<ViolationError> {
  const repeated = await runMachine(failed.schedule, failed.plan, options);
  if (repeated.violation?.property !== failed.violation?.property)
    return new ViolationError(
      failed.run,
      'A second run ended differently, so nothing was shrunk. Something outside the machine remembers the first.',
    );
  const withFewerFaults = (attempt: Attempt): Promise<Attempt> =>
    shrinkSchedule(attempt, (schedule) => runMachine(schedule, attempt.plan, options));
  const withFewerCalls = (attempt: Attempt): Promise<Attempt> =>
    shrink<Attempt, readonly PlannedCall[]>(attempt, {
      simpler: ({ plan, choiceOf }) => simplerCalls(plan, choiceOf),
      keyOf: formatCalls,
      run: (plan) => runMachine(attempt.schedule, plan, options),
    });
  const { run } = await withFewerFaults(await withFewerCalls(await withFewerFaults(failed)));
  const left = `${run.schedule.length} of ${failed.schedule.length} faults and ${run.calls.length} of ${failed.plan.length} calls`;
  return new ViolationError(run, `Found in run ${runs}; shrinking left ${left}.`);
}
