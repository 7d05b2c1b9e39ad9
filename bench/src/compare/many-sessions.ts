/** Measures what many sessions cost: their memory, and the time to notify them all. */
import type { Socket } from 'node:net';
import { OpCode } from '@quorate/protocol';
import { median } from '../report.js';
import { Cluster, ONE_IN_MEMORY } from './cluster.js';
import type { Contest } from './contest.js';
import type { Contestant } from './contestants.js';
import { residentBytes } from './processes.js';
import { setData } from './requests.js';
import { call, nextMessage, openSession } from './session.js';

const WATCHERS = 1_000;
const IDLE_SESSIONS = 5_000;
/** The number of events in a round. The first half warms up the server. */
const EVENTS = 10;
/** The number of sessions that connect at once. ZooKeeper's listen backlog is 50. */
const CONNECTING = 40;

export async function compareSessions(contest: Contest): Promise<void> {
  const results = await contest.rounds(contest.zookeepers, measure);
  contest.printRow('resident memory of an idle session', ' kB', results, ({ sessionBytes }) => sessionBytes / 1_000);
  contest.printRow(`setData to the last of ${WATCHERS.toLocaleString('en')} watchers`, ' ms', results, ({ fanOutMs }) => fanOutMs);
}

async function measure(contestant: Contestant): Promise<{ sessionBytes: number; fanOutMs: number }> {
  await using cluster = await Cluster.create(contestant, ONE_IN_MEMORY);
  cluster.start();
  await cluster.serving();
  const [port, pid] = [cluster.ports[0] as number, cluster.pids[0] as number];
  // The watchers connect first, so that the memory for compiled code is not counted.
  const watchers = await openSessions(port, WATCHERS);
  const before = residentBytes(pid);
  const idle = await openSessions(port, IDLE_SESSIONS);
  const sessionBytes = (residentBytes(pid) - before) / IDLE_SESSIONS;
  const times: number[] = [];
  for (let event = 0; event < EVENTS; event++) times.push(await fanOut(idle[0] as Socket, watchers));
  // A reset leaves no port in TIME_WAIT.
  for (const socket of [...watchers, ...idle]) socket.resetAndDestroy();
  return { sessionBytes, fanOutMs: median(times.slice(EVENTS / 2)) };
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
