/**
 * Runs Debian's Apache ZooKeeper (`zookeeper`, 3.8.0), standalone or as an ensemble, on 127.0.0.1
 * and in a temporary folder.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from './free-ports.ts';
import {
  CONTAINER_CHECK_INTERVAL_MS,
  PEER_LIMIT_TICKS,
  SESSION_TIMEOUT_MAX_MS,
  SESSION_TIMEOUT_MIN_MS,
  SUPER_DIGEST,
  TICK_TIME_MS,
} from './settings.ts';
import { type Started, tcpWay } from './way.ts';

/** Debian's jar. Its manifest names the libraries that it needs. */
export const JAR = '/usr/share/java/zookeeper.jar';
const START_TIMEOUT_MS = 60_000;
const WORD_TIMEOUT_MS = 500;
const STOP_TIMEOUT_MS = 5_000;

/** Running Apache servers. */
export interface StartedApache extends Started {
  /** The client ports, in the order of `ways`. */
  readonly ports: readonly number[];
  /** The folder of the leader's txn log. */
  readonly logFolder: string;
  /** The processes, in the order of their sids. */
  readonly processes: readonly ApacheProcess[];
}

/** One server, across restarts of its process. */
export class ApacheProcess {
  readonly port: number;
  readonly #command: readonly string[];
  #process: ChildProcess;

  constructor(port: number, command: readonly string[]) {
    this.port = port;
    this.#command = command;
    this.#process = launch(command);
  }

  /** Waits until the server serves, and returns its mode: standalone, leader or follower. */
  mode(): Promise<string> {
    return modeOf(this.port, this.#process);
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#process.kill(signal);
  }

  async kill(): Promise<void> {
    if (this.#process.kill('SIGKILL')) await once(this.#process, 'exit');
  }

  async restart(): Promise<void> {
    this.#process = launch(this.#command);
    await this.mode();
  }

  stop(): Promise<void> {
    return stop(this.#process);
  }
}

const JAVA_OPTIONS = [
  `-Dzookeeper.DigestAuthenticationProvider.superDigest=${SUPER_DIGEST}`,
  '-Dzookeeper.extendedTypesEnabled=true',
  '-Dzookeeper.enforceQuota=true',
  `-Dznode.container.checkIntervalMs=${CONTAINER_CHECK_INTERVAL_MS}`,
  '-Dzookeeper.forceSync=no',
  // By default a server that finds no peers doubles its retry interval, up to a minute.
  '-Dzookeeper.fastleader.maxNotificationInterval=400',
  // Tuned for runs of a few minutes, with three JVMs on one machine.
  ...['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
];

const SETTINGS = [
  `tickTime=${TICK_TIME_MS}`,
  `minSessionTimeout=${SESSION_TIMEOUT_MIN_MS}`,
  `maxSessionTimeout=${SESSION_TIMEOUT_MAX_MS}`,
  'preAllocSize=1024',
  '4lw.commands.whitelist=srvr,mntr',
];

interface Member {
  readonly sid: number;
  readonly clientPort: number;
  readonly peerPort: number;
  readonly electionPort: number;
}

/** Starts servers in a new folder below `under`, and resolves when all of them serve. */
export async function startApache(servers: number, under = tmpdir()): Promise<StartedApache> {
  if (!existsSync(JAR)) throw new RangeError(`there is no ${JAR}: install Debian's zookeeper and default-jre-headless`);
  const folder = await mkdtemp(join(under, 'quorate-apache-'));
  const ports = await freePorts(servers * 3);
  const members = Array.from({ length: servers }, (_, i): Member => {
    const [clientPort = 0, peerPort = 0, electionPort = 0] = ports.slice(i * 3);
    return { sid: i + 1, clientPort, peerPort, electionPort };
  });
  const processes = await Promise.all(
    members.map(async (member) => {
      const home = join(folder, String(member.sid));
      await mkdir(join(home, 'data'), { recursive: true });
      await writeFile(join(home, 'data', 'myid'), String(member.sid));
      await writeFile(join(home, 'zoo.cfg'), [...configuration(home, member, members), ...SETTINGS, ''].join('\n'));
      const main = `org.apache.zookeeper.server.${servers === 1 ? 'ZooKeeperServerMain' : 'quorum.QuorumPeerMain'}`;
      return new ApacheProcess(member.clientPort, [...JAVA_OPTIONS, '-cp', JAR, main, join(home, 'zoo.cfg')]);
    }),
  );
  const close = async (): Promise<void> => {
    await Promise.all(processes.map((server) => server.stop()));
    await rm(folder, { recursive: true, force: true });
  };
  try {
    const modes = await Promise.all(processes.map((server) => server.mode()));
    const leader = Math.max(0, modes.indexOf('leader'));
    const all = members.map(({ clientPort }) => clientPort);
    const inOrder = [...all.slice(leader), ...all.slice(0, leader)];
    const logFolder = join(folder, String(leader + 1), 'data', 'version-2');
    return { ports: inOrder, ways: inOrder.map((port) => tcpWay(port)), logFolder, processes, close };
  } catch (error) {
    await close();
    throw error;
  }
}

export function launch(command: readonly string[]): ChildProcess {
  const process = spawn('java', command, { stdio: 'ignore' });
  // Report a failure to spawn as an exit.
  process.on('error', () => process.emit('exit'));
  return process;
}

function configuration(home: string, { clientPort }: Member, members: readonly Member[]): string[] {
  const ensemble = members.map(({ sid, peerPort, electionPort }) => `server.${sid}=127.0.0.1:${peerPort}:${electionPort}`);
  return [
    `dataDir=${join(home, 'data')}`,
    `clientPort=${clientPort}`,
    'clientPortAddress=127.0.0.1',
    'maxClientCnxns=0',
    'admin.enableServer=false',
    ...(members.length > 1 ? [`initLimit=${PEER_LIMIT_TICKS}`, `syncLimit=${PEER_LIMIT_TICKS}`, ...ensemble] : []),
  ];
}

export async function stop(process: ChildProcess): Promise<void> {
  if (process.exitCode !== null || process.signalCode !== null || process.pid === undefined) return;
  const gone = new Promise((resolve) => process.once('exit', resolve));
  process.kill();
  const timer = setTimeout(() => process.kill('SIGKILL'), STOP_TIMEOUT_MS);
  await gone;
  clearTimeout(timer);
}

/** Waits until a server serves, and returns its mode: standalone, leader or follower. */
async function modeOf(port: number, process: ChildProcess): Promise<string> {
  const giveUpAt = performance.now() + START_TIMEOUT_MS;
  while (process.pid !== undefined && process.exitCode === null && performance.now() < giveUpAt) {
    const mode = /^Mode: (\w+)$/m.exec(await srvr(port))?.[1];
    if (mode !== undefined) return mode;
  }
  throw new Error('Apache ZooKeeper does not start');
}

/** Returns a server's answer to `srvr`, or an empty string if it does not answer. */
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
