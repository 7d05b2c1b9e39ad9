/** Measures how soon servers accept a write after their start and after losing their leader. */
import { Cluster, type Setup, THREE_DURABLE } from './cluster.js';
import { type Contest, withClusters } from './contest.js';
import type { Contestant } from './contestants.js';
import { msUntilWrite } from './first-write.js';
import { populate } from './load.js';

const FROZEN_TICK_MS = 200;

interface Lifetime {
  readonly startMs: number;
  readonly failoverMs: number;
}

export async function compareStartAndKill(contest: Contest): Promise<void> {
  const results = await contest.rounds(contest.options.contestants, (contestant) => lifetimeOf(contestant, THREE_DURABLE, 'SIGKILL'));
  contest.printRow('three new processes: start to first write', ' ms', results, ({ startMs }) => startMs);
  contest.printRow('leader killed to next write', ' ms', results, ({ failoverMs }) => failoverMs);
}

export async function compareFreeze(contest: Contest): Promise<void> {
  const setup = { ...THREE_DURABLE, tickTimeMs: FROZEN_TICK_MS };
  const results = await contest.rounds(contest.options.contestants, (contestant) => lifetimeOf(contestant, setup, 'SIGSTOP'));
  contest.printRow(`leader frozen to next write, ticks of ${FROZEN_TICK_MS} ms`, ' ms', results, ({ failoverMs }) => failoverMs);
}

async function lifetimeOf(contestant: Contestant, setup: Setup, signal: NodeJS.Signals): Promise<Lifetime> {
  const { protocol } = contestant;
  await using cluster = await Cluster.create(contestant, setup);
  const startMs = await msUntilWrite(protocol, cluster.ports, () => cluster.start());
  await cluster.serving();
  const failoverMs = await msUntilWrite(protocol, cluster.ports.slice(1), () => process.kill(cluster.pids[0] as number, signal));
  return { startMs, failoverMs };
}

/** Fills one durable server, and then kills and restarts it in each round. */
export async function compareRestart(contest: Contest, znodes: number): Promise<void> {
  await withClusters(contest.zookeepers, { ...THREE_DURABLE, servers: 1 }, async (clusterOf) => {
    const fill = async (cluster: Cluster): Promise<void> => {
      await populate(cluster.ports[0] as number, znodes);
      await cluster.stop();
    };
    await Promise.all(contest.zookeepers.map(clusterOf).map(fill));
    const results = await contest.rounds(contest.zookeepers, async (contestant) => {
      const cluster = clusterOf(contestant);
      const ms = await msUntilWrite(contestant.protocol, cluster.ports, () => cluster.start());
      await cluster.stop();
      return ms;
    });
    contest.printRow(`one server with ${znodes.toLocaleString('en')} znodes: start to first write`, ' ms', results, (ms) => ms);
  });
}
