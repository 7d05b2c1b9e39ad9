/** One run of a machine under a schedule of faults and a list of calls. */
import { checkSchedule } from '../faults/check-schedule.js';
import { FaultInjector } from '../faults/fault-injector.js';
import { type FaultRun, finishRun, SERVERS, steadyKnobs } from '../faults/run-schedule.js';
import { type FaultSchedule, formatReplay, losesWrites } from '../faults/schedule.js';
import type { RunEvent } from '../picture/run-record.js';
import { ScenarioSimulator } from '../scenario/scenario-simulator.js';
import { formatCalls, type MachineCall } from './machine-calls.js';
import type { MachineFaultOptions } from './machine-fault-options.js';
import { MachineLoad } from './machine-load.js';
import { castReplicas } from './replica-programs.js';
import { simulateMembers } from './simulated-members.js';

/** The number of calls and results that a picture shows first. */
const NOTES_IN_FOCUS = 24;

export interface MachineRun extends FaultRun {
  readonly calls: readonly MachineCall[];
  /** The number of commands that the machine has applied. */
  readonly applied: number;
}

/** Runs once. A violation is part of the result, not an exception. */
export async function runMachine(
  schedule: FaultSchedule,
  calls: readonly MachineCall[],
  options: MachineFaultOptions,
): Promise<MachineRun> {
  checkSchedule(schedule, options.servers ?? SERVERS);
  const { type } = schedule.find((fault) => losesWrites(fault.type)) ?? {};
  if (type !== undefined)
    throw new TypeError(`${type} loses commands, which the rules of a machine forbid: open the machine in play instead`);
  const knobs = steadyKnobs(schedule, options);
  const world = new ScenarioSimulator({
    knobs: { ...knobs, runMs: calls.reduce((ms, { atMs }) => Math.max(ms, atMs), knobs.runMs) },
    ...{ eventsKept: 1, record: true, usesPromises: true },
    ...(options.through !== 'client' && { simulateServers: (parts) => simulateMembers(parts, () => load) }),
  });
  const load: MachineLoad = new MachineLoad(world, options);
  const injector = new FaultInjector(schedule, world);
  const play = (): Promise<void> => {
    if (options.through === 'client') castReplicas(world.stage, load);
    return load.play(calls);
  };
  await world.run({ play }, injector);
  const test = formatReplay(injector.schedule, `{ ...options, calls: ${formatCalls(calls)} }`);
  const run = await finishRun(world, injector.schedule, {
    title: `machine ${options.machine.name} under faults`,
    test,
    focusOn: lastCalls,
  });
  return Object.assign(run, { calls, applied: load.checker.commands });
}

/** Returns the indexes of the last calls, and of all faults and new leaders. */
function lastCalls(past: readonly RunEvent[]): number[] {
  const indexesOf = (test: (event: RunEvent) => boolean): number[] => past.flatMap((event, index) => (test(event) ? [index] : []));
  const notes = indexesOf(({ topic }) => topic === 'note').slice(-NOTES_IN_FOCUS);
  return [...notes, ...indexesOf(({ topic, state }) => topic === 'fault' || state?.role === 'leader'), past.length - 1];
}
