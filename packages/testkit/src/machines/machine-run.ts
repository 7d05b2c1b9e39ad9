/** One run of a machine under a schedule of faults and a list of calls. */

import { type FaultSchedule, formatReplay, losesWrites, nameFault } from '../faults/schedule.js';
import { ScenarioSimulator } from '../scenario/scenario-simulator.js';
import { checkSchedule, FAULT_TYPES, needsProgram } from '../schedules/check-schedule.js';
import { type FaultRun, finishRun, SERVERS, steadyKnobs } from '../schedules/run-schedule.js';
import { SchedulePlayer } from '../schedules/schedule-player.js';
import type { RunEvent } from '../trace/run-record.js';
import { type CommandCounts, CommandTally, type VersionCounts } from './command-tally.js';
import { type Choice, formatCalls, type MachineCall, type PlannedCall } from './machine-calls.js';
import type { MachineFaultOptions } from './machine-fault-options.js';
import { MachineLoad } from './machine-load.js';
import { spawnReplicas } from './replica-programs.js';
import { simulateMembers } from './simulated-members.js';

/** The number of calls and results that a picture shows first. */
const NOTES_IN_FOCUS = 24;

export interface MachineRun extends FaultRun {
  readonly calls: readonly MachineCall[];
  /** The number of commands that the machine has applied. */
  readonly applied: number;
  /** How each command has ended. The result of `underFaults` has the sums of all its runs. */
  readonly commands: Readonly<Record<string, CommandCounts>>;
  /** The same for each version. */
  readonly versions: Readonly<Record<number, VersionCounts>>;
}

/** A run, and what is needed to shrink it. */
export interface Attempt extends Pick<FaultRun, 'schedule' | 'violation' | 'virtualMs'> {
  readonly run: MachineRun;
  readonly plan: readonly PlannedCall[];
  readonly choiceOf: (call: PlannedCall) => Choice | undefined;
}

export function newTally({ machine, upgrade }: MachineFaultOptions): CommandTally {
  const tally = new CommandTally();
  if (upgrade === true && machine.previous !== undefined) tally.expect(machine.previous);
  tally.expect(machine);
  return tally;
}

/** Runs once. A violation is part of the result, not an exception. */
export async function runMachine(
  schedule: FaultSchedule,
  plan: readonly PlannedCall[],
  options: MachineFaultOptions,
  tally = newTally(options),
): Promise<Attempt> {
  checkSchedule(schedule, options.servers ?? SERVERS);
  const { type } = schedule.find((fault) => losesWrites(fault.type)) ?? {};
  if (type !== undefined)
    throw new TypeError(`${type} loses commands, which the rules of a machine forbid: open the machine in play instead`);
  const knobs = steadyKnobs(schedule, options);
  const runMs = plan.reduce((ms, { atMs, afterUpgrade }) => (afterUpgrade === true ? ms : Math.max(ms, atMs)), knobs.runMs);
  const world = new ScenarioSimulator({
    knobs: { ...knobs, founds: options.through !== 'client', runMs },
    eventsKept: 1,
    record: true,
    usesPromises: true,
    ...(options.through !== 'client' && { simulateServers: (own) => simulateMembers(own, () => load) }),
  });
  const load: MachineLoad = new MachineLoad(world, options, { tally, schedule });
  const player = new SchedulePlayer(schedule, world);
  const play = (): Promise<void> => {
    if (options.through === 'client') spawnReplicas(world.stage, load);
    return load.play(plan);
  };
  await world.run({ play }, player);
  const calls = load.choices.made(plan);
  const test = formatReplay(player.schedule, `{ ...options, calls: ${formatCalls(calls)} }`);
  const run = await finishRun(world, player.schedule, {
    title: `machine ${options.machine.name} under faults`,
    test,
    focusOn: lastCalls,
  });
  const impossible = FAULT_TYPES.filter((each) => losesWrites(each) || (options.through !== 'client' && needsProgram(each))).map(nameFault);
  const unreached = run.unreached.filter((text) => !impossible.includes(text));
  return {
    schedule: run.schedule,
    violation: run.violation,
    virtualMs: run.virtualMs,
    plan,
    run: Object.assign(run, { calls, unreached, applied: load.checker.commands, commands: tally.counts, versions: tally.versions }),
    choiceOf: (call) => load.choices.choiceOf(call),
  };
}

/** Returns the indexes of the last calls, and of all faults and new leaders. */
function lastCalls(past: readonly RunEvent[]): number[] {
  const indexesOf = (test: (event: RunEvent) => boolean): number[] => past.flatMap((event, index) => (test(event) ? [index] : []));
  const notes = indexesOf(({ topic }) => topic === 'note').slice(-NOTES_IN_FOCUS);
  return [...notes, ...indexesOf(({ topic, state }) => topic === 'fault' || state?.role === 'leader'), past.length - 1];
}
