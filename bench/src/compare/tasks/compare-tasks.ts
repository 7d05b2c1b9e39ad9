/** Measures how fast tasks pass through a queue (bench/peers/README.md). */
import { Contest, type ContestOptions } from '../contest.js';
import { rounded, tableHead, tableRow } from '../table.js';
import { compareBusyWorker, compareScript, compareSteadyLoad } from './compare-fleets.js';
import { fleetEntrants, type QueueName, queuesOf, type TaskEntrant, taskPeers } from './entrants.js';
import { CONCURRENCY, PRODUCERS } from './order.js';
import { type Figures, Services } from './services.js';

/** The number of tasks in a round of `batch`, and in a step of its warm-up. */
const BATCH_TASKS = 10_000;
const BATCH_WARMING_TASKS = 2_000;

type Rows = (contest: Contest<TaskEntrant>, services: Services) => Promise<void>;

/** The rows in which all entrants take part. */
const SHARED_ROWS = {
  async rate(contest, services) {
    const { contestants, timeMs } = contest.options;
    const results = await contest.rounds(contestants, (entrant) => services.measure(entrant, { type: 'flow', timeMs }));
    contest.printRow(`${PRODUCERS} producers, ${CONCURRENCY} at once`, '/s', results, ({ perSecond }) => perSecond);
    contest.printRow('the same: processor time per task', ' µs', results, ({ cpuUs }) => cpuUs);
  },

  async start(contest, services) {
    const { contestants, timeMs } = contest.options;
    const measure = (entrant: TaskEntrant, ms: number) => services.measure(entrant, { type: 'single', timeMs: ms / 2 });
    await contest.warm('one task at a time', contestants, async (entrant, ms) => ({
      perSecond: 1_000 / (await measure(entrant, ms)).waitMs,
    }));
    const results = await contest.rounds(contestants, (entrant) => measure(entrant, timeMs));
    contest.printRow('one task at a time: add to start', ' ms', results, ({ waitMs }) => waitMs);
    contest.printRow('the same: p99', ' ms', results, ({ waitP99Ms }) => waitP99Ms);
  },

  async batch(contest, services) {
    const { contestants } = contest.options;
    const measure = async (entrant: TaskEntrant, count: number) => ({
      fill: await services.measure(entrant, { type: 'fill', count }),
      drain: await services.measure(entrant, { type: 'drain' }),
    });
    await contest.warm('batches', contestants, async (entrant) => (await measure(entrant, BATCH_WARMING_TASKS)).fill);
    const results = await contest.rounds(contestants, (entrant) => measure(entrant, BATCH_TASKS));
    contest.printRow(`${rounded(BATCH_TASKS)} tasks are added in batches`, '/s', results, ({ fill }) => fill.perSecond);
    contest.printRow('the same tasks run', '/s', results, ({ drain }) => drain.perSecond);
  },
} satisfies Record<string, Rows>;

/** The rows with separate processes. */
const FLEET_ROWS = ['two', 'twenty', 'script', 'busy'] as const;

/** The names for `--rows`. */
export const ROWS = ['rate', 'start', 'batch', 'backlog', ...FLEET_ROWS] as const;

export interface TaskOptions {
  readonly rows: readonly (typeof ROWS)[number][];
  readonly queues: readonly QueueName[];
  /** The number of waiting tasks in `backlog`. `script` has a tenth, of ten times the size. */
  readonly waiting: number;
}

/** Prints the tables, and returns their rows. */
export async function compareTasks(options: ContestOptions, { rows, queues, waiting }: TaskOptions): Promise<Contest['rows']> {
  const printed: Contest['rows'] = [];
  const shared = rows.filter((row): row is keyof typeof SHARED_ROWS => row in SHARED_ROWS);
  if (shared.length > 0) {
    const contestants = [...taskPeers(queues), ...options.contestants.flatMap((each) => queuesOf(each, queues))];
    const contest = new Contest({ ...options, contestants });
    await using services = new Services();
    for (const entrant of contestants) await services.start(entrant);
    contest.printHead('tasks');
    await warmByFlow(contest, services);
    for (const row of shared) await SHARED_ROWS[row](contest, services);
    printed.push(...contest.rows);
  }
  if (rows.includes('backlog'))
    for (const entrant of options.contestants.flatMap((each) => queuesOf(each, ['file'])))
      printed.push(...(await compareBacklog(options, entrant, waiting)));
  if (FLEET_ROWS.some((row) => rows.includes(row))) {
    const contest = new Contest({ ...options, contestants: fleetEntrants(options.contestants, queues) });
    contest.printHead('separate processes; less is better');
    if (rows.includes('two')) await compareSteadyLoad(contest, 2);
    if (rows.includes('twenty')) await compareSteadyLoad(contest, 20);
    if (rows.includes('script')) await compareScript(contest, Math.ceil(waiting / 10));
    if (rows.includes('busy')) for (const taskMs of [0, 200, 1_000, 3_000]) await compareBusyWorker(contest, taskMs);
    printed.push(...contest.rows);
  }
  return printed;
}

function warmByFlow(contest: Contest<TaskEntrant>, services: Services): Promise<void> {
  const flow = (entrant: TaskEntrant, timeMs: number): Promise<Figures> => services.measure(entrant, { type: 'flow', timeMs });
  return contest.warm(`${PRODUCERS} producers`, contest.options.contestants, flow);
}

/** Sets a queue with waiting tasks beside an empty one of the same kind. */
async function compareBacklog(options: ContestOptions, entrant: TaskEntrant, waiting: number): Promise<Contest['rows']> {
  const empty = { ...entrant, name: 'none waiting', isOurs: false };
  const full = { ...entrant, name: `${rounded(waiting, 9)} waiting`, isOurs: true };
  const contest = new Contest({ ...options, contestants: [empty, full] });
  await using services = new Services();
  for (const each of [empty, full]) await services.start(each);
  contest.printHead(`${entrant.name} before its backlog`);
  await warmByFlow(contest, services);
  await fillAndPrintMemory(services, full, waiting);
  const results = await contest.rounds([empty, full], (each) => services.measure(each, { type: 'flow', timeMs: 2 * options.timeMs }));
  contest.printHead(`${entrant.name} with a backlog`);
  contest.printRow(`${PRODUCERS} producers, ${CONCURRENCY} at once`, '/s', results, ({ perSecond }) => perSecond);
  // The median hides the few rounds with a snapshot or a long garbage collection.
  contest.printRow('the same: all rounds together', '/s', new Map([...results].map(([each, rounds]) => [each, [rounds]])), overallRate);
  contest.printRow('the same: processor time per task', ' µs', results, ({ cpuUs }) => cpuUs);
  return contest.rows;
}

async function fillAndPrintMemory(services: Services, entrant: TaskEntrant, waiting: number): Promise<void> {
  const before = await services.memoryOf(entrant);
  console.log(tableHead(['waiting tasks', 'added', 'live memory', 'more per task', 'resident memory', 'more per task']));
  const megabytes = (bytes: number): string => `${rounded(bytes / 1e6)} MB`;
  console.log(tableRow(['0', '–', megabytes(before.liveBytes), '–', megabytes(before.residentBytes), '–']));
  let filled = 0;
  for (const size of [Math.ceil(waiting / 10), waiting]) {
    const { perSecond } = await services.measure(entrant, { type: 'fill', count: size - filled });
    filled = size;
    const memory = await services.memoryOf(entrant);
    const cells = (['liveBytes', 'residentBytes'] as const).flatMap((kind) => [
      megabytes(memory[kind]),
      `${rounded((memory[kind] - before[kind]) / size)} B`,
    ]);
    console.log(tableRow([rounded(size, 9), `${rounded(perSecond)}/s`, ...cells]));
  }
}

function overallRate(rounds: readonly Figures[]): number {
  return (1_000 * rounds.reduce((sum, { count }) => sum + count, 0)) / rounds.reduce((sum, { elapsedMs }) => sum + elapsedMs, 0);
}
