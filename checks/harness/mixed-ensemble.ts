/** A mixed ensemble: Apache servers as child processes, Quorate servers in this process. */
import type { ChildProcess } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Listener, listen, type PeerAddress, peerTransport } from '@quorate/node';
import { realClock, realRandom } from '@quorate/ports';
import { type Config, MemoryStorage, Server, zookeeperPayloads } from '@quorate/server';
import type { Sid, WireViolation } from '@quorate/zab';
import { launch, srvr, stop } from './apache.ts';
import { freePorts } from './free-ports.ts';
import { SUPER_DIGEST } from './settings.ts';

export const TICK_TIME_MS = 500;
const INIT_LIMIT = 20;
const SYNC_LIMIT = 20;

export interface Place extends PeerAddress {
  readonly clientPort: number;
}

export interface Places {
  readonly config: Config;
  readonly theirs: readonly Sid[];
  readonly servers: ReadonlyMap<Sid, Place>;
}

/** Chooses the ports of every server. `observers` is a subset of `ours`. */
export async function choosePlaces(theirs: readonly Sid[], ours: readonly Sid[], observers: readonly Sid[]): Promise<Places> {
  const sids = [...theirs, ...ours];
  const ports = await freePorts(3 * sids.length);
  const servers = new Map(
    sids.map((sid, i) => {
      const [clientPort = 0, quorumPort = 0, electionPort = 0] = ports.slice(3 * i);
      return [sid, { host: '127.0.0.1', clientPort, quorumPort, electionPort }];
    }),
  );
  const voters = sids.filter((sid) => !observers.includes(sid));
  return { config: { version: 0, voters, observers }, theirs, servers };
}

/** An Apache server. */
export class Theirs {
  readonly sid: Sid;
  readonly clientPort: number;
  readonly #home: string;
  readonly #properties: readonly string[];
  #process: ChildProcess | undefined;

  private constructor(sid: Sid, clientPort: number, home: string, properties: readonly string[]) {
    this.sid = sid;
    this.clientPort = clientPort;
    this.#home = home;
    this.#properties = properties;
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  get writesDigests(): boolean {
    return !this.#properties.includes('zookeeper.digest.enabled=false');
  }

  get logFolder(): string {
    return join(this.#home, 'data', 'version-2');
  }

  /** @param properties extra Java properties, such as `zookeeper.digest.enabled=false`. */
  static async install(places: Places, sid: Sid, folder: string, properties: readonly string[] = []): Promise<Theirs> {
    const home = join(folder, String(sid));
    const { clientPort } = places.servers.get(sid) as Place;
    await mkdir(join(home, 'data'), { recursive: true });
    await writeFile(join(home, 'data', 'myid'), String(sid));
    const servers = [...places.servers].map(([peer, { host, quorumPort, electionPort }]) => {
      const role = places.config.observers?.includes(peer) === true ? ':observer' : '';
      return `server.${peer}=${host}:${quorumPort}:${electionPort}${role}`;
    });
    const lines = [
      ...[`dataDir=${join(home, 'data')}`, `clientPort=${clientPort}`, 'clientPortAddress=127.0.0.1', 'admin.enableServer=false'],
      ...[`tickTime=${TICK_TIME_MS}`, `initLimit=${INIT_LIMIT}`, `syncLimit=${SYNC_LIMIT}`, 'preAllocSize=1024', 'maxClientCnxns=0'],
      ...['maxSessionTimeout=600000', ...servers],
      '',
    ];
    await writeFile(join(home, 'zoo.cfg'), lines.join('\n'));
    return new Theirs(sid, clientPort, home, properties);
  }

  start(): void {
    const properties = ['zookeeper.forceSync=no', 'zookeeper.extendedTypesEnabled=true', ...this.#properties].map((line) => `-D${line}`);
    const java = ['-Xmx200m', ...properties, '-cp', '/usr/share/java/zookeeper.jar'];
    this.#process = launch([...java, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', join(this.#home, 'zoo.cfg')]);
  }

  /** Returns leader or follower, or undefined if the server does not serve. */
  async mode(): Promise<string | undefined> {
    return /^Mode: (\w+)$/m.exec(await srvr(this.clientPort))?.[1];
  }

  async stop(): Promise<void> {
    if (this.#process !== undefined) await stop(this.#process);
    this.#process = undefined;
  }
}

/** A Quorate server. Its store survives restarts. */
export class Ours {
  readonly sid: Sid;
  readonly store: MemoryStorage;
  readonly #places: Places;
  #server: Server | undefined;
  #listener: Listener | undefined;
  /** The types of the messages from its leader since the last start. */
  heard: string[] = [];
  readonly violations: WireViolation[] = [];
  readonly failures: Error[] = [];

  constructor(places: Places, sid: Sid) {
    this.#places = places;
    this.sid = sid;
    this.store = new MemoryStorage({ clock: realClock }).format({ ensembleId: 'mixed' });
  }

  get server(): Server {
    if (this.#server === undefined) throw new Error(`server ${this.sid} does not run`);
    return this.#server;
  }

  get clientPort(): number {
    return (this.#places.servers.get(this.sid) as Place).clientPort;
  }

  async start(): Promise<void> {
    const { config, servers } = this.#places;
    const { sid, store } = this;
    this.heard = [];
    const onViolation = (violation: WireViolation): void => void this.violations.push(violation);
    const options = { sid, config, servers, clock: realClock, random: realRandom, payloads: zookeeperPayloads, onViolation };
    const server = new Server({
      ...{ sid, config, transport: await peerTransport(options), storage: store, clock: realClock },
      ...{ tickTimeMs: TICK_TIME_MS, initLimit: INIT_LIMIT, syncLimit: SYNC_LIMIT, superDigest: SUPER_DIGEST },
      onInput: (input) => {
        if (input.type === 'leaderMessage') this.heard.push(input.message.type);
      },
      onFailure: (error) => this.failures.push(error),
    });
    server.start();
    this.#server = server;
    this.#listener = await listen({ accept: (link) => server.accept(link) }, { port: this.clientPort });
  }

  async stop(): Promise<void> {
    await this.#listener?.close();
    this.#server?.stop();
    this.#server = undefined;
  }

  /** Describes the server's state, for a failure report. */
  describe(): string {
    const { status } = this.#server ?? {};
    return JSON.stringify({ status, heard: this.heard.slice(-20), violations: this.violations, failures: this.failures.map(String) });
  }
}

/** Calls `run` with a temporary folder for the files of the Apache servers. */
export async function withFolder(run: (folder: string) => Promise<void>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-mixed-'));
  try {
    await run(folder);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
