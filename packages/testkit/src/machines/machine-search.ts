/** Searches for faults and calls under which a machine breaks a rule, and shrinks both. */
import { ViolationError } from '../faults/replay.js';
import { RUN_MS } from '../faults/run-schedule.js';
import type { Fault, FaultSchedule } from '../faults/schedule.js';
import { shrink, shrinkSchedule } from '../faults/shrink-schedule.js';
import { type Arbitraries, drawCalls, formatCalls, type MachineCall, simplerCalls } from './machine-calls.js';
import { type MachineFaultOptions, replicasOf } from './machine-fault-options.js';
import { type MachineRun, runMachine } from './machine-run.js';

/** Runs one schedule with the given calls, or with those of a seed. */
export async function runWithSeed(schedule: FaultSchedule, seed: number, options: MachineFaultOptions): Promise<MachineRun> {
  const { commands, calls, runMs = RUN_MS } = options;
  const own = calls ?? (await drawCalls(commands as Arbitraries, { seed, replicas: replicasOf(options), withinMs: runMs }));
  return runMachine(schedule, own, options);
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
export async function explainMachineFailure(failed: MachineRun, runs: number, options: MachineFaultOptions): Promise<ViolationError> {
  const repeated = await runMachine(failed.schedule, failed.calls, options);
  if (repeated.violation?.property !== failed.violation?.property)
    return new ViolationError(
      failed,
      'A second run ended differently, so nothing was shrunk. Something outside the machine remembers the first.',
    );
  const withFewerFaults = (run: MachineRun): Promise<MachineRun> =>
    shrinkSchedule(run, (schedule) => runMachine(schedule, run.calls, options));
  const withFewerCalls = (run: MachineRun): Promise<MachineRun> =>
    shrink<MachineRun, readonly MachineCall[]>(run, {
      simpler: ({ calls }) => simplerCalls(calls, (options.commands ?? {}) as Arbitraries),
      keyOf: formatCalls,
      run: (calls) => runMachine(run.schedule, calls, options),
    });
  const shrunk = await withFewerFaults(await withFewerCalls(await withFewerFaults(failed)));
  const left = `${shrunk.schedule.length} of ${failed.schedule.length} faults and ${shrunk.calls.length} of ${failed.calls.length} calls`;
  return new ViolationError(shrunk, `Found in run ${runs}; shrinking left ${left}.`);
}
