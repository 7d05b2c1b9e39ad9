/** Starts the server processes of all checks and benchmarks, whether Quorate's or Apache's. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { PeerAddress } from '@quorate/node';
import { freePorts } from './free-ports.ts';
import { WAIT_MS } from './until.ts';

const POLL_MS = 10;
const WORD_TIMEOUT_MS = 500;
const STOP_TIMEOUT_MS = 5_000;
const LOG_TAIL_LENGTH = 3_000;

/** The addresses and the folder of a server. */
export interface Place extends PeerAddress {
  readonly sid: number;
  /** The client port. */
  readonly port: number;
  readonly home: string;
}

/** Chooses free ports and a folder below `folder` for each of the servers 1 to `count`. */
export async function choosePlaces(count: number, folder: string, hostOf = (_sid: number) => '127.0.0.1'): Promise<Place[]> {
  const ports = await freePorts(3 * count);
  return Array.from({ length: count }, (_, index) => {
    const [port = 0, quorumPort = 0, electionPort = 0] = ports.slice(3 * index);
    const sid = index + 1;
    return { sid, host: hostOf(sid), port, quorumPort, electionPort, home: join(folder, String(sid)) };
  });
}

export function serverLine({ sid, host, quorumPort, electionPort }: Omit<Place, 'port' | 'home'>): string {
  return `server.${sid}=${host}:${quorumPort}:${electionPort}`;
}

export function clientLines({ host, port }: Pick<Place, 'host' | 'port'>, perAddressMax = 0): string[] {
  return [`clientPort=${port}`, `clientPortAddress=${host}`, `maxClientCnxns=${perAddressMax}`];
}

/** Writes a server's `myid` and `zoo.cfg`, and returns the path of the latter. */
export function writeZooCfg({ sid, home }: Pick<Place, 'sid' | 'home'>, lines: readonly string[], dataDir = join(home, 'data')): string {
  const file = join(home, 'zoo.cfg');
  for (const folder of [home, dataDir]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(dataDir, 'myid'), String(sid));
  writeFileSync(file, [`dataDir=${dataDir}`, ...lines, ''].join('\n'));
  return file;
}

/** `detached` gives the process a group of its own, so that signals also reach its children. */
export interface ProcessOptions extends Pick<SpawnOptions, 'cwd' | 'env' | 'detached'> {
  /** True to learn from the output of `quorate serve` that it serves, and not by asking it. */
  readonly announces?: boolean;
}

/** The servers that must not outlive this process. */
const running = new Set<ServerProcess>();
process.prependListener('exit', () => {
  for (const server of running) server.signal('SIGKILL');
});

/** One server, across restarts of its process. */
export class ServerProcess {
  readonly sid: number;
  readonly host: string;
  readonly port: number;
  readonly home: string;
  /** The command line of the next start. */
  command: readonly string[];
  /** The output since the last start. */
  log = '';
  readonly #options: ProcessOptions;
  #child: ChildProcess | undefined;

  constructor(place: Omit<Place, 'quorumPort' | 'electionPort'>, command: readonly string[], options: ProcessOptions = {}) {
    this.sid = place.sid;
    this.host = place.host;
    this.port = place.port;
    this.home = place.home;
    this.command = command;
    this.#options = options;
  }

  /** The address for clients. */
  get address(): string {
    return `${this.host}:${this.port}`;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** True from a start until `kill` or `stop`, even if the process has ended by itself. */
  get isStarted(): boolean {
    return this.#child !== undefined;
  }

  get isAlive(): boolean {
    return this.pid !== undefined && this.#child?.exitCode === null && this.#child.signalCode === null;
  }

  /** Starts the process without waiting for it. */
  launch(): void {
    const [file = '', ...args] = this.command;
    const child = spawn(file, args, { ...this.#options, stdio: ['ignore', 'pipe', 'pipe'] });
    this.#child = child;
    this.log = '';
    running.add(this);
    const note = (text: Buffer | Error): void => void (this.log += text.toString());
    child.on('error', note);
    for (const stream of [child.stdout, child.stderr]) stream.on('data', note);
  }

  /** Starts the process, and waits as `serving` does. */
  async start(withinMs?: number): Promise<void> {
    this.launch();
    await this.serving(withinMs);
  }

  /**
   * Waits until the server serves, and returns its mode; or undefined if it is killed meanwhile.
   * @throws if it ends by itself first, or does not serve within `withinMs`.
   */
  async serving(withinMs = WAIT_MS): Promise<string | undefined> {
    const child = this.#child;
    for (const giveUpAt = performance.now() + withinMs; this.#child === child; await pause(POLL_MS)) {
      const mode = this.#options.announces ? /serving as (\w*)/.exec(this.log)?.[1] : await this.mode();
      if (mode !== undefined || this.#child !== child) return mode;
      if (this.isAlive && performance.now() < giveUpAt) continue;
      const why = this.isAlive ? `does not serve within ${withinMs} ms` : `has ended with ${child?.exitCode ?? child?.signalCode}`;
      throw new Error(`server ${this.sid} ${why}: ${this.logTail}`);
    }
    return undefined;
  }

  /** The end of the output, without Java's stack frames. */
  get logTail(): string {
    return this.log.replace(/^\tat .*\n/gm, '').slice(-LOG_TAIL_LENGTH);
  }

  /** Returns standalone, leader, follower or observer; undefined if the server does not serve. */
  async mode(): Promise<string | undefined> {
    return /^Mode: (\w+)$/m.exec(await srvr(this.port))?.[1];
  }

  signal(signal: NodeJS.Signals): void {
    if (this.isAlive) process.kill((this.pid as number) * (this.#options.detached ? -1 : 1), signal);
  }

  /** Sends a signal, and waits until the process has ended. */
  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const ended = this.isAlive && once(this.#child as ChildProcess, 'close');
    this.signal(signal);
    this.#child = undefined;
    running.delete(this);
    await ended;
  }

  /** Asks the server to end, and kills it if it does not. */
  async stop(): Promise<void> {
    const child = this.#child;
    const timer = setTimeout(() => child?.kill('SIGKILL'), STOP_TIMEOUT_MS);
    await this.kill('SIGTERM');
    clearTimeout(timer);
  }
}

/** Returns a local server's answer to `srvr`, or an empty string if it does not answer. */
export function srvr(port: number): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const socket = connect(port, '127.0.0.1', () => socket.write('srvr'));
    socket.on('data', (chunk) => {
      text += chunk.toString();
    });
    // A starting server may accept the connection and never answer.
    socket.setTimeout(WORD_TIMEOUT_MS, () => socket.destroy());
    socket.on('error', () => {});
    socket.on('close', () => setTimeout(() => resolve(text), text.includes('Mode:') ? 0 : 50));
  });
}
