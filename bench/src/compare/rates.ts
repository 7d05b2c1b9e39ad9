/** Measures rates, CPU time and latency under steady loads. */
import { SickDisks } from '../../../checks/harness/sick-disks.ts';
import { temporaryFolder } from './builds.js';
import { type Cluster, type Setup, THREE_DURABLE } from './cluster.js';
import { type Contest, type Results, withClusters } from './contest.js';
import type { Contestant } from './contestants.js';
import { etcdDoes } from './etcd.js';
import { load, prepareLists } from './load.js';
import { type Load, type LoadResult, type Work, works } from './order.js';

/** The time that is added to each flush, which then takes as long as on a cloud volume. */
const CLOUD_FLUSH_MS = 1.5;

export interface RateRow extends Load {
  readonly work: Work;
}

type ClusterOf = (contestant: Contestant) => Cluster;

export async function compareRates(contest: Contest, setup: Setup, rows: readonly RateRow[]): Promise<void> {
  const all = setup.durable ? contest.options.contestants : contest.zookeepers;
  const head = setup.durable ? 'three durable servers' : 'one server in memory';
  await withClusters(all, setup, (clusterOf) => printTables(contest, { head, all, rows }, clusterOf));
}

/** etcd is left out, because Go flushes without the C library. */
export async function compareOnSlowDisks(contest: Contest, rows: readonly RateRow[]): Promise<void> {
  const disks = new SickDisks(temporaryFolder());
  const all = contest.zookeepers;
  await withClusters(all, { ...THREE_DURABLE, through: disks.launcher }, async (clusterOf) => {
    const pids = all.flatMap((contestant) => clusterOf(contestant).pids);
    for (const pid of pids) disks.delay(pid, CLOUD_FLUSH_MS);
    await printTables(contest, { head: `each flush takes ${CLOUD_FLUSH_MS} ms longer`, all, rows }, clusterOf);
    for (const pid of pids) disks.heal(pid);
  });
}

/** Runs the load of a row, and measures it for a time. */
export function runRow({ protocol }: Contestant, { ports, pids }: Cluster, row: RateRow, timeMs: number): Promise<LoadResult> {
  const chosen = { all: ports, leader: ports.slice(0, 1), follower: ports.slice(-1) }[row.on];
  return load({ ...row, protocol, ports: chosen, pids, timeMs, warmupMs: timeMs / 8 });
}

interface Table {
  readonly head: string;
  readonly all: readonly Contestant[];
  readonly rows: readonly RateRow[];
}

async function printTables(contest: Contest, { head, all, rows }: Table, clusterOf: ClusterOf): Promise<void> {
  const measured = new Map<string, Results<LoadResult>>();
  if (rows.some(({ work }) => work === 'list'))
    for (const contestant of contest.zookeepers) await prepareLists(clusterOf(contestant).ports[0] as number);
  contest.printHead(head);
  for (const row of rows) {
    const entrants = etcdDoes(row.work) ? all : contest.zookeepers;
    const run = (contestant: Contestant, ms: number): Promise<LoadResult> => runRow(contestant, clusterOf(contestant), row, ms);
    await contest.warm(titleOf(row), entrants, run, (contestant) => clusterOf(contestant).pids);
    const results = await contest.rounds(entrants, (contestant) => run(contestant, contest.options.timeMs));
    contest.printRate(titleOf(row), results);
    measured.set(titleOf(row), results);
  }
  contest.printHead('CPU time of the servers per operation');
  for (const [title, results] of measured) contest.printRow(title, ' µs', results, ({ cpuUs }) => cpuUs);
  contest.printHead('share of a core for the load generator');
  for (const [title, results] of measured) contest.printRow(title, ' %', results, ({ generatorShare }) => 100 * generatorShare);
}

function titleOf({ work, sessions, outstanding, on }: RateRow): string {
  return `${works[work]}, ${sessions} × ${outstanding}${{ all: '', leader: ', on the leader', follower: ', on a follower' }[on]}`;
}
