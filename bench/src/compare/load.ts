/** The load generator. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Request } from '@quorate/protocol';
import { EtcdSession, type EtcdWork } from './etcd.js';
import { Latencies } from './latencies.js';
import { LoadSession } from './load-session.js';
import {
  createFolder,
  DIRECTORIES,
  directory,
  FOLDER,
  type LoadOrder,
  type LoadResult,
  type Protocol,
  SESSIONS_MAX,
  ZNODES,
  znode,
} from './order.js';
import { processorMs } from './processes.js';
import { create, deletesOf, requestsOf } from './requests.js';
import { dial, frameOf } from './session.js';

/** The number of outstanding requests for work that is not measured. */
const BULK = 200;

interface Running {
  /** Resolves when the session has stopped and cleaned up. */
  readonly ended: Promise<void>;
  stop(): void;
}

/** Creates the znodes or keys that the workloads use. */
export async function prepare(protocol: Protocol, port: number): Promise<void> {
  if (protocol === 'etcd') return new EtcdSession(dial(port), 'write').run(BULK, undefined, ZNODES);
  const znodes = Array.from({ length: ZNODES }, (_, index) => znode(index));
  const folders = Array.from({ length: SESSIONS_MAX }, (_, session) => createFolder(session));
  await createAll(port, [FOLDER, ...znodes, ...folders]);
}

/** Creates the directories of the workload `list` in a prepared server. */
export async function prepareLists(port: number): Promise<void> {
  for (let index = 0; index < DIRECTORIES; index++) {
    const children = Array.from({ length: ZNODES }, (_, child) => `${directory(index)}/node-${String(child).padStart(10, '0')}`);
    await createAll(port, [directory(index), ...children]);
  }
}

function createAll(port: number, paths: readonly string[]): Promise<void> {
  return sendAll(port, paths.length, (index) => create(paths[index] as string));
}

/** Sends `count` requests through one session, and waits for their replies. */
export async function sendAll(port: number, count: number, requestOf: (index: number) => Request, outstanding = BULK): Promise<void> {
  let sent = 0;
  const session = await LoadSession.open(port);
  await session.run({ next: (length) => Array.from({ length }, () => frameOf(requestOf(sent++))) }, outstanding, undefined, count);
  await session.close();
}

/** Creates `count` znodes in a prepared server, spread over `SESSIONS_MAX` parents. */
export async function populate(port: number, count: number): Promise<void> {
  const fill = async (index: number): Promise<void> => {
    const session = await LoadSession.open(port);
    await session.run(requestsOf('create', index), BULK, undefined, Math.ceil(count / SESSIONS_MAX));
    await session.close();
  };
  const together = 8;
  for (let first = 0; first < SESSIONS_MAX; first += together)
    await Promise.all(Array.from({ length: together }, (_, i) => fill(first + i)));
}

export async function load(order: LoadOrder): Promise<LoadResult> {
  const { ports, pids, protocol, work, warmupMs, timeMs } = order;
  const latencies = new Latencies();
  const sessionPorts = Array.from({ length: order.sessions }, (_, index) => ports[index % ports.length] as number);
  const sessions = protocol === 'etcd' ? runEtcd(sessionPorts, order, latencies) : await runZooKeeper(sessionPorts, order, latencies);
  const ended = Promise.all(sessions.map((session) => session.ended));
  await Promise.race([sleep(warmupMs), ended]);
  latencies.clear();
  const start = performance.now();
  const processorBefore = processorMs(pids);
  const ownBefore = process.cpuUsage();
  await Promise.race([sleep(timeMs), ended]);
  const operations = latencies.count / (protocol === 'zookeeper' && work === 'syncRead' ? 2 : 1);
  const [elapsedMs, { user, system }] = [performance.now() - start, process.cpuUsage(ownBefore)];
  const result = {
    perSecond: (operations * 1_000) / elapsedMs,
    cpuUs: ((processorMs(pids) - processorBefore) * 1_000) / operations,
    generatorShare: (user + system) / 1_000 / elapsedMs,
    p99Ms: latencies.quantileMs(0.99),
  };
  for (const session of sessions) session.stop();
  await ended;
  return result;
}

async function runZooKeeper(ports: readonly number[], { work, outstanding }: LoadOrder, latencies: Latencies): Promise<Running[]> {
  const run = async (session: LoadSession, index: number): Promise<void> => {
    // A sync and its read are two requests.
    await session.run(requestsOf(work, index), outstanding * (work === 'syncRead' ? 2 : 1), latencies);
    // Delete the new znodes, so that every round starts with the same tree.
    if (work === 'create') await session.run(deletesOf(index), BULK, undefined, session.sent);
    await session.close();
  };
  const sessions = await Promise.all(ports.map((port) => LoadSession.open(port)));
  return sessions.map((session, index) => ({ ended: run(session, index), stop: () => session.stop() }));
}

function runEtcd(ports: readonly number[], { work, outstanding }: LoadOrder, latencies: Latencies): Running[] {
  const sessions = ports.map((port) => new EtcdSession(dial(port), work as EtcdWork));
  return sessions.map((session) => ({ ended: session.run(outstanding, latencies), stop: () => session.stop() }));
}
