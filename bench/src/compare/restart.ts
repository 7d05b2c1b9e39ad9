/** Measures the restart of one durable server with many znodes, and its memory and disk. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Cluster, THREE_DURABLE } from './cluster.js';
import { type Contest, withClusters } from './contest.js';
import type { Contestant } from './contestants.js';
import { msUntilWrite } from './first-write.js';
import { populate } from './load.js';
import { residentBytes } from './processes.js';

/** The time for which a server with a million znodes is left alone after its first write. */
const REST_MS = 5_000;

/** The heap that Apache's zkEnv.sh gives a server. It is enough for a million znodes. */
const JAVA_HEAP_MB = 1_000;

interface Restart {
  readonly ms: number;
  readonly residentBytes: number;
  readonly diskBytes: number;
}

/**
 * Fills a server, kills it right after its last write, and starts it. Then kills and starts it in
 * each round. Both servers save a snapshot after a start that replayed a long log, so only the
 * first start has such a log. Memory and disk are measured after a rest.
 */
export async function compareRestart(contest: Contest, znodes: number): Promise<void> {
  const javaHeapMb = JAVA_HEAP_MB * Math.ceil(znodes / 1e6);
  await withClusters(contest.zookeepers, { ...THREE_DURABLE, servers: 1, javaHeapMb }, async (clusterOf) => {
    const restart = (contestant: Contestant, restMs: number): Promise<Restart> => restartOf(contestant, clusterOf(contestant), restMs);
    const filled = new Map<Contestant, number[]>();
    for (const contestant of contest.zookeepers) {
      const cluster = clusterOf(contestant);
      await populate(cluster.ports[0] as number, znodes);
      filled.set(contestant, [residentBytes(cluster.pids[0] as number)]);
      await cluster.stop();
    }
    const first = new Map<Contestant, Restart[]>();
    for (const contestant of contest.zookeepers) first.set(contestant, [await restart(contestant, REST_MS * Math.max(1, znodes / 2e6))]);
    const later = await contest.rounds(contest.zookeepers, (contestant) => restart(contestant, REST_MS / 5));
    const server = `one server with ${znodes.toLocaleString('en')} znodes`;
    contest.printRow(`${server}: start to first write`, ' ms', later, ({ ms }) => ms);
    contest.printRow('the same after a kill under load, once', ' ms', first, ({ ms }) => ms);
    contest.printRow('its resident memory after a start', ' MB', later, (each) => each.residentBytes / 1e6);
    contest.printRow('its resident memory under that load, once', ' MB', filled, (bytes) => bytes / 1e6);
    contest.printRow('its disk', ' MB', later, ({ diskBytes }) => diskBytes / 1e6);
  });
}

async function restartOf({ protocol }: Contestant, cluster: Cluster, restMs: number): Promise<Restart> {
  const ms = await msUntilWrite(protocol, cluster.ports, () => cluster.start());
  await sleep(restMs);
  const result = { ms, residentBytes: residentBytes(cluster.pids[0] as number), diskBytes: cluster.diskBytes };
  await cluster.stop();
  return result;
}
