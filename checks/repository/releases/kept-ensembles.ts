/** Starts the ensembles whose directories a release leaves behind, to write or to read them. */
import { join } from 'node:path';
import { type JoinedEnsemble, joinEnsemble, type RunningServer, startServer } from '@quorate/node';
import { freePorts } from '../../harness/free-ports.ts';

export const SIDS: readonly number[] = [1, 2, 3];

const TIMES = { tickTimeMs: 200, initLimit: 100, syncLimit: 50, snapshotEvery: 60, maxSessionTimeoutMs: 600_000 };

/** Starts three servers on the directories `place/SID`, and waits until they serve. */
export async function startServers(place: string, { reconfigEnabled }: { readonly reconfigEnabled: boolean }): Promise<RunningServer[]> {
  const ports = [...(await freePorts(2 * SIDS.length))];
  // A store records the addresses of a changing ensemble, so those must be the same in every run.
  const servers = SIDS.map((sid) =>
    reconfigEnabled
      ? { sid, host: `127.0.28.${sid}`, quorumPort: 2888, electionPort: 3888, client: { port: 2181 } }
      : { sid, host: '127.0.0.1', quorumPort: ports.pop() as number, electionPort: ports.pop() as number },
  );
  const running = await Promise.all(
    SIDS.map((sid) => startServer({ ...TIMES, sid, servers, reconfigEnabled, dataDir: join(place, String(sid)), client: { port: 0 } })),
  );
  await Promise.all(running.map((server) => server.ready()));
  return running;
}

/** The instances of a service. Instance N has the directory `place/N`, and any free address. */
export class KeptService {
  readonly #place: string;
  readonly #addresses = new Map<number, string>();

  constructor(place: string) {
    this.#place = place;
  }

  async start(numbers: readonly number[]): Promise<JoinedEnsemble[]> {
    const ports = await freePorts(numbers.length);
    for (const [index, number] of numbers.entries()) this.#addresses.set(number, `127.0.0.1:${ports[index]}`);
    return Promise.all(
      numbers.map((number) =>
        joinEnsemble({
          name: 'kept',
          dataDir: join(this.#place, String(number)),
          listen: this.#addresses.get(number) as string,
          members: 'kept.invalid',
          autocreate: true,
          resolve: async () => [...this.#addresses.values()],
          secret: 'the secret that all instances of the kept service share',
          server: TIMES,
          client: { sessionTimeoutMs: 600_000 },
          handleSigterm: false,
        }),
      ),
    );
  }

  /** Removes an instance from the service's name. */
  forget(number: number): void {
    this.#addresses.delete(number);
  }
}

/** Stops instances like a crash: they give up neither their votes nor their sessions. */
export async function crash(instances: readonly JoinedEnsemble[]): Promise<void> {
  await Promise.all(instances.map(({ member }) => member.server?.close()));
  await Promise.all(instances.map(({ member }) => member.ended));
}
