/** Runs an ensemble of `quorate serve` processes, each with its own folder and ports. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { formatStore, type PeerAddress, type PeerTls } from '@quorate/node';
import type { Sid } from '@quorate/zab';
import { freePorts } from './free-ports.ts';

/** The entry point of the `quorate` command. */
export const PROGRAM = new URL('../../packages/cli/src/bin.ts', import.meta.url);

export interface EnsembleOptions {
  /** The path of the bundle of `PROGRAM`. */
  readonly program: string;
  readonly folder: string;
  readonly servers: number;
  /** Extra lines for zoo.cfg. */
  readonly settings: readonly string[];
  /** The most connections from one address (`maxClientCnxns`). Default: no limit. */
  readonly perAddressMax?: number | undefined;
  /** Returns a server's credentials for TLS between peers. Default: no TLS. */
  readonly tls?: ((sid: Sid) => Promise<PeerTls>) | undefined;
  /** Returns the address of a server. Default: `127.0.0.1`. */
  readonly hostOf?: ((sid: Sid) => string) | undefined;
  /** Returns the address at which server `by` reaches server `sid`, such as that of a relay. */
  readonly seen?: ((sid: Sid, address: PeerAddress, by: Sid) => Promise<PeerAddress>) | undefined;
  /** Returns a command prefix for a server's process, such as a tracer. */
  readonly launcher?: ((sid: Sid) => readonly string[]) | undefined;
}

/** Thrown if a server exits by itself or does not start in time. */
export class ServerEnded extends Error {}

/** One server, across restarts of its process. */
export class ServeProcess {
  readonly sid: Sid;
  readonly host: string;
  readonly port: number;
  readonly home: string;
  readonly #command: readonly string[];
  #process: ChildProcess | undefined;
  #output = '';

  constructor({ sid, host, port, home }: Pick<ServeProcess, 'sid' | 'host' | 'port' | 'home'>, command: readonly string[]) {
    this.sid = sid;
    this.host = host;
    this.port = port;
    this.home = home;
    this.#command = command;
  }

  /** The address for clients. */
  get address(): string {
    return `${this.host}:${this.port}`;
  }

  get pid(): number | undefined {
    return this.#process?.pid;
  }

  /**
   * Starts the process, and resolves when it serves.
   * @throws ServerEnded if it exits by itself first, or does not serve within `withinMs`.
   */
  start(withinMs: number): Promise<void> {
    const [file = '', ...args] = this.#command;
    const child = spawn(file, args, { stdio: ['ignore', 'pipe', 'pipe'], detached: true });
    this.#process = child;
    this.#output = '';
    process.prependListener('exit', this.#killAtOnce);
    return new Promise((resolve, reject) => {
      const end = (why: string): void => reject(new ServerEnded(`server ${this.sid} ${why}: ${this.#output}`));
      const timer = setTimeout(() => end(`does not serve within ${withinMs} ms`), withinMs);
      child.once('exit', (code, signal) => {
        clearTimeout(timer);
        // It is not a failure if the test has killed the server before it served.
        if (this.#process === child) end(`has ended with ${code ?? signal}`);
        else resolve();
      });
      for (const stream of [child.stdout, child.stderr])
        stream.on('data', (chunk: Buffer) => {
          this.#output += chunk.toString();
          if (!this.#output.includes('serving as')) return;
          clearTimeout(timer);
          resolve();
        });
    });
  }

  /** Ends the server with a signal. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#process;
    this.#process = undefined;
    process.off('exit', this.#killAtOnce);
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    killGroup(child, signal);
    await once(child, 'close');
  }

  /** Kills the server on exit. It has its own process group, so it would outlive this process. */
  readonly #killAtOnce = (): void => {
    const child = this.#process;
    if (child !== undefined && child.exitCode === null && child.signalCode === null) killGroup(child);
  };
}

/** Kills a server together with its launcher. */
function killGroup({ pid }: ChildProcess, signal: NodeJS.Signals = 'SIGKILL'): void {
  process.kill(-(pid as number), signal);
}

/** Founds an ensemble. No server is started. */
export async function foundEnsemble(options: EnsembleOptions): Promise<readonly ServeProcess[]> {
  const { program, folder, servers: count, launcher, perAddressMax = 0, hostOf = () => '127.0.0.1' } = options;
  const ports = await freePorts(3 * count);
  const places = Array.from({ length: count }, (_, i) => {
    const [port = 0, quorumPort = 0, electionPort = 0] = ports.slice(3 * i);
    const sid = i + 1;
    const host = hostOf(sid);
    return { sid, host, port, home: join(folder, String(sid)), own: { host, quorumPort, electionPort } };
  });
  return Promise.all(
    places.map(async (place) => {
      const { sid, host, port, home } = place;
      const lines = [`clientPort=${port}`, `clientPortAddress=${host}`, `maxClientCnxns=${perAddressMax}`, ...options.settings];
      for (const { sid: peer, own } of places)
        lines.push(serverLine(peer, peer === sid ? own : ((await options.seen?.(peer, own, sid)) ?? own)));
      await writeServerFiles(home, sid, lines, await options.tls?.(sid));
      return new ServeProcess(place, [...(launcher?.(sid) ?? []), process.execPath, program, 'serve', join(home, 'zoo.cfg')]);
    }),
  );
}

function serverLine(sid: Sid, { host, quorumPort, electionPort }: PeerAddress): string {
  return `server.${sid}=${host}:${quorumPort}:${electionPort}`;
}

async function writeServerFiles(home: string, sid: Sid, settings: readonly string[], tls: PeerTls | undefined): Promise<void> {
  const dataDir = join(home, 'data');
  await mkdir(dataDir, { recursive: true });
  await formatStore(dataDir, 'crash');
  await writeFile(join(dataDir, 'myid'), String(sid));
  const lines = [`dataDir=${dataDir}`, '4lw.commands.whitelist=*', ...settings];
  if (tls !== undefined) {
    await writeFile(join(home, 'key.pem'), `${tls.key}\n${tls.cert}`);
    await writeFile(join(home, 'ca.pem'), tls.ca);
    lines.push('sslQuorum=true', `ssl.quorum.keyStore.location=${join(home, 'key.pem')}`);
    lines.push(`ssl.quorum.trustStore.location=${join(home, 'ca.pem')}`);
  }
  await writeFile(join(home, 'zoo.cfg'), `${lines.join('\n')}\n`);
}

/**
 * Waits until all servers have applied the same zxid.
 * @throws if that takes longer than `withinMs`, or if their trees differ.
 */
export async function agreement(
  servers: readonly ServeProcess[],
  ask: (address: string) => Promise<string>,
  withinMs: number,
): Promise<string> {
  const giveUpAt = performance.now() + withinMs;
  for (;;) {
    const hashes = await Promise.all(servers.map(({ address }) => ask(address)));
    const [first = ''] = hashes;
    const zxids = new Set(hashes.map((hash) => hash.split(':')[0]));
    if (first !== '' && zxids.size === 1) {
      if (new Set(hashes).size === 1) return first.trim();
      throw new Error(`the trees are not the same: ${hashes.map((hash) => hash.trim()).join('; ')}`);
    }
    if (performance.now() > giveUpAt)
      throw new Error(`the servers do not reach the same txn: ${hashes.map((hash) => hash.trim()).join('; ')}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
