/**
 * Runs Debian's Apache ZooKeeper (`zookeeper`, 3.8.0), standalone or as an ensemble, on 127.0.0.1
 * and in a temporary folder.
 */
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { choosePlaces, clientLines, ServerProcess, serverLine, writeZooCfg } from './server-process.ts';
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
/** TLS needs Netty, and the manifest of Debian's jar omits some of its parts. */
export const TLS_CLASS_PATH = [
  JAR,
  ...['codec', 'resolver', 'transport-native-unix-common'].map((part) => `/usr/share/java/netty-${part}.jar`),
].join(':');
/** Options for a JVM that starts quickly, and shares a machine with others. */
export const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

/** Returns the command line of a server. */
export function apacheCommand(file: string, java: readonly string[], { isStandalone = false, classPath = JAR } = {}): string[] {
  const main = isStandalone ? 'ZooKeeperServerMain' : 'quorum.QuorumPeerMain';
  return ['java', ...java, '-cp', classPath, `org.apache.zookeeper.server.${main}`, file];
}

/** Running Apache servers. */
export interface StartedApache extends Started {
  /** The client ports, in the order of `ways`. */
  readonly ports: readonly number[];
  /** The folder of the leader's txn log. */
  readonly logFolder: string;
  /** The processes, in the order of their sids. */
  readonly processes: readonly ServerProcess[];
}

const JAVA_OPTIONS = [
  `-Dzookeeper.DigestAuthenticationProvider.superDigest=${SUPER_DIGEST}`,
  '-Dzookeeper.extendedTypesEnabled=true',
  '-Dzookeeper.enforceQuota=true',
  `-Dznode.container.checkIntervalMs=${CONTAINER_CHECK_INTERVAL_MS}`,
  '-Dzookeeper.forceSync=no',
  // By default a server that finds no peers doubles its retry interval, up to a minute.
  '-Dzookeeper.fastleader.maxNotificationInterval=400',
  ...['-Xmx256m', ...JVM],
];

const SETTINGS = [
  `tickTime=${TICK_TIME_MS}`,
  `minSessionTimeout=${SESSION_TIMEOUT_MIN_MS}`,
  `maxSessionTimeout=${SESSION_TIMEOUT_MAX_MS}`,
  'preAllocSize=1024',
  'admin.enableServer=false',
  '4lw.commands.whitelist=srvr,mntr',
];

/** Starts servers in a new folder below `under`, and resolves when all of them serve. */
export async function startApache(servers: number, under = tmpdir()): Promise<StartedApache> {
  if (!existsSync(JAR)) throw new RangeError(`there is no ${JAR}: install Debian's zookeeper and default-jre-headless`);
  const folder = await mkdtemp(join(under, 'quorate-apache-'));
  const places = await choosePlaces(servers, folder);
  const ensemble = servers > 1 ? [`initLimit=${PEER_LIMIT_TICKS}`, `syncLimit=${PEER_LIMIT_TICKS}`, ...places.map(serverLine)] : [];
  const processes = places.map((place) => {
    const file = writeZooCfg(place, [...clientLines(place), ...ensemble, ...SETTINGS]);
    return new ServerProcess(place, apacheCommand(file, JAVA_OPTIONS, { isStandalone: servers === 1 }));
  });
  const close = async (): Promise<void> => {
    await Promise.all(processes.map((server) => server.stop()));
    await rm(folder, { recursive: true, force: true });
  };
  try {
    for (const server of processes) server.launch();
    const modes = await Promise.all(processes.map((server) => server.serving()));
    const leader = Math.max(0, modes.indexOf('leader'));
    const all = places.map(({ port }) => port);
    const inOrder = [...all.slice(leader), ...all.slice(0, leader)];
    const logFolder = join(folder, String(leader + 1), 'data', 'version-2');
    return { ports: inOrder, ways: inOrder.map((port) => tcpWay(port)), logFolder, processes, close };
  } catch (error) {
    await close();
    throw error;
  }
}
