/**
 * `npm run check recipes`: every recipe under simulated faults.
 *
 *     --seeds 200               seeds 1 to 200, and once with each request interrupted
 *     --only lock,semaphore     only these scenarios
 *     --only lock --seed 42     one seed, twice, with its events
 *     --only lock --interrupt   only interruptions
 *     --apache                  against Apache ZooKeeper, in real time
 *     --beside                  every other client uses the recipes of the newest release
 *     --odd 60                  60 minutes of odd values and names, and of tasks that throw
 *     --odd-seed 42             one run of these
 *
 * A run of all recipes ends with a minute of odd use.
 *
 * The exit status is 1 if something does not hold, and 2 if the command line is wrong.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { recipeScenarios, runSimulated, type Scenario } from '@quorate/testkit';
import { command, whole } from '../../harness/command-line.ts';
import { NEWEST_RELEASE } from '../../harness/release-table.ts';
import { playAgainstApache } from './apache-run.ts';
import { playForMinutes, playSeed } from './odd/odd-run.ts';
import { allScenarios } from './scenarios.ts';
import { runScenarios } from './scenarios-run.ts';
import { turn } from './turn.ts';

/** The number of events that a failure shows. `EVENTS_KEPT` are kept for it. */
const EVENTS_SHOWN = 120;
const EVENTS_KEPT = 100_000;

function chosen(only: readonly string[]): readonly Scenario[] {
  const names = only.flatMap((list) => list.split(','));
  if (names.length === 0) return allScenarios;
  return names.map((name) => {
    const scenario = allScenarios.find((one) => one.name === name);
    if (scenario === undefined) throw new RangeError(`--only is one of ${allScenarios.map((one) => one.name).join(', ')}, not "${name}"`);
    return scenario;
  });
}

/** Runs one seed twice. Both runs must be the same. */
async function playOne(scenario: Scenario, seed: number, events: number): Promise<boolean> {
  const options = { seed, turn, eventsKept: EVENTS_KEPT };
  const first = await runSimulated(scenario, options);
  const repeated = (await runSimulated(scenario, options)).traceHash === first.traceHash;
  for (const line of first.lastEvents(events)) console.log(line);
  const outcome = first.violation === undefined ? 'holds' : `fails: ${first.violation.property}: ${first.violation.message}`;
  console.log(
    `${scenario.name}, seed ${seed}, ${outcome}; trace ${first.traceHash}${repeated ? ', twice' : ' and ANOTHER the second time'}`,
  );
  return first.violation === undefined && repeated;
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '50' },
      from: { type: 'string', default: '1' },
      seed: { type: 'string' },
      only: { type: 'string', multiple: true, default: [] },
      jobs: { type: 'string', default: String(availableParallelism()) },
      interrupt: { type: 'boolean', default: false },
      every: { type: 'string', default: '1' },
      events: { type: 'string', default: String(EVENTS_SHOWN) },
      apache: { type: 'boolean', default: false },
      beside: { type: 'boolean', default: false },
      odd: { type: 'string' },
      'odd-seed': { type: 'string' },
    },
  });
  const scenarios = values.beside && values.only.length === 0 ? recipeScenarios : chosen(values.only);
  const from = whole('from', values.from, 0);
  if (values['odd-seed'] !== undefined) return playSeed(whole('odd-seed', values['odd-seed'], 0));
  if (values.odd !== undefined) return playForMinutes(whole('odd', values.odd, 1), from);
  if (values.apache) return playAgainstApache(scenarios, from);
  if (values.seed !== undefined) {
    const [scenario, other] = scenarios;
    if (scenario === undefined || other !== undefined) throw new RangeError('--seed goes with one scenario: say --only NAME');
    return playOne(scenario, whole('seed', values.seed, 0), whole('events', values.events, 0));
  }
  const run = {
    names: scenarios.map(({ name }) => name),
    from,
    count: values.interrupt ? 0 : whole('seeds', values.seeds, 1),
    every: whole('every', values.every, 1),
    jobs: whole('jobs', values.jobs, 1),
  };
  if (values.beside) return runScenarios({ ...run, beside: NEWEST_RELEASE });
  const holds = await runScenarios(run);
  const isWhole = values.only.length === 0 && !values.interrupt;
  return (!isWhole || (await playForMinutes(1, from))) && holds;
});
