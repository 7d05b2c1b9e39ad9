/** Tries the section "Existing clients" of docs/testing/in-your-tests.md. */
import { setTimeout } from 'node:timers/promises';
import { type Listener, listen } from '@quorate/node';
import zookeeper from 'node-zookeeper-client';
import { type Client, Ensemble } from 'quorate';
import { afterEach, beforeEach, expect, test } from 'vitest';

const PATIENTLY = { timeout: 20_000, interval: 10 };

let ensemble: Ensemble;
let ports: Listener[];
let witness: Client;
let client: zookeeper.Client | undefined;

beforeEach(async () => {
  ensemble = await Ensemble.start();
  ports = await Promise.all([1, 2, 3].map((server) => listen(ensemble, { port: 0, server })));
  witness = await ensemble.connect();
});
afterEach(async () => {
  client?.close();
  client = undefined;
  await Promise.all(ports.map((port) => port.close()));
  await ensemble.close();
});

/** Connects a client that owns the ephemeral `/mine`, and records its events from then on. */
async function connect(sessionTimeout = 30_000): Promise<{ zk: zookeeper.Client; events: string[] }> {
  const zk = zookeeper.createClient(ports.map(({ address }) => address).join(), { sessionTimeout, spinDelay: 50 });
  client = zk;
  zk.connect();
  await new Promise<void>((resolve) => zk.once('connected', resolve));
  expect(await new Promise((resolve) => zk.create('/mine', zookeeper.CreateMode.EPHEMERAL, resolve))).toBeNull();
  const events: string[] = [];
  for (const name of ['connected', 'disconnected', 'expired']) zk.on(name, () => events.push(name));
  return { zk, events };
}

async function exists(path: string): Promise<boolean> {
  await witness.sync('/');
  return Boolean(await witness.exists(path));
}

test('after the crash of its server, the client takes its session to another port', async () => {
  const { zk, events } = await connect();
  const session = zk.getSessionId();
  ensemble.crash(ports.findIndex(({ connectionCount }) => connectionCount > 0) + 1);
  await expect.poll(() => events, PATIENTLY).toEqual(['disconnected', 'connected']);
  expect(zk.getSessionId()).toEqual(session);
});

test.each([
  ['the client', (zk: zookeeper.Client) => zk],
  ['the bytes of its id', (zk: zookeeper.Client) => zk.getSessionId()],
  ['its id', (zk: zookeeper.Client) => zk.getSessionId().readBigUInt64BE()],
])('expireSession takes %s', async (_, sessionOf) => {
  const { zk, events } = await connect();
  expect(ensemble.expireSession(sessionOf(zk))).toBe(true);
  await expect.poll(() => events.slice(0, 2), PATIENTLY).toEqual(['disconnected', 'expired']);
  expect(await exists('/mine')).toBe(false);
});

test('a client that is cut off learns of its expiry only after heal', async () => {
  const { zk, events } = await connect(1_500);
  ensemble.cutOff(zk);
  await expect.poll(() => exists('/mine'), PATIENTLY).toBe(false);
  expect(events).toEqual([]);
  ensemble.heal();
  await expect.poll(() => events.slice(0, 2), PATIENTLY).toEqual(['disconnected', 'expired']);
});

test('a short cut loses a request, and keeps the session', async () => {
  const { zk, events } = await connect();
  ensemble.cutOff(zk);
  const failure = new Promise((resolve) => zk.create('/lost', resolve));
  await witness.sync('/');
  ensemble.heal();
  expect(await failure).toMatchObject({ name: 'CONNECTION_LOSS' });
  await expect.poll(() => events, PATIENTLY).toEqual(['disconnected', 'connected']);
  expect(await exists('/mine')).toBe(true);
  expect(await exists('/lost')).toBe(false);
});

test('just after a partition, ready returns the old leader, and later the new one', async () => {
  const old = await ensemble.ready();
  const others = [1, 2, 3].filter((sid) => sid !== old);
  ensemble.partition([old], others);
  expect(await ensemble.ready()).toBe(old);
  while ((await ensemble.ready()) === old) await setTimeout(10);
  expect(others).toContain(ensemble.leader);
});
