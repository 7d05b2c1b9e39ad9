/** The servers of a world. They speak the shipped protocol, and their stores are in memory. */
import { Server, zookeeperPayloads } from '@quorate/server/internal';
import { MemoryStorage, type Sid, StallableStorage, zookeeperWire } from '@quorate/zab/internal';
import { Network } from './network.ts';
import { times, type World } from './world.ts';

export const TICK_MS = 2_000;

export class Servers {
  readonly sids: readonly Sid[];
  readonly network: Network;
  /** They take no time, unless a story slows them down. */
  readonly disks: StallableStorage[] = [];
  readonly #world: World;
  readonly #servers = new Map<Sid, Server>();

  constructor(world: World, count: number) {
    this.sids = times(count, (index) => index + 1);
    this.#world = world;
    this.network = new Network(world.clock);
  }

  get leader(): Sid {
    return this.sids.find((sid) => this.serves(sid) && this.at(sid).status.state === 'LEADING') as Sid;
  }

  at(sid: Sid): Server {
    return this.#servers.get(sid) as Server;
  }

  serves(sid: Sid): boolean {
    return this.#servers.get(sid)?.status.serving === true;
  }

  /** Starts servers with empty stores, and returns the time until they serve. */
  start(sids = this.sids, limitMs?: number): Promise<number> {
    const world = this.#world;
    const { clock, random } = world;
    for (const sid of sids) {
      const wire = { sid, peers: this.sids, electionAddress: `server-${sid}:3888`, clock, random, payloads: zookeeperPayloads };
      const storage = new StallableStorage(new MemoryStorage({ clock }).format({ ensembleId: 'sound' }), clock);
      this.disks.push(storage);
      const server = new Server({
        sid,
        config: { version: 0, voters: this.sids, observers: [] },
        tickTimeMs: TICK_MS,
        clock,
        transport: zookeeperWire(this.network.streamsOf(sid), wire),
        storage,
        onFailure: (error) => world.fail('NoCrash', `server ${sid}: ${error}`),
        onStatus: (status) => world.note(`server ${sid}: ${JSON.stringify(status)}`),
      });
      this.#servers.set(sid, server);
      server.start();
    }
    return world.until(`servers ${sids} serve`, () => sids.every((sid) => this.serves(sid)), limitMs);
  }
}

export async function startLoneServer(world: World): Promise<Server> {
  const servers = new Servers(world, 1);
  await servers.start();
  return servers.at(1);
}
