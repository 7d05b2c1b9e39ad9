/** Starts Quorate's side with the shared settings, over TCP or in process. */
import { listen } from '@quorate/node';
import { Ensemble, type EnsembleOptions, SeededRandom, type Sid, type VirtualClock } from 'quorate';
import {
  CONTAINER_CHECK_INTERVAL_MS,
  PEER_LIMIT_TICKS,
  SESSION_TIMEOUT_MAX_MS,
  SESSION_TIMEOUT_MIN_MS,
  SUPER_DIGEST,
  TICK_TIME_MS,
} from '../../harness/settings.ts';
import { type Accept, inProcessWay, type Started, tcpWay } from '../../harness/way.ts';

const OPTIONS: EnsembleOptions = {
  ...{ tickTimeMs: TICK_TIME_MS, superDigest: SUPER_DIGEST, enforceQuota: true },
  containerCheckIntervalMs: CONTAINER_CHECK_INTERVAL_MS,
  ...{ minSessionTimeoutMs: SESSION_TIMEOUT_MIN_MS, maxSessionTimeoutMs: SESSION_TIMEOUT_MAX_MS },
};

/** Starts servers that each listen on a port of 127.0.0.1. */
export async function startOurs(servers: number): Promise<Started> {
  const ensemble = await Ensemble.start({ ...OPTIONS, servers, initLimit: PEER_LIMIT_TICKS, syncLimit: PEER_LIMIT_TICKS });
  const listeners = await Promise.all(
    leaderFirst(ensemble).map((sid) => listen({ accept: (link) => ensemble.accept(link, sid) }, { port: 0 })),
  );
  return {
    ways: listeners.map(({ port }) => tcpWay(port)),
    async close() {
      for (const listener of listeners) await listener.close();
      await ensemble.close();
    },
  };
}

/**
 * Starts deterministic in-process servers on a virtual clock. Their messages pass through `tamper`.
 */
export async function startVirtual(servers: number, clock: VirtualClock, tamper = (accept: Accept): Accept => accept): Promise<Started> {
  const ensemble = await settled(clock, Ensemble.start({ ...OPTIONS, servers, clock, random: new SeededRandom(servers) }));
  return {
    ways: leaderFirst(ensemble).map((sid) =>
      inProcessWay(
        tamper((link) => ensemble.accept(link, sid)),
        clock,
      ),
    ),
    close: () => ensemble.close(),
  };
}

function leaderFirst(ensemble: Ensemble): readonly Sid[] {
  const sids = ensemble.servers.map(({ sid }) => sid);
  return sids.sort((left, right) => Number(right === ensemble.leader) - Number(left === ensemble.leader));
}

/** Advances virtual time until the promise settles. Microtasks run between the steps. */
async function settled<T>(clock: VirtualClock, promise: Promise<T>): Promise<T> {
  let isSettled = false;
  const end = (): void => {
    isSettled = true;
  };
  promise.then(end, end);
  while (!isSettled) {
    // One step may resolve a chain of promises.
    for (let turn = 0; turn < 10 && !isSettled; turn++) await Promise.resolve();
    if (!isSettled && !clock.step()) throw new Error('nothing is left that could settle the promise');
  }
  return promise;
}
