/**
 * `npm run check lives`: a service lives through releases, outages from a second to a year, both
 * changes of the clocks, wrong clocks, and tasks that throw, block, hang or stop their job.
 *
 *     --seeds N   plays N lives; 100 if absent
 *     --seed N    the first seed; 1 if absent
 *     --events    prints what has happened in each life
 *
 * An oracle that shares no code with the product names the times that must run. No turn of the
 * event loop may do much work. `npm run check mutants` puts known faults back.
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../harness/command-line.ts';
import { live } from './life.ts';

await command(async () => {
  const { values } = parseArgs({
    options: { seeds: { type: 'string', default: '100' }, seed: { type: 'string', default: '1' }, events: { type: 'boolean' } },
  });
  const [lives, first] = [whole('seeds', values.seeds, 1), whole('seed', values.seed, 0)];
  const totals = { runs: 0, owed: 0, failed: 0 };
  for (let seed = first; seed < first + lives; seed++) {
    const { violation, chronicle, owed } = await live(seed);
    if (values.events) console.log(chronicle.events.join('\n'));
    totals.runs += chronicle.runs.length;
    totals.owed += owed;
    if (violation === undefined) continue;
    totals.failed++;
    console.log(`${violation.property}: ${violation.message}\n  npm run check lives -- --seed ${seed} --seeds 1 --events`);
  }
  console.log(`${lives} lives, ${totals.failed} failed: ${totals.runs} runs, of which the oracle demanded ${totals.owed} on time`);
  return totals.failed === 0;
});
