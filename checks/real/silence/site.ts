/** Three server processes, with a relay in each connection of a peer or a client. */
import { execFile } from 'node:child_process';
import { SeededRandom } from '@quorate/ports';
import { foundEnsemble } from '../../harness/quorate.ts';
import type { ServerProcess } from '../../harness/server-process.ts';
import { until } from '../../harness/until.ts';
import { RelayNetwork } from '../network/relays.ts';

export const FAULTS = ['silenced', 'frozen', 'cut-off'] as const;
export type Fault = (typeof FAULTS)[number];

export const TICK_TIME_MS = 2_000;

/** The sid by which the relays know all clients. */
const CLIENTS = 0;

export interface SiteOptions {
  readonly program: string;
  readonly folder: string;
  readonly syncLimit: number;
}

export class Site implements AsyncDisposable {
  /** The connect string, once the servers are started. */
  hosts = '';
  readonly #program: string;
  readonly #network: RelayNetwork;
  readonly #servers: readonly ServerProcess[];

  private constructor(program: string, network: RelayNetwork, servers: readonly ServerProcess[]) {
    this.#program = program;
    this.#network = network;
    this.#servers = servers;
  }

  static async found({ program, folder, syncLimit }: SiteOptions): Promise<Site> {
    const network = new RelayNetwork(new SeededRandom(1));
    const settings = [`tickTime=${TICK_TIME_MS}`, 'initLimit=10', `syncLimit=${syncLimit}`];
    return new Site(program, network, await foundEnsemble({ program, folder, servers: 3, settings, seen: network.before.bind(network) }));
  }

  async start(): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.start()));
    const ports = await Promise.all(this.#servers.map(({ sid, port }) => this.#network.listen(port, { from: CLIENTS, to: sid })));
    this.hosts = ports.map((port) => `127.0.0.1:${port}`).join();
  }

  /** Waits until all servers serve, and returns them with the leader first. */
  async settled(): Promise<ServerProcess[]> {
    let modes: (string | undefined)[] = [];
    await until('one leader and two followers', async () => {
      modes = await Promise.all(this.#servers.map((server) => server.mode()));
      return modes.toSorted().join() === 'follower,follower,leader';
    });
    const leader = modes.indexOf('leader');
    return [...this.#servers.slice(leader), ...this.#servers.slice(0, leader)];
  }

  async inflict(fault: Fault, victim: ServerProcess): Promise<void> {
    if (fault === 'frozen') return victim.signal('SIGSTOP');
    const peers = this.#servers.map(({ sid }) => sid);
    for (const other of fault === 'silenced' ? [...peers, CLIENTS] : peers) {
      await this.#network.stall(victim.sid, other);
      await this.#network.stall(other, victim.sid);
    }
  }

  heal(): Promise<void> {
    for (const server of this.#servers) server.signal('SIGCONT');
    return this.#network.heal();
  }

  /** Returns what `quorate doctor` prints, whatever its verdict is. */
  doctor(): Promise<string> {
    return new Promise((resolve) => execFile(process.execPath, [this.#program, 'doctor', this.hosts], (_, stdout) => resolve(stdout)));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.kill()));
    await this.#network.close();
  }
}
