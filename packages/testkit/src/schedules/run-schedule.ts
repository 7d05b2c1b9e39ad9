/** One run of a user's programs under a schedule. The schedule is all that varies between runs. */

import { checkByRules, checkFunction, checkOption, checkWhole, type OptionRule } from '@quorate/protocol/internal';
import type { Violation } from '../check/verdict.js';
import { type FaultSchedule, formatReplay, nameFault } from '../faults/schedule.js';
import { picture } from '../picture/picture.js';
import { scenarioKnobs } from '../scenario/run-simulated.js';
import type { Stage } from '../scenario/scenario.js';
import { ENDING_MS, ScenarioSimulator } from '../scenario/scenario-simulator.js';
import type { TransportFactory } from '../scenario/simulated-servers.js';
import type { RunEvent, RunRecord } from '../trace/run-record.js';
import type { Knobs } from '../world/knobs.js';
import { checkSchedule, FAULT_TYPES } from './check-schedule.js';
import { SchedulePlayer } from './schedule-player.js';
import { TransportWatch } from './transport-watch.js';
import { writeAndVerify } from './write-and-verify.js';

/** The system under test: programs, a transport, or both. */
export interface FaultOptions {
  /**
   * Starts the programs with `stage.spawn`, and resolves when they have returned. It is called once
   * for each run, so it must create its own state. The run ends when it resolves, even if faults
   * are still scheduled. If absent, two programs write and verify znodes.
   */
  readonly play?: ((stage: Stage) => Promise<void | object>) | undefined;
  /**
   * The transport between the servers; the simulator's own if absent. The function is called each
   * time a server starts.
   */
  readonly transport?: TransportFactory | undefined;
  /** The number of servers, 1 to 9; 3 if absent. Pass the same number to `faultSchedules`. */
  readonly servers?: number | undefined;
  /**
   * The virtual time at which `actor.finishSignal` aborts, in milliseconds; 5,000 if absent. A run
   * always continues for one session timeout (2,000 ms) after its last fault.
   */
  readonly runMs?: number | undefined;
  /** The number of schedules that `underFaults` draws from an arbitrary; 100 if absent. */
  readonly runs?: number | undefined;
  /** The seed with which `underFaults` draws them; fast-check chooses one if absent. */
  readonly seed?: number | undefined;
}

/** The outcome of one run. */
export interface FaultRun {
  readonly schedule: FaultSchedule;
  /** The names of the programs that faults could affect. */
  readonly programs: readonly string[];
  /** The first rule that was violated; undefined if the run passed. */
  readonly violation: Violation | undefined;
  /**
   * The things not tried: faults that had no effect, and rules of a transport that no traffic has
   * tested. The result of `underFaults` has what none of its runs has reached.
   */
  readonly unreached: readonly string[];
  readonly virtualMs: number;
  /** A hash of all events. A deterministic test has the same hash in each run of a schedule. */
  readonly traceHash: string;
  /** All events as plain data, for `story(run)`. */
  readonly record: RunRecord;
  /** A self-contained web page that shows the run. */
  readonly html: string;
}

export const SERVERS = 3;
export const SERVERS_MAX = 9;
export const RUN_MS = 5_000;
const TICK_TIME_MS = 100;
const SESSION_TIMEOUT_MS = 2_000;
/** The stall limit that is to this session timeout as the two defaults are to each other. */
const STALL_MS = 300;

/** The rules of the options that every kind of run has. */
export const RUN_OPTION_RULES: Readonly<Record<string, OptionRule>> = {
  servers: (name, value) => checkWhole(name, value, 1, SERVERS_MAX),
  runMs: (name, value) => checkWhole(name, value, 1, 1e9),
  runs: (name, value) => checkWhole(name, value, 1, 1e9),
  seed: (name, value) => checkOption(Number.isFinite(value), name, 'a number', value),
};

/** Throws a TypeError for an option that is unknown or invalid. */
export function checkFaultOptions(options: FaultOptions): void {
  checkOption((options?.play ?? options?.transport) !== undefined, 'options', 'an object with play, transport or both', options);
  checkByRules('a run under faults', options, { play: checkFunction, transport: checkFunction, ...RUN_OPTION_RULES });
}

/** Runs a schedule once. A violation is part of the result, not an exception. */
export async function runSchedule(schedule: FaultSchedule, options: FaultOptions): Promise<FaultRun> {
  const { play = writeAndVerify, transport, servers = SERVERS } = options;
  checkSchedule(schedule, servers);
  const watched: TransportFactory | undefined = transport && ((context) => watch.monitor.watch(context.sid, transport(context)));
  const world = new ScenarioSimulator({ knobs: steadyKnobs(schedule, options), transport: watched, eventsKept: 1, record: true });
  const watch = new TransportWatch(world, schedule);
  const player = new SchedulePlayer(schedule, world);
  await world.run({ play }, player);
  return finishRun(world, player.schedule, { title: 'a run under faults', test: formatReplay(player.schedule) }, transport && watch);
}

interface Presentation extends Pick<RunRecord, 'title' | 'test'> {
  /** Chooses the events that a picture shows first, among those up to the violation. */
  readonly focusOn?: (past: readonly RunEvent[]) => number[];
}

/** Lets the servers recover, and returns the outcome. */
export async function finishRun(
  world: ScenarioSimulator,
  schedule: FaultSchedule,
  { focusOn, ...about }: Presentation,
  watch?: TransportWatch,
): Promise<FaultRun> {
  if (world.verdict.isClean) await awaitRecovery(world);
  if (world.verdict.isClean) await watch?.finish().catch((error) => world.stage.failWith(error));
  const whole = world.trace.recorder?.record(about) as RunRecord;
  const { violation, events } = whole;
  const focus = violation && focusOn?.(events.slice(0, (violation.after ?? events.length) + 1));
  const record = violation && focus ? { ...whole, violation: { ...violation, focus } } : whole;
  return {
    schedule,
    violation: world.verdict.violation,
    unreached: [...unreachedFaults(world, schedule), ...(watch?.monitor.unreached ?? [])],
    virtualMs: world.clock.now(),
    traceHash: world.trace.hash,
    programs: world.stage.vulnerable.map(({ name }) => name),
    record,
    get html() {
      return picture(record);
    },
  };
}

/** Names the faults of the schedule that had no effect, and the types of which none had one. */
function unreachedFaults({ stage }: ScenarioSimulator, schedule: FaultSchedule): string[] {
  const missed = schedule.filter((fault) => fault.type !== 'heal' && !stage.struck.has(fault));
  return [
    ...missed.map(({ type, atMs }) => `${nameFault(type)} at ${atMs} ms`),
    ...stage.unreachedFaults(FAULT_TYPES.filter((type) => type !== 'heal')),
  ];
}

/** Fails the run unless every server serves again, with the same transactions as the others. */
async function awaitRecovery(world: ScenarioSimulator): Promise<void> {
  const { ensemble, clock, stage, verdict } = world;
  const lagging = (): readonly number[] => {
    const newest = Math.max(...ensemble.sids.map((sid) => ensemble.server(sid)?.lastZxid ?? 0));
    return ensemble.sids.filter((sid) => !ensemble.server(sid)?.status.serving || ensemble.server(sid)?.lastZxid !== newest);
  };
  await world.runUntil(() => lagging().length === 0, clock.now() + ENDING_MS);
  if (verdict.isClean && lagging().length > 0)
    stage.fail('Recovery', `S${lagging().join(' and S')} did not catch up within ${ENDING_MS} ms after the last fault`);
}

/** Returns a world without jitter or loss, so that a failure is explained by its schedule. */
export function steadyKnobs(schedule: FaultSchedule, { servers = SERVERS, runMs = RUN_MS }: FaultOptions): Knobs {
  const ends = schedule.map((fault) => fault.atMs + ('forMs' in fault ? (fault.forMs ?? 0) : 0));
  return {
    ...scenarioKnobs({ seed: 1, servers }),
    runMs: Math.max(runMs, ...ends.map((endMs) => endMs + SESSION_TIMEOUT_MS)),
    observers: 0,
    weights: undefined,
    tickTimeMs: TICK_TIME_MS,
    initLimit: 10,
    syncLimit: 4,
    sessionTimeoutTicks: SESSION_TIMEOUT_MS / TICK_TIME_MS,
    sweepEveryTicks: 10,
    // A short log makes the leader send snapshots, which a transport has to carry as well.
    snapshotEvery: 20,
    limits: { committedLogTxns: 10, ...(schedule.some(({ type }) => type === 'stallDisk') && { stallMsMin: STALL_MS }) },
    latencyMinMs: 1,
    latencyMaxMs: 1,
    latencySpikePermille: 0,
    datagramLossPermille: 0,
    datagramCopyPermille: 0,
    datagramLatePermille: 0,
    flushMinMs: 1,
    flushMaxMs: 1,
  };
}
