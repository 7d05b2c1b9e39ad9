/** Measures how soon servers accept a write after their start and after losing their leader. */
import type { ServerProcess } from '../../../checks/harness/server-process.ts';
import { warmUp } from '../warm-up.js';
import { Cluster, type Setup, THREE_DURABLE } from './cluster.js';
import { type Contest, withClusters } from './contest.js';
import { msUntilWrite } from './first-write.js';
import { compilingMs } from './processes.js';
import { type RateRow, runRow } from './rates.js';

const FROZEN_TICK_MS = 200;
const WARMING_LOAD: RateRow = { work: 'write', sessions: 8, outstanding: 16, on: 'all' };

export async function compareStart(contest: Contest): Promise<void> {
  const results = await contest.rounds(contest.options.contestants, async (contestant) => {
    await using cluster = await Cluster.create(contestant, THREE_DURABLE);
    return await msUntilWrite(contestant.protocol, cluster.ports, () => cluster.start());
  });
  contest.printRow('three new processes: start to first write', ' ms', results, (ms) => ms);
}

export function compareKill(contest: Contest): Promise<void> {
  return compareFailover(contest, 'leader killed to next write', THREE_DURABLE, 'SIGKILL');
}

export function compareFreeze(contest: Contest): Promise<void> {
  const setup = { ...THREE_DURABLE, tickTimeMs: FROZEN_TICK_MS };
  return compareFailover(contest, `leader frozen to next write, ticks of ${FROZEN_TICK_MS} ms`, setup, 'SIGSTOP');
}

/** The lost leader comes back as a new process, so each round has its own warm-up. */
async function compareFailover(contest: Contest, title: string, setup: Setup, signal: NodeJS.Signals): Promise<void> {
  const { contestants } = contest.options;
  await withClusters(contestants, setup, async (clusterOf) => {
    const results = await contest.rounds(contestants, async (contestant) => {
      const cluster = clusterOf(contestant);
      const run = async (ms: number): Promise<number> => (await runRow(contestant, cluster, WARMING_LOAD, ms)).perSecond;
      const [warming] = await warmUp(contest.options, [{ run, compilingMs: () => compilingMs(cluster.pids) }]);
      await cluster.serving();
      const leader = cluster.members[0] as ServerProcess;
      const ms = await msUntilWrite(contestant.protocol, cluster.ports.slice(1), () => leader.signal(signal));
      await leader.kill();
      leader.launch();
      await cluster.serving();
      return { warming, ms };
    });
    contest.printTexts(`${title}: warm-ups`, (contestant) =>
      results
        .get(contestant)
        ?.map(({ warming }) => warming)
        .join('; '),
    );
    contest.printRow(title, ' ms', results, ({ ms }) => ms);
  });
}
