/**
 * `npm run check lives`: a service lives through releases, outages from a second to a year, both
 * changes of the clocks, wrong clocks, and tasks that throw, block, hang or stop their job. In a
 * second life for each seed, jobs have intervals, single times, retries and time limits, and are
 * paused and asked to run. A third has a queue and a limiter, whose limits change with releases.
 * Its tasks use locks, permits and their own queue, or kill, block and close their instance. In a
 * fourth, small web processes add tasks for large workers that compute, restart and stay away.
 *
 *     --seeds N   plays the lives of N seeds; 100 if absent
 *     --seed N    the first seed; 1 if absent
 *     --only NAME plays only the lives with `jobs`, with `tasks`, or with `workers`
 *     --events    prints what has happened in each life
 *
 * An oracle that shares no code with the product names the times that must run. No turn of the
 * event loop may do much work. `npm run check mutants` puts known faults back.
 */
import { parseArgs } from 'node:util';
import { command, whole } from '../../harness/command-line.ts';
import { live } from './life.ts';
import { liveWithTasks } from './tasks-life.ts';
import { liveWithWorkers } from './workers-life.ts';

await command(async () => {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '100' },
      seed: { type: 'string', default: '1' },
      events: { type: 'boolean' },
      only: { type: 'string' },
    },
  });
  const [lives, first] = [whole('seeds', values.seeds, 1), whole('seed', values.seed, 0)];
  const { only, events = false } = values;
  if (![undefined, 'jobs', 'tasks', 'workers'].includes(only)) throw new RangeError(`--only must be jobs, tasks or workers, not "${only}"`);
  const results: boolean[] = [];
  const plays = (name: string): boolean => (only ?? name) === name;
  if (plays('jobs')) for (const hasOptions of [false, true]) results.push(await playJobs(first, lives, { hasOptions, events }));
  if (plays('tasks')) results.push(await playTasks(first, lives, events));
  if (plays('workers')) results.push(await playWorkers(first, lives, events));
  return results.every(Boolean);
});

async function playJobs(first: number, lives: number, { hasOptions, events }: Record<'hasOptions' | 'events', boolean>): Promise<boolean> {
  const totals = { runs: 0, owed: 0, orders: 0, failed: 0 };
  for (let seed = first; seed < first + lives; seed++) {
    const { violation, chronicle, owed } = await live(seed, { hasOptions });
    if (events) console.log(chronicle.events.join('\n'));
    totals.runs += chronicle.runs.length;
    totals.owed += owed;
    totals.orders += chronicle.orders.length;
    if (violation === undefined) continue;
    totals.failed++;
    console.log(`${violation.property}: ${violation.message}\n  npm run check lives -- --only jobs --seed ${seed} --seeds 1 --events`);
  }
  const kind = hasOptions ? ` with options and ${totals.orders} orders` : '';
  console.log(`${lives} lives${kind}, ${totals.failed} failed: ${totals.runs} runs, of which the oracle demanded ${totals.owed} on time`);
  return totals.failed === 0;
}

async function playTasks(first: number, lives: number, showsEvents: boolean): Promise<boolean> {
  const totals = { tasks: 0, runs: 0, grants: 0, failed: 0 };
  for (let seed = first; seed < first + lives; seed++) {
    const { violation, book, events } = await liveWithTasks(seed);
    if (showsEvents) console.log(events.join('\n'));
    for (const name of ['tasks', 'runs', 'grants'] as const) totals[name] += book[name].length;
    if (violation === undefined) continue;
    totals.failed++;
    console.log(`${violation.property}: ${violation.message}\n  npm run check lives -- --only tasks --seed ${seed} --seeds 1 --events`);
  }
  console.log(`${lives} lives, ${totals.failed} failed: ${totals.tasks} tasks in ${totals.runs} runs, and ${totals.grants} permits`);
  return totals.failed === 0;
}

async function playWorkers(first: number, lives: number, showsEvents: boolean): Promise<boolean> {
  const totals = { tasks: 0, loads: 0, refusals: 0, timed: 0, failed: 0 };
  for (let seed = first; seed < first + lives; seed++) {
    const { violation, counts, events } = await liveWithWorkers(seed);
    if (showsEvents) console.log(events.join('\n'));
    for (const name of ['tasks', 'loads', 'refusals', 'timed'] as const) totals[name] += counts[name];
    if (violation === undefined) continue;
    totals.failed++;
    console.log(`${violation.property}: ${violation.message}\n  npm run check lives -- --only workers --seed ${seed} --seeds 1 --events`);
  }
  const standIns = `${totals.loads} stand-ins, and ${totals.refusals} warnings of processes too small for that`;
  console.log(`${lives} lives, ${totals.failed} failed: ${totals.tasks} tasks, ${totals.timed} timed beside busy workers; ${standIns}`);
  return totals.failed === 0;
}
