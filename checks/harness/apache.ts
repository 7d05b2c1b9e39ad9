/**
 * Runs Apache ZooKeeper, standalone or as an ensemble, on 127.0.0.1 and in a temporary folder. It
 * is Debian's (`zookeeper`, 3.8.0), unless ZOOKEEPER_CLASSPATH names the jars of another version.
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
const JAR = '/usr/share/java/zookeeper.jar';
const { ZOOKEEPER_CLASSPATH = '' } = process.env;

export const CLASS_PATH = classPathWith();
/** TLS needs Netty, and the manifest of Debian's jar omits some of its parts. */
export const TLS_CLASS_PATH = classPathWith('netty-codec', 'netty-resolver', 'netty-transport-native-unix-common');
export const LOGGING_CLASS_PATH = classPathWith('slf4j-simple');
/** Options for a JVM that starts quickly, and shares a machine with others. */
export const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

/** Returns the chosen class path, or else Debian's jar and these libraries of Debian. */
function classPathWith(...libraries: readonly string[]): string {
  return ZOOKEEPER_CLASSPATH || [JAR, ...libraries.map((name) => `/usr/share/java/${name}.jar`)].join(':');
}

/** @throws RangeError if there are no jars of Apache ZooKeeper. */
export function requireApache(): void {
  if (CLASS_PATH.split(':').some((entry) => existsSync(entry.replace(/\*$/, '')))) return;
  throw new RangeError(
    `there is no ${CLASS_PATH}: install Debian's zookeeper and default-jre-headless, or name other jars in ZOOKEEPER_CLASSPATH`,
  );
}

/** Returns the command line of a server. */
export function apacheCommand(file: string, java: readonly string[], { isStandalone = false, classPath = CLASS_PATH } = {}): string[] {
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
export async function startApache(servers: number, under = tmpdir(), java: readonly string[] = []): Promise<StartedApache> {
  requireApache();
  const folder = await mkdtemp(join(under, 'quorate-apache-'));
  const places = await choosePlaces(servers, folder);
  const ensemble = servers > 1 ? [`initLimit=${PEER_LIMIT_TICKS}`, `syncLimit=${PEER_LIMIT_TICKS}`, ...places.map(serverLine)] : [];
  const processes = places.map((place) => {
    const file = writeZooCfg(place, [...clientLines(place), ...ensemble, ...SETTINGS]);
    return new ServerProcess(place, apacheCommand(file, [...JAVA_OPTIONS, ...java], { isStandalone: servers === 1 }));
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
