/**
 * Everything public that can be closed is closed twice, and its successor is opened at once. The
 * successor must work. Each use of the closed object must work too, or fail with the cause.
 * packages/system/test/replica-restarts.test.ts does the same for stores, disks and transports.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { endsWithin, untilAborted } from '@quorate/client/internal';
import { defineMachine, MachineMember, openMachine } from '@quorate/machine';
import { connect, joinEnsemble, listen, listenWebSocket, openEnsemble, startMachine, startServer, tcpProxy } from '@quorate/node';
import { realClock as clock } from '@quorate/ports';
import { Server } from '@quorate/server';
import { type Coordinator, openCoordinator, sharedCoordinator } from '@quorate/service';
import { testReplicas, virtualEnsemble } from '@quorate/testkit';
import { MemoryNetwork, MemoryStorage, Replica } from '@quorate/zab';
import {
  AckQueue,
  type Client,
  Counter,
  DelayQueue,
  Discovery,
  Ensemble,
  LeaderLatch,
  LeaderSelector,
  Lock,
  Membership,
  MultiLock,
  PersistentNode,
  PriorityQueue,
  Queue,
  SharedValue,
  SubtreeCache,
  VersionedConfig,
} from 'quorate';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { freePorts } from '../harness/free-ports.ts';

const WORKS = /^works$/;
const CLOSED = /closed|stopped|disposed/;
/** The time after which a call counts as one that waits in silence. */
const SILENT_MS = 15_000;

const logger = { debug() {}, info() {}, warn() {}, error() {} };
const counter = defineMachine({ name: 'counter', initial: () => ({ count: 0 }), commands: { add: (state) => ++state.count } });
const anything = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } } as const;

let ensemble: Ensemble;
let client: Client;
let coordinator: Coordinator;
let dataDir: string;
let port: number;
let address: string;
let parts: ReturnType<typeof partsInMemory>;

const partsInMemory = () => ({
  sid: 1,
  clock,
  storage: new MemoryStorage({ clock }),
  transport: new MemoryNetwork({ clock }).transport(1),
});

beforeEach(async () => {
  ensemble = await Ensemble.start({ servers: 1 });
  client = await ensemble.connect();
  coordinator = await openCoordinator(ensemble, { logger });
  dataDir = mkdtempSync(join(tmpdir(), 'quorate-'));
  [port = 0] = await freePorts(1);
  address = `127.0.0.1:${port}`;
  parts = partsInMemory();
});

afterEach(async () => {
  await coordinator.close();
  await ensemble.close();
  rmSync(dataDir, { recursive: true });
});

type Use<T> = (it: T) => unknown;

async function outcomeOf(use: () => unknown): Promise<string> {
  const outcome = Promise.resolve()
    .then(use)
    .then(() => 'works', String);
  return (await endsWithin(clock, SILENT_MS, outcome)) ? outcome : 'waits in silence';
}

/** Returns the test of one kind of object. `afterwards` matches the outcome of each late use. */
function row<T>(open: () => T | Promise<T>, close: Use<T>, afterwards: RegExp, ...uses: Use<T>[]): () => Promise<void> {
  return async () => {
    const first = await open();
    for (const use of uses) await use(first);
    await close(first);
    const next = await open();
    await close(first);
    for (const use of uses) {
      expect.soft(await outcomeOf(() => use(next)), `the successor: ${use}`).toMatch(WORKS);
      expect.soft(await outcomeOf(() => use(first)), `the closed one: ${use}`).toMatch(afterwards);
    }
    await close(next);
  };
}

const close = (it: { close(): unknown }): unknown => it.close();
const stop = (it: { stop(): unknown }): unknown => it.stop();
const dispose = (it: AsyncDisposable): unknown => it[Symbol.asyncDispose]();
const ready = (it: { ready(): unknown }): unknown => it.ready();
const start = (it: { start(): unknown }): unknown => it.start();
const session = (it: { connect(): Promise<Client> }): unknown => it.connect().then(close);
const submit = (it: { submit(name: 'add'): unknown }): unknown => it.submit('add');
const isHeld = (it: { readonly signal: AbortSignal }): void => it.signal.throwIfAborted();
const lock = (it: Coordinator): unknown => it.locks.request('a', () => {});

async function firstOf(values: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of values) return;
}

const lone = () => ({ ...parts, config: { version: 0, voters: [1] }, founding: { id: 'lone' } });
const newReplica = () => new Replica({ ...lone(), application: { deliver() {}, snapshot: () => [], restore() {}, onStatus() {} } });
const joinOptions = () => ({ name: 'shop', dataDir, listen: address, members: [address], founders: 1, secret: 'ab'.repeat(32) });

const ROWS = {
  Replica: row(newReplica, stop, /make a new Replica/, start),
  Server: row(() => new Server(lone()), stop, /make a new/, start),
  Ensemble: row(
    () => Ensemble.start({ servers: 1 }),
    close,
    CLOSED,
    ready,
    session,
    (it) => it.add(),
    (it) => openCoordinator(it, { logger }).then(close),
  ),
  virtualEnsemble: row(() => virtualEnsemble(), close, CLOSED, ready, session),
  startServer: row(() => startServer({ dataDir, autocreate: true, client: { port }, logger }), close, CLOSED, ready),
  openEnsemble: row(() => openEnsemble(`file:${dataDir}`, { logger }), close, CLOSED, session),
  joinEnsemble: row(async () => (await joinEnsemble({ ...joinOptions(), logger })).member, close, CLOSED, ready, session),
  listen: row(
    () => listen(ensemble, { port }),
    close,
    WORKS,
    (it) => connect(it.address).then(close),
  ),
  listenWebSocket: row(
    () => listenWebSocket(ensemble, { port }),
    close,
    WORKS,
    (it) => it.address,
  ),
  tcpProxy: row(
    () => tcpProxy([port]),
    close,
    WORKS,
    (it) => it.mendMedium(),
  ),

  Client: row(
    () => ensemble.connect(),
    close,
    /a new client/,
    (it) => it.exists('/'),
    (it) => it.connected(),
    (it) => it.addWatch('/'),
    (it) => new Lock(it, '/a').run(() => {}),
    (it) => openMachine(it, '/m', counter).then(close),
  ),
  PersistentWatch: row(
    () => client.addWatch('/'),
    dispose,
    WORKS,
    (it) => client.setData('/', '').then(() => firstOf(it)),
  ),
  SubtreeCache: row(() => SubtreeCache.open(client, '/a'), close, CLOSED, ready),

  Hold: row(() => new Lock(client, '/a').acquire(), dispose, /released/, isHeld),
  MultiHold: row(() => new MultiLock([new Lock(client, '/a')]).acquire(), dispose, /released/, isHeld),
  Joined: row(
    () => new Membership(client, '/a').join('me'),
    dispose,
    /released|NO_NODE/,
    isHeld,
    (it) => it.update('new'),
  ),
  GroupView: row(
    () => new Membership(client, '/a').view(),
    dispose,
    CLOSED,
    (it) => it.ended.throwIfAborted(),
  ),
  ServiceView: row(
    async () => {
      const discovery = new Discovery(client, '/a');
      if ((await client.exists('/a')) === undefined) await discovery.register('mail', { id: 'one', data: {} });
      return discovery.view('mail');
    },
    dispose,
    WORKS,
    (it) => it.pick(),
  ),
  LeaderLatch: row(
    () => new LeaderLatch(client, '/a'),
    close,
    CLOSED,
    start,
    (it) => it.leadership(),
  ),
  LeaderSelector: row(() => new LeaderSelector(client, '/a', async () => {}), close, CLOSED, start),
  PersistentNode: row(
    () => new PersistentNode(client, '/a'),
    close,
    CLOSED,
    start,
    (it) => it.created(),
    (it) => it.setData('new'),
  ),
  Counter: row(
    () => new Counter(client, '/a'),
    dispose,
    WORKS,
    (it) => it.add(1),
  ),
  SharedValue: row(
    () => new SharedValue(client, '/a'),
    dispose,
    WORKS,
    (it) => it.set(1),
    (it) => firstOf(it.follow()),
  ),
  VersionedConfig: row(
    () => new VersionedConfig(client, '/a'),
    dispose,
    WORKS,
    (it) => it.publish(1),
  ),
  Queue: row(
    () => new Queue(client, '/a'),
    dispose,
    WORKS,
    (it) => it.put(''),
    (it) => it.take(),
  ),
  PriorityQueue: row(
    () => new PriorityQueue(client, '/a'),
    dispose,
    WORKS,
    (it) => it.put('', { priority: 1 }),
    (it) => it.take(),
  ),
  DelayQueue: row(
    () => new DelayQueue(client, '/a'),
    dispose,
    WORKS,
    (it) => it.put('', { delayMs: 1 }),
    (it) => it.take(),
  ),
  AckQueue: row(
    () => new AckQueue(client, '/a'),
    dispose,
    WORKS,
    (it) => it.put(''),
    async (it) => (await it.take()).ack(),
  ),

  openMachine: row(
    () => openMachine(client, '/a', counter),
    close,
    CLOSED,
    ready,
    submit,
    (it) => it.read(() => 1),
  ),
  testReplicas: row(
    () => testReplicas(counter),
    dispose,
    CLOSED,
    (it) => submit(it.replica(1)),
  ),
  MachineMember: row(() => new MachineMember(counter, { ...parts, voters: [1] }), stop, CLOSED, ready, submit),
  startMachine: row(() => startMachine(counter, { sid: 1, dataDir, peers: { 1: address }, logger }), close, CLOSED, ready, submit),
  'startMachine, with stop': row(() => startMachine(counter, { sid: 1, dataDir, peers: { 1: address }, logger }), stop, CLOSED, submit),

  Coordinator: row(
    () => openCoordinator(ensemble, { logger }),
    close,
    CLOSED,
    lock,
    (it) => it.queue('a'),
    (it) => it.value('a', anything),
    (it) => it.lead('a', () => {}),
    (it) => it.partitions('a', 1, () => {}),
    (it) => it.job('a', '0 3 * * *', () => {}),
    (it) => it.limiter('a', { atOnce: 1 }).run(() => {}),
    (it) => it.machine(counter),
    (it) => it.forEachSession(() => {}),
  ),
  'Coordinator on files': row(() => openCoordinator(`file:${dataDir}`, { logger }), close, CLOSED, lock),
  'Coordinator with join': row(() => openCoordinator({ join: joinOptions() }, { logger }), close, CLOSED, lock),
  sharedCoordinator: row(() => sharedCoordinator(ensemble, { logger }), close, CLOSED, lock),
  'the queue and the limiter of a coordinator': row(
    async () => {
      const owner = await openCoordinator(ensemble, { logger });
      return { owner, queue: await owner.queue('a'), limiter: owner.limiter('a', { atOnce: 1 }) };
    },
    (it) => it.owner.close(),
    CLOSED,
    (it) => it.queue.add(1),
    (it) => it.queue.counts(),
    (it) => it.queue.work(() => {}),
    (it) => it.limiter.run(() => {}),
  ),
  'the machine of a coordinator': row(() => coordinator.machine(counter), close, CLOSED, submit),
  Value: row(
    () => coordinator.value('a', anything),
    close,
    CLOSED,
    (it) => it.set(1),
    (it) => it.get(),
  ),
  Job: row(
    () => coordinator.job('a', '0 3 * * *', () => {}),
    stop,
    WORKS,
    (it) => it.runNow(),
    (it) => it.lastRun(),
  ),
  Leadership: row(
    () => coordinator.lead('a', ({ signal }) => untilAborted(signal)),
    stop,
    WORKS,
    (it) => vi.waitUntil(() => it.leader(), SILENT_MS),
  ),
  Partitions: row(
    () => coordinator.partitions('a', 1, () => {}),
    stop,
    WORKS,
    (it) => it.ownerOf('0'),
  ),
  SessionLoop: row(
    () => coordinator.forEachSession(() => {}, { name: 'a' }),
    stop,
    CLOSED,
    (it) => it.current(),
  ),
  QueueWorker: row(
    async () => (await coordinator.queue('a')).work(() => 1),
    stop,
    WORKS,
    async () => (await coordinator.queue('a')).run(1),
  ),
};

test.each(Object.entries(ROWS))('%s', (_, check) => check());

test('a replica that was stopped before its start does not start', () => {
  const replica = newReplica();
  replica.stop();
  using warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  replica.start();
  expect(warn.mock.calls.join()).toContain('make a new Replica');
});
