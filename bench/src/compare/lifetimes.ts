/** Measures how soon servers accept a write after their start and after losing their leader. */
import { Cluster, type Setup, THREE_DURABLE } from './cluster.js';
import type { Contest } from './contest.js';
import type { Contestant } from './contestants.js';
import { msUntilWrite } from './first-write.js';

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
