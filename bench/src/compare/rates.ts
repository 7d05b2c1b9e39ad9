/** Measures rates, processor time and latency under steady loads. */
import type { Setup } from './cluster.js';
import { blame, type Contest, type Results, withClusters } from './contest.js';
import type { Contestant } from './contestants.js';
import { etcdDoes } from './etcd.js';
import { load } from './load.js';
import { type Load, type LoadResult, type Work, works } from './order.js';

export interface RateRow extends Load {
  readonly work: Work;
}

export async function compareRates(contest: Contest, setup: Setup, rows: readonly RateRow[]): Promise<void> {
  const { contestants, timeMs, warmupMs } = contest.options;
  const all = setup.durable ? contestants : contest.zookeepers;
  const entrants = ({ work }: RateRow): readonly Contestant[] => (etcdDoes(work) ? all : contest.zookeepers);
  const measured = new Map<string, Results<LoadResult>>();
  await withClusters(all, setup, async (clusterOf) => {
    const run = (contestant: Contestant, row: RateRow, ms: number): Promise<LoadResult> => {
      const { ports, pids } = clusterOf(contestant);
      const chosen = { all: ports, leader: ports.slice(0, 1), follower: ports.slice(-1) }[row.on];
      return load({ ...row, protocol: contestant.protocol, ports: chosen, pids, timeMs: ms, warmupMs: timeMs / 4 });
    };
    for (const row of rows)
      for (const contestant of entrants(row))
        if (contestant.protocol !== 'etcd') await run(contestant, row, warmupMs / rows.length).catch(blame(contestant));
    contest.printHead(setup.durable ? 'three durable servers' : 'one server in memory');
    for (const row of rows) {
      const results = await contest.rounds(entrants(row), (contestant) => run(contestant, row, timeMs));
      contest.printRate(titleOf(row), results);
      measured.set(titleOf(row), results);
    }
  });
  contest.printHead('processor time of the servers per operation');
  for (const [title, results] of measured) contest.printRow(title, ' µs', results, ({ cpuUs }) => cpuUs);
}

function titleOf({ work, sessions, outstanding, on }: RateRow): string {
  return `${works[work]}, ${sessions} × ${outstanding}${{ all: '', leader: ', on the leader', follower: ', on a follower' }[on]}`;
}
