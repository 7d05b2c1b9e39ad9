import { MemoryDisk, realClock } from '@quorate/ports/internal';
import type { OptionNames } from '@quorate/protocol/internal';
import { MemoryStorage } from '@quorate/zab';
import { Ensemble, Lock, Semaphore } from 'quorate';
import { expect, expectTypeOf, test } from 'vitest';
import { connect, listen, openEnsemble, startServer, tcpConnector } from '../src/index.js';

/** Returns a logger that keeps the first clause of each warning. */
function newLogger() {
  const facts: string[] = [];
  return { facts, info() {}, warn: (_: object, message: string) => void facts.push(message.replace(/,.*/, '')), error() {} };
}

const refusal = (message: string) => expect.objectContaining({ name: 'TypeError', message: expect.stringContaining(message) });

const peer = { sid: 1, host: '127.0.0.1', quorumPort: 1, electionPort: 2 };
const tls = { minVersoin: 'TLSv1.3' } as never;

test.each<[string, () => unknown]>([
  ['flushMs is not an option of MemoryStorage: these are clock', () => new MemoryStorage({ clock: realClock, flushMs: 1 } as never)],
  ['size is not an option of MemoryDisk: these are clock, ', () => new MemoryDisk({ clock: realClock, size: 1 } as never)],
  ['ssl is not an option of tcpConnector', () => tcpConnector('127.0.0.1:1', { ssl: {} } as never)],
  ['minVersoin is not an option of tls of connect', () => connect('127.0.0.1:1', { tls })],
  ['minVersoin is not an option of tls of openEnsemble', () => openEnsemble('127.0.0.1:1', { tls })],
  ['role is not an option of servers of', () => startServer({ memory: true, servers: [{ ...peer, role: 'voter' } as never] })],
  ['cnxns is not an option of client of', () => startServer({ memory: true, client: { port: 0, cnxns: 5 } as never })],
])('%s, each time', async (message, call) => {
  for (let count = 0; count < 2; count++) await expect(async () => call()).rejects.toEqual(refusal(message));
});

test("an undefined value is absent, and only an ensemble's port takes a server", async () => {
  await using server = await startServer({ memory: true, client: { port: 0, absent: undefined } as never });
  await expect(listen(server, { port: 0, server: 1 })).rejects.toEqual(refusal('server is not an option of listen'));
});

test('only a lock takes within', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect();
  const lock = new Lock(client, '/lock');
  const options = { within: await lock.acquire({ within: undefined }), timeoutMs: 20_000 };
  await lock.acquire(options);
  await expect(new Semaphore(client, '/semaphore', { permits: 1 }).acquire(options)).rejects.toEqual(refusal('within is not an option'));
});

test('a release and a close go on, and warn once', async () => {
  const logger = newLogger();
  await using ensemble = await Ensemble.start({ servers: 1 });
  const [ann, bob] = [await ensemble.connect({ logger }), await ensemble.connect()];
  const options = { timeoutMs: 20_000, signal: undefined };
  for (let count = 0; count < 2; count++) await (await new Lock(ann, '/lock').acquire(options)).release(options);
  expect((await bob.getChildren('/lock')).children).toEqual([]);
  await new Lock(ann, '/lock').acquire();
  await ann.close(options);
  expect(await new Lock(bob, '/lock').tryAcquire()).toBeDefined();
  expect(logger.facts).toEqual(['timeoutMs is not an option of release', 'timeoutMs is not an option of close']);
});

test('generated names cause a bounded number of warnings', async () => {
  const logger = newLogger();
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect({ logger });
  await client.close({ ...Array(2_000).fill(1) } as object);
  expect(logger.facts).toHaveLength(1_000);
});

test('a table must name every option', () => {
  type Names = OptionNames<{ a?: number; b?: { c?: number; d?: number } }>;
  expectTypeOf<{ a: true; b: { c: true; d: true } }>().toExtend<Names>();
  expectTypeOf<{ a: true }>().not.toExtend<Names>();
  expectTypeOf<{ a: true; b: { c: true } }>().not.toExtend<Names>();
});
