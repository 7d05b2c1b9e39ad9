/**
 * Runs of a scenario in a simulated world. Its servers, network, processes and faults live in
 * virtual time, and everything follows from one seed.
 */

import { type OptionNames, refuseUnknown } from '@quorate/protocol/internal';
import type { Condition } from '../check/sometimes.js';
import type { Violation } from '../check/verdict.js';
import { RandomFaults } from '../faults/random/random-faults.js';
import { PROGRAM_FAULT_TYPES } from '../faults/schedule.js';
import type { RunRecord } from '../trace/run-record.js';
import { drawKnobs, type Knobs } from '../world/knobs.js';
import { between, RandomStreams, STREAMS } from '../world/random-streams.js';
import { RandomProgramFaults } from './random-program-faults.js';
import type { Scenario } from './scenario.js';
import type { Interruption } from './scenario-run.js';
import { ScenarioSimulator } from './scenario-simulator.js';

export interface SimulatedRunOptions {
  readonly seed: number;
  /** Waits until the callbacks of settled promises have run; one task of the platform if absent. */
  readonly turn?: (() => Promise<void>) | undefined;
  /** The number of servers, 3 or 5; drawn from the seed if absent. */
  readonly servers?: number | undefined;
  /** The time during which there are faults, in virtual milliseconds; 2,500 to 5,000 if absent. */
  readonly runMs?: number | undefined;
  /** The one request that is interrupted; none if absent. */
  readonly interruption?: Interruption | undefined;
  /** True for a run without any other faults; false if absent. */
  readonly calm?: boolean | undefined;
  /** The number of events that are kept for `lastEvents`; 256 if absent. */
  readonly eventsKept?: number | undefined;
  /** True to record the run for `story` and `picture`; false if absent. */
  readonly record?: boolean | undefined;
}

export const RUN_OPTION_NAMES: OptionNames<SimulatedRunOptions> = {
  seed: true,
  turn: true,
  servers: true,
  runMs: true,
  interruption: { part: true, request: true, fate: true, expires: true },
  calm: true,
  eventsKept: true,
  record: true,
};

export interface SimulatedRun {
  readonly seed: number;
  /** The property that did not hold; undefined if all did. */
  readonly violation: Violation | undefined;
  /** A hash of all that the servers did and the scenario noted. Equal seeds give equal hashes. */
  readonly traceHash: string;
  readonly virtualMs: number;
  /** The number of requests that each program has sent. */
  readonly requests: ReadonlyMap<string, number>;
  readonly faults: number;
  /** The kinds of faults that have had no effect in this run. */
  readonly unreached: readonly string[];
  readonly sometimes: readonly (readonly [condition: string, count: number])[];
  readonly lastEvents: (count: number) => string[];
  /** The record of the run, if the option `record` was set. */
  readonly record?: RunRecord | undefined;
}

/** The faults of servers that a program can notice. */
const SERVER_FAULTS: readonly Condition[] = [
  'crash',
  'crash of a serving leader',
  'power lost on all servers at once',
  'server paused',
  'partition',
  'one-way cut',
  'slow links',
  'leadership handed over',
];

/**
 * Runs a scenario once, with random delays, observers, and crashes at the worst moment. A violation
 * is returned, and is neither thrown nor shrunk.
 */
export async function runSimulated(scenario: Scenario, options: SimulatedRunOptions): Promise<SimulatedRun> {
  refuseUnknown('runSimulated', options, RUN_OPTION_NAMES);
  const { seed, turn, eventsKept = 256, record = false } = options;
  const knobs = scenarioKnobs(options);
  const world = new ScenarioSimulator({ knobs, turn, eventsKept, record, onEffect: (sid, effect) => serverFaults.onEffect(sid, effect) });
  const { clock, streams, ensemble, trace, stage } = world;
  stage.interruption = options.interruption;
  stage.batchesMessages = options.calm !== true;
  const programFaults = new RandomProgramFaults({ clock, random: streams.stream(STREAMS.programFaults), run: stage });
  const serverFaults: RandomFaults = new RandomFaults(world, {
    clients: [],
    losesOnlyRestorableDisks: true,
    gentle: true,
    isReplaceable: () => false,
  });
  await world.run(scenario, {
    start() {
      if (options.calm === true) return;
      serverFaults.start();
      programFaults.start();
    },
    end() {
      programFaults.end();
      serverFaults.end(ensemble.sids);
    },
  });
  return {
    seed,
    violation: world.verdict.violation,
    traceHash: trace.hash,
    virtualMs: clock.now(),
    requests: stage.requests,
    faults: serverFaults.numbers.length + programFaults.count,
    unreached: [...stage.unreachedFaults(PROGRAM_FAULT_TYPES), ...world.sometimes.unreached(SERVER_FAULTS)],
    sometimes: stage.sometimes.entries(),
    lastEvents: (count) => trace.last(count),
    record: trace.recorder?.record({ title: `${scenario.name}, seed ${seed}` }),
  };
}

/**
 * Returns the numbers that differ from seed to seed.
 *
 * A session must last longer than a follower may serve without its leader. The margin must be large
 * enough for the client's lease to end first: see `Client.leaseSignal`.
 */
export function scenarioKnobs({ seed, servers, runMs }: SimulatedRunOptions): Knobs {
  const knobs = drawKnobs(seed, { servers });
  const own = new RandomStreams(seed).stream('knobs: stage');
  const syncLimit = between(own, 2, 3);
  return {
    ...knobs,
    syncLimit,
    sessionTimeoutTicks: 3 * (syncLimit + 1) + between(own, 2, 8),
    runMs: runMs ?? between(own, 2500, 5000),
    faultEveryMs: 1000,
    snapshotEvery: undefined,
    sessions: 'ensemble',
    readOnlyMode: false,
    quotas: 'none',
    // The server simulation already tests storage and transport, so keep them cheap here.
    logDisks: false,
    framed: false,
    spoilPermille: 0,
    flushSpikePermille: 0,
  };
}
