/** Measures what many sessions cost: their memory, and the time to notify them all. */
import type { Socket } from 'node:net';
import { OpCode } from '@quorate/protocol';
import { median } from '../report.js';
import { Cluster, ONE_IN_MEMORY } from './cluster.js';
import { type Contest, withClusters } from './contest.js';
import type { Contestant } from './contestants.js';
import { residentBytes } from './processes.js';
import { setData } from './requests.js';
import { call, closeSession, nextMessage, openSession } from './session.js';

const WATCHERS = 1_000;
const IDLE_SESSIONS = 5_000;
/** The number of sessions that connect at once. ZooKeeper's listen backlog is 50. */
const CONNECTING = 40;

export async function compareSessions(contest: Contest): Promise<void> {
  const { zookeepers } = contest;
  contest.printRow('resident memory of an idle session', ' kB', await contest.rounds(zookeepers, sessionBytesOf), (bytes) => bytes / 1_000);
  const title = `setData to the last of ${WATCHERS.toLocaleString('en')} watchers`;
  await withClusters(zookeepers, ONE_IN_MEMORY, async (clusterOf) => {
    const run = (contestant: Contestant, ms: number) => fanOuts(clusterOf(contestant).ports[0] as number, ms);
    await contest.warm(title, zookeepers, run, (contestant) => clusterOf(contestant).pids);
    const results = await contest.rounds(zookeepers, (contestant) => run(contestant, contest.options.timeMs));
    contest.printRow(title, ' ms', results, ({ perSecond }) => 1_000 / perSecond);
  });
}

async function sessionBytesOf(contestant: Contestant): Promise<number> {
  await using cluster = await Cluster.create(contestant, ONE_IN_MEMORY);
  cluster.start();
  await cluster.serving();
  const [port, pid] = [cluster.ports[0] as number, cluster.pids[0] as number];
  // Some sessions connect first, so that the memory for compiled code is not counted.
  const first = await openSessions(port, IDLE_SESSIONS / 5);
  const before = residentBytes(pid);
  const idle = await openSessions(port, IDLE_SESSIONS);
  const sessionBytes = (residentBytes(pid) - before) / IDLE_SESSIONS;
  // A reset leaves no port in TIME_WAIT.
  for (const socket of [...first, ...idle]) socket.resetAndDestroy();
  return sessionBytes;
}

/** Notifies new sessions again and again. The rate is that of the median event. */
async function fanOuts(port: number, timeMs: number): Promise<{ perSecond: number }> {
  const [writer, watchers] = [await openSession(port), await openSessions(port, WATCHERS)];
  const times: number[] = [];
  for (const endMs = performance.now() + timeMs; performance.now() < endMs;) times.push(await fanOut(writer, watchers));
  await Promise.all([writer, ...watchers].map(closeSession));
  return { perSecond: 1_000 / median(times) };
}

async function openSessions(port: number, count: number): Promise<Socket[]> {
  const sockets: Socket[] = [];
  while (sockets.length < count) sockets.push(...(await Promise.all(Array.from({ length: CONNECTING }, () => openSession(port)))));
  return sockets;
}

async function fanOut(writer: Socket, watchers: readonly Socket[]): Promise<number> {
  await Promise.all(watchers.map((socket) => call(socket, { type: OpCode.exists, path: '/', watch: true })));
  const notified = watchers.map((socket) => nextMessage(socket));
  const start = performance.now();
  await Promise.all([call(writer, setData('/')), ...notified]);
  return performance.now() - start;
}
