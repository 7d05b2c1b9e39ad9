/** An ensemble of processes on files: one of Quorate, and the others of Apache. */
import { apacheCommand, JVM, LOGGING_CLASS_PATH } from '../../harness/apache.ts';
import { ask } from '../../harness/ask.ts';
import { inTemporaryFolder } from '../../harness/bundle.ts';
import { choosePlaces, clientLines, ServerProcess, serverLine, srvr, writeZooCfg } from '../../harness/server-process.ts';

export interface Ensemble {
  readonly ours: ServerProcess;
  /** The first leader. */
  readonly leader: ServerProcess;
  /** The other Apache servers. */
  readonly followers: readonly [ServerProcess, ...ServerProcess[]];
  readonly all: readonly ServerProcess[];
  /** The file of the command `quorate`. */
  readonly program: string;
}

export interface Shape {
  readonly voters: number;
  /** The place of the Quorate server; by default it is the voter with the lowest sid. */
  readonly ours?: 'greatest' | 'observer' | undefined;
}

const SETTINGS = ['tickTime=1000', 'initLimit=15', 'syncLimit=10', 'admin.enableServer=false'];
const JAVA = [
  ...['-Xmx128m', ...JVM, '-Dzookeeper.fastleader.maxNotificationInterval=400'],
  // Such small logs make a small tree behave like a large one, which needs the next setting.
  '-Dzookeeper.preAllocSize=16',
  '-Dzookeeper.snapshotSizeFactor=-1',
  // The report of a failure shows warnings, and each change of a server's role.
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
  '-Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.quorum.QuorumPeer=info',
];

/** Runs a trial on a new ensemble, and returns Apache's version. */
export function withEnsemble(program: string, shape: Shape, play: (ensemble: Ensemble) => Promise<void>): Promise<string | undefined> {
  return inTemporaryFolder(async (folder) => {
    const places = await choosePlaces(shape.voters + Number(shape.ours === 'observer'), folder);
    if (shape.ours !== undefined) places.reverse();
    const lines = places.map((place, index) => serverLine(place) + (index === 0 && shape.ours === 'observer' ? ':observer' : ''));
    const all = places.map((place) => {
      const file = writeZooCfg(place, [...SETTINGS, ...clientLines(place), ...lines]);
      if (place === places[0]) return new ServerProcess(place, [process.execPath, program, 'serve', file]);
      return new ServerProcess(place, apacheCommand(file, JAVA, { classPath: LOGGING_CLASS_PATH }));
    });
    const [ours, ...theirs] = all as [ServerProcess, ...ServerProcess[]];
    try {
      const leader = theirs[(await start(theirs)).indexOf('leader')] as ServerProcess;
      const followers = theirs.filter((server) => server !== leader) as [ServerProcess, ...ServerProcess[]];
      const version = /version: ([\d.]+)/.exec(await ask(leader.address, 'srvr'))?.[1];
      await ours.start();
      await play({ ours, leader, followers, all, program });
      return version;
    } catch (error) {
      for (const server of all) console.error(await describe(server));
      throw error;
    } finally {
      await kill(all);
    }
  });
}

/** Describes a server after a failure. Its zxid shows the epoch that it has reached. */
async function describe({ sid, address, port, isAlive, logTail }: ServerProcess): Promise<string> {
  const state = isAlive ? (await srvr(port)).trim() || 'It does not answer srvr.' : 'It does not run.';
  return `--- server ${sid} at ${address}\n${state}\n${logTail}`;
}

/** Starts the servers that do not run, and returns the modes of all once they serve. */
export function start(servers: readonly ServerProcess[]): Promise<(string | undefined)[]> {
  for (const server of servers) if (!server.isStarted) server.launch();
  return Promise.all(servers.map((server) => server.serving()));
}

export async function kill(servers: readonly ServerProcess[]): Promise<void> {
  await Promise.all(servers.map((server) => server.kill()));
}
