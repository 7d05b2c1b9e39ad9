/**
 * `npm run check caller-faults`: callers of a machine that hold no state, while the replicas, the
 * callers and the servers fail. Each call is applied once and in order, and gets its answer.
 *
 *     --runs 1000    the number of schedules; 100 by default
 *     --first N      the seed of the first schedule; 1 by default
 *     --goes-back    the store also goes back or is replaced, after which a call may fail
 *     --apache       one run against Apache ZooKeeper, in real time
 *
 * It also fails if a kind of event that the campaign is meant to cause has never happened.
 */
import { parseArgs } from 'node:util';
import { runSimulated } from '@quorate/testkit';
import { underFaults } from '@quorate/testkit/fast-check';
import { command, whole } from '../../harness/command-line.ts';
import { goneBackSchedules, RUN_MS } from '../gone-back/scenarios.ts';
import { playAgainstApache } from '../recipes/apache-run.ts';
import { turn } from '../recipes/turn.ts';
import { callersOnApache, callersScenario, EVENTS } from './scenario.ts';

/** The number of runs from which every kind of event is expected. */
const RUNS_FOR_COVERAGE = 300;

const EVENTS_SHOWN = 200;

async function runCampaign(first: number, runs: number): Promise<boolean> {
  const counts = new Map(Object.values(EVENTS).map((event) => [event, 0]));
  for (let seed = first; seed < first + runs; seed++) {
    const { violation, sometimes, lastEvents } = await runSimulated(callersScenario, { seed, turn, servers: 3, runMs: RUN_MS });
    if (violation !== undefined) {
      console.log(`${lastEvents(EVENTS_SHOWN).join('\n')}\n"${violation.property}" was violated: ${violation.message}`);
      console.log(`To repeat it: npm run check caller-faults -- --first ${seed} --runs 1`);
      return false;
    }
    for (const [event, count] of counts)
      if (sometimes.some(([name, times]) => name.endsWith(event) && times > 0)) counts.set(event, count + 1);
  }
  console.log(`${runs} schedules: each call was applied once and in order, and got its answer. Runs with`);
  for (const [event, count] of counts) console.log(`${String(count).padStart(8)} ${event}`);
  return runs < RUNS_FOR_COVERAGE || ![...counts.values()].includes(0);
}

await command(async () => {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '100' },
      first: { type: 'string', default: '1' },
      'goes-back': { type: 'boolean', default: false },
      apache: { type: 'boolean', default: false },
    },
  });
  const [runs, first] = [whole('runs', values.runs, 1), whole('first', values.first, 0)];
  if (values.apache) return playAgainstApache([callersOnApache], first);
  if (!values['goes-back']) return runCampaign(first, runs);
  await underFaults(goneBackSchedules(1), { play: callersScenario.play, servers: 1, runMs: RUN_MS, runs, seed: first });
  console.log(`${runs} schedules: no call was applied twice, and each got its answer or an error`);
  return true;
});
