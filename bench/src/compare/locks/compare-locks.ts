/** Measures how often a service can take and release a lock (bench/peers/README.md). */
import { temporaryFolder } from '../builds.js';
import { Child } from '../child.js';
import { Cluster, type Launcher } from '../cluster.js';
import { Contest, type ContestOptions } from '../contest.js';
import { processorMs } from '../processes.js';
import { type LockEntrant, type LockName, lockPeers, locksOf } from './entrants.js';
import type { Cycles, LockLoad, LockOrder, Opening } from './order.js';

const LOADS: Readonly<Record<string, LockLoad>> = {
  'requests 5 ms apart, without the pauses': { callers: 1, names: 'new', pauseMs: 5 },
  'one caller, one name': { callers: 1, names: 'one' },
  'one caller, new names': { callers: 1, names: 'new' },
  '100 callers, new names': { callers: 100, names: 'new' },
  '10 callers, one name': { callers: 10, names: 'one' },
  '3 clients with a caller each, one name': { callers: 3, names: 'one', isSpread: true },
};

/** The libraries that fail instead of waiting, or do not lock at all. */
const IMPATIENT: readonly LockName[] = ['etcd', 'lockfile', 'one-write'];

interface Figures {
  readonly perSecond: number;
  /** The processor time of callers and servers per cycle, in microseconds. */
  readonly cpuUs: number;
}

/** Prints the tables, and returns their rows. */
export async function compareLocks(options: ContestOptions, chosen: readonly LockName[]): Promise<Contest['rows']> {
  const entrants = [...lockPeers(chosen), ...options.contestants.flatMap((contestant) => locksOf(contestant, chosen))];
  const withServers = entrants.filter(({ servers }) => servers !== undefined);
  const onOneMachine = entrants.filter(({ servers }) => servers === undefined);
  return [
    ...(await compare('with servers', { ...options, contestants: withServers })),
    ...(await compare('on one machine', { ...options, contestants: onOneMachine })),
  ];
}

async function compare(where: string, options: ContestOptions<LockEntrant>): Promise<Contest['rows']> {
  if (options.contestants.length === 0) return [];
  const contest = new Contest(options);
  const clusters = new Map<Launcher, Cluster>();
  const callers = new Map<LockEntrant, Callers>();
  try {
    for (const entrant of options.contestants) {
      const { servers } = entrant;
      if (servers !== undefined && !clusters.has(servers.launcher)) {
        const created = await Cluster.create(servers.launcher, servers.setup);
        clusters.set(servers.launcher, created);
        created.start();
      }
      const cluster = servers && clusters.get(servers.launcher);
      await cluster?.serving();
      const started = new Callers(entrant, cluster);
      callers.set(entrant, started);
      await started.connect();
    }
    await printTables(contest, where, (entrant, order) => (callers.get(entrant) as Callers).measure(order));
  } finally {
    for (const each of callers.values()) await each.stop();
    for (const cluster of clusters.values()) await cluster[Symbol.asyncDispose]();
  }
  return contest.rows;
}

async function printTables(
  contest: Contest<LockEntrant>,
  where: string,
  measure: (entrant: LockEntrant, order: LockOrder) => Promise<Figures>,
) {
  const { contestants, timeMs } = contest.options;
  // A round has all loads. Otherwise a later row would gain from more time for the JIT compilers.
  const runLoads = async (entrant: LockEntrant, ms: number): Promise<Map<LockLoad, Figures>> => {
    const round = new Map<LockLoad, Figures>();
    for (const load of Object.values(LOADS))
      if (isAble(entrant, load)) round.set(load, await measure(entrant, { ...load, timeMs: ms / 2 }));
    return round;
  };
  contest.printHead(`lock and release ${where}`);
  await contest.warm('all rows', contestants, async (entrant, ms) => {
    const round = [...(await runLoads(entrant, ms)).values()];
    // In the geometric mean, each load counts alike.
    return { perSecond: round.reduce((mean, { perSecond }) => mean * perSecond ** (1 / round.length), 1) };
  });
  const results = await contest.rounds(contestants, (entrant) => runLoads(entrant, timeMs));
  const printRows = (unit: string, figure: keyof Figures): void => {
    for (const [title, load] of Object.entries(LOADS)) {
      const able = new Map([...results].filter(([entrant]) => isAble(entrant, load)));
      if (able.size > 0) contest.printRow(title, unit, able, (round) => (round.get(load) as Figures)[figure]);
    }
  };
  printRows('/s', 'perSecond');
  contest.printHead(`CPU time of callers and servers per cycle ${where}`);
  printRows(' µs', 'cpuUs');
}

/** Returns false if callers compete, and the entrant cannot wait or has only one client. */
function isAble({ library, servers }: LockEntrant, { callers, names, isSpread }: LockLoad): boolean {
  if (isSpread && servers === undefined) return false;
  return !IMPATIENT.includes(library) || callers === 1 || names === 'new';
}

/** The process in which the callers of one entrant run. */
class Callers {
  readonly #entrant: LockEntrant;
  readonly #cluster: Cluster | undefined;
  readonly #child: Child;

  constructor(entrant: LockEntrant, cluster: Cluster | undefined) {
    this.#entrant = entrant;
    this.#cluster = cluster;
    this.#child = new Child(entrant.name, entrant.command);
  }

  async connect(): Promise<void> {
    await this.#child.ask({ ports: this.#cluster?.ports ?? [], folder: temporaryFolder() } satisfies Opening);
  }

  async measure(order: LockOrder): Promise<Figures> {
    const pids = [...(this.#cluster?.pids ?? []), this.#child.pid];
    const processorBefore = processorMs(pids);
    const { count, elapsedMs } = await this.#child.ask<Cycles>(order);
    return { perSecond: (count * 1_000) / elapsedMs, cpuUs: ((processorMs(pids) - processorBefore) * 1_000) / count };
  }

  stop(): Promise<void> {
    return this.#child.stop();
  }
}
