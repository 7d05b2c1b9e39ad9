/** Every seeded campaign that needs no peer and no real time. A test names a missing one. */
import { VirtualClock } from '@quorate/ports';
import { describeInterruption, runSimulated, runWithInterruptions, simulate } from '@quorate/testkit';
import { type FaultOptions, type FaultSchedule, faultSchedules, replay } from '@quorate/testkit/fast-check';
import * as fc from 'fast-check';
import { CORRECT_STORES } from '../../../packages/testkit/test/support/sample-stores.ts';
import { CORRECT_TRANSPORTS } from '../../../packages/testkit/test/support/sample-transports.ts';
import { firstFailure } from '../../harness/run-suite.ts';
import { columns } from '../../peers/differential/columns.ts';
import { differential } from '../../peers/differential/differential.ts';
import { startModel } from '../../peers/differential/model.ts';
import { startVirtual } from '../../peers/differential/ours.ts';
import { faultOfMutations } from '../../real/fuzz/try-readers.ts';
import { Run as SizesRun } from '../../real/sizes/run.ts';
import { callersScenario } from '../caller-faults/scenario.ts';
import { playChanges } from '../change-faults/trial.ts';
import { serviceScenario } from '../coordinator-faults/service-scenario.ts';
import { violationOfTasks } from '../coordinator-faults/tasks-scenario.ts';
import { goneBackScenarios, goneBackSchedules, RUN_MS } from '../gone-back/scenarios.ts';
import { graphsOf, KINDS } from '../graphs/graphs.ts';
import { Trial } from '../graphs/trial.ts';
import { drawHistory, play as playHistory, SICK_EVERY } from '../join-faults/history.ts';
import { live } from '../lives/life.ts';
import { liveWithTasks } from '../lives/tasks-life.ts';
import { liveWithWorkers } from '../lives/workers-life.ts';
import { asViolation, type Place, runSeed } from '../machine-faults/seeds.ts';
import { runSickSeed } from '../machine-faults/sick-seeds.ts';
import { SOUND, trySoundMachines } from '../machine-faults/sound-machines.ts';
import { playOldCopies } from '../old-copies/trial.ts';
import { gameOf } from '../recipes/odd/odd-run.ts';
import { playOdd } from '../recipes/odd/world.ts';
import { allScenarios, interruptedOf } from '../recipes/scenarios.ts';
import { turn } from '../recipes/turn.ts';
import { type SeedOptions, simulationOf } from '../sim/seeds.ts';
import { judge, loadBuilds } from '../sound-worlds/judge.ts';
import { build } from '../sound-worlds/play.ts';
import { MATRIX_SEEDS } from '../storage/matrix.ts';
import type { PartName } from '../storage/parts.ts';
import { runOrder } from '../storage/run-order.ts';
import type { Campaign, Verdict } from './campaign.ts';
import { faultOfTests, propertyFiles } from './properties.ts';

/** The interval between the seeds of `sim` that run twice, as a check of determinism. */
const TWICE_EVERY = 25;
/** The interval between the interruptions that one seed of a recipe tries. */
const INTERRUPT_EVERY = 101;
/** The numbers of cases in one seed: inputs to each reader, and histories beside the model. */
const MUTATIONS = 200;
const HISTORIES = 10;

export const CAMPAIGNS: readonly Campaign[] = [
  sim('zab', '--level zab', { level: 'zab' }),
  sim('short-zab', '--short --level zab', { short: true, level: 'zab' }),
  sim('servers', '--level server', {}),
  sim('lone', '--servers 1', { servers: 1 }),
  sim('log-disks', '--log-disks', { logDisks: true }),
  sim('sick-zab', '--sick --level zab', { sick: true, level: 'zab' }),
  sim('sick-servers', '--sick', { sick: true }),
  graphs(3),
  graphs(5),
  {
    name: 'old-copies',
    check: 'old-copies',
    play: (seed) => playOldCopies(seed).verdict.violation,
    details: (seed) => `--from ${seed} --seeds 1`,
  },
  deployments('all', 'join-faults', 1),
  deployments('sick', 'join-faults --sick', SICK_EVERY),
  ...machines('zab'),
  ...machines('client'),
  {
    name: 'caller-faults/plain',
    check: 'caller-faults',
    play: async (seed) => (await runSimulated(callersScenario, { seed, turn, servers: 3, runMs: RUN_MS })).violation,
    details: (seed) => `--first ${seed} --runs 1`,
  },
  {
    name: 'caller-faults/goes-back',
    check: 'caller-faults --goes-back',
    play: (seed) => playSchedule(goneBackSchedules(1), seed, { play: callersScenario.play, servers: 1, runMs: RUN_MS }),
    details: (seed) => `--first ${seed} --runs 1`,
  },
  {
    name: 'change-faults',
    check: 'change-faults',
    play: async (seed) => (await playChanges(seed)).violation,
    details: (seed) => `--seed ${seed}`,
  },
  {
    name: 'coordinator-faults/service',
    check: 'coordinator-faults --only service',
    play: (seed) => playSchedule(faultSchedules(), seed, { play: serviceScenario.play }),
    details: (seed) => `--seed ${seed} --schedules 1`,
  },
  {
    name: 'coordinator-faults/tasks',
    check: 'coordinator-faults --only tasks',
    play: violationOfTasks,
    details: (seed) => `--seed ${seed} --schedules 1`,
  },
  lives('jobs', live),
  { ...lives('jobs', (seed) => live(seed, { hasOptions: true })), name: 'lives/job-options' },
  lives('tasks', liveWithTasks),
  lives('workers', liveWithWorkers),
  {
    name: 'sound-worlds',
    check: 'sound-worlds',
    play: playSoundWorld,
    details: (seed) => `--from ${seed} --seeds 1 --events`,
  },
  goneBack(1),
  goneBack(3),
  {
    name: 'recipes/faults',
    check: 'recipes',
    play: async (seed) => (await runSimulated(inTurn(allScenarios, seed), { seed, turn, eventsKept: 1 })).violation,
    details: (seed) => `--only ${inTurn(allScenarios, seed).name} --seed ${seed}`,
  },
  { name: 'recipes/interrupted', check: 'recipes --interrupt', play: interruptRecipe },
  { name: 'recipes/odd', check: 'recipes', play: (seed) => playOdd(gameOf(seed), seed), details: (seed) => `--odd-seed ${seed}` },
  ...(['power', 'locks', 'rot', 'pages', 'faults'] as const).map(storage),
  { ...storage('matrix'), seedsMax: MATRIX_SEEDS },
  { name: 'sizes', check: 'sizes', play: (seed) => void new SizesRun(seed).play(), details: (seed) => `--seed ${seed}` },
  { name: 'fuzz', check: 'fuzz', play: (seed) => faultOfMutations(MUTATIONS, seed) },
  { name: 'properties', check: 'properties', play: (seed) => faultOfTests(inTurn(propertyFiles(), seed), seed) },
  { name: 'contracts', check: 'contracts', play: trySuite },
  {
    name: 'differential',
    check: 'differential --model',
    play: compareWithModel,
    details: (seed) => `--servers ${inTurn([1, 3], seed)} --seed ${seed} --runs ${HISTORIES}`,
  },
];

function sim(variant: string, options: string, how: Partial<SeedOptions>): Campaign {
  return {
    name: `sim/${variant}`,
    check: `sim ${options}`,
    play(seed) {
      const simulation = {
        ...simulationOf(seed, { level: 'server', logDisks: false, reconfig: 'some', founding: 'some', ...how }),
        eventsKept: 1,
      };
      const { violation, traceHash } = simulate(simulation);
      const differs = seed % TWICE_EVERY === 0 && simulate(simulation).traceHash !== traceHash;
      return differs ? 'Determinism: a second run has another trace' : violation;
    },
    details: (seed) => `--seed ${seed} --shrink`,
  };
}

function graphs(voters: number): Campaign {
  const all = graphsOf(voters);
  const cases = all.flatMap((graph, number) => KINDS.map((kind) => ({ graph, number, kind })));
  return {
    name: `graphs/${voters}`,
    check: `graphs --voters ${voters}`,
    play(seed) {
      const { graph, number, kind } = inTurn(cases, seed);
      const trial = new Trial(graph, kind, seed * all.length + number, 1);
      trial.run();
      return trial.verdict.violation;
    },
    details(seed) {
      const { number, kind } = inTurn(cases, seed);
      return `--kind ${kind} --graph ${number} --from ${seed} --seeds 1 --events 5000`;
    },
  };
}

function deployments(variant: string, check: string, stride: number): Campaign {
  return {
    name: `join-faults/${variant}`,
    check,
    play: (seed) => playHistory(drawHistory(seed * stride)).violation,
    details: (seed) => `--seed ${seed * stride} --shrink`,
  };
}

function machines(place: Place): Campaign[] {
  const check = `machine-faults --only ${place}`;
  const details = (seed: number): string => `--first ${seed} --runs 1`;
  return [
    { name: `machine-faults/${place}`, check, details, play: async (seed) => (await runSeed(place, seed)).violation },
    {
      name: `machine-faults/sick-${place}`,
      check: `${check} --sick`,
      details,
      play: async (seed) => (await runSickSeed(place, seed)).violation,
    },
    {
      name: `machine-faults/sound-${place}`,
      check: `${check} --sound`,
      play: (seed) => trySoundMachines(place, { runs: 1, first: seed }, [inTurn(SOUND, seed)]).then(() => undefined),
    },
  ];
}

function lives(only: string, play: (seed: number) => Promise<{ readonly violation?: Verdict }>): Campaign {
  return {
    name: `lives/${only}`,
    check: `lives --only ${only}`,
    play: async (seed) => (await play(seed)).violation,
    details: (seed) => `--seed ${seed} --seeds 1 --events`,
  };
}

function goneBack(servers: number): Campaign {
  return {
    name: `gone-back/${servers}`,
    check: 'gone-back',
    play: (seed) => playSchedule(goneBackSchedules(servers), seed, { play: inTurn(goneBackScenarios, seed).play, servers, runMs: RUN_MS }),
    // Of two schedules, the check runs one with each number of servers.
    details: (seed) => `--only ${inTurn(goneBackScenarios, seed).name} --seed ${seed} --schedules 2`,
  };
}

function storage(part: PartName): Campaign {
  return { name: `storage/${part}`, check: `storage --only ${part}`, play: async (seed) => (await runOrder({ part, seed })).failures[0] };
}

/** Plays the first schedule that `underFaults` draws from a seed, without shrinking. */
async function playSchedule(schedules: fc.Arbitrary<FaultSchedule>, seed: number, options: FaultOptions): Promise<Verdict> {
  const [schedule = []] = await fc.sample(fc.noBias(schedules), { seed, numRuns: 1 });
  return replay(schedule, options).then(
    () => undefined,
    (error: unknown) => asViolation(error).run.violation,
  );
}

/** Compares with the bundles of the releases that `main.ts` has made. */
async function playSoundWorld(seed: number): Promise<Verdict> {
  const releases = await loadBuilds(JSON.parse(process.env.QUORATE_RELEASE_BUNDLES as string));
  const { outcome, faults } = await judge(build, releases, inTurn(build.kinds, seed), seed);
  return faults.length === 0 ? undefined : [...faults, JSON.stringify(outcome.plan)].join('\n');
}

async function interruptRecipe(seed: number): Promise<Verdict> {
  const { scenario, ...ways } = interruptedOf(inTurn(allScenarios, seed));
  for await (const { interruption, violation } of runWithInterruptions(scenario, { seed, turn, every: INTERRUPT_EVERY, ...ways })) {
    if (violation === undefined) continue;
    const how = interruption === undefined ? 'without an interruption' : describeInterruption(interruption);
    return `${scenario.name}, ${how}: ${violation.property}: ${violation.message}`;
  }
  return undefined;
}

async function trySuite(seed: number): Promise<Verdict> {
  const [name, suite] = inTurn(Object.entries({ ...CORRECT_TRANSPORTS, ...CORRECT_STORES }), seed);
  const failure = await firstFailure(suite, { seed, runs: 1, timeoutMs: 60_000 });
  return failure && `${name}: ${failure.message}`;
}

async function compareWithModel(seed: number): Promise<Verdict> {
  const servers = inTurn([1, 3], seed);
  const clock = new VirtualClock();
  const [model, ours] = [startModel(servers, clock), await startVirtual(servers, clock)];
  const { found } = await differential({
    theirs: model.ways,
    ours: ours.ways,
    known: [],
    seed,
    runs: HISTORIES,
    stepsMax: 60,
    shrinksMax: 0,
  });
  await ours.close();
  await model.close();
  return found && ['a history differs', ...columns(found.outcome.laps, 'model')].join('\n');
}

/** Returns the case of a seed. Consecutive seeds go through all cases. */
function inTurn<T>(cases: readonly T[], seed: number): T {
  return cases[seed % cases.length] as T;
}
