import { type OptionNames, realClock, warnOfUnknown } from '@quorate/ports/internal';
import { MemoryStorage } from '@quorate/zab';
import { Ensemble, Lock, Semaphore } from 'quorate';
import { afterEach, beforeEach, expect, expectTypeOf, test, vi } from 'vitest';
import { listen, openEnsemble, startServer } from '../src/index.js';

let emitted: string[];

beforeEach(() => {
  emitted = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((message) => void emitted.push(String(message)));
});
afterEach(() => vi.restoreAllMocks());

/** Returns a logger that keeps the first clause of each warning of an option. */
function newLogger() {
  const facts: string[] = [];
  const warn = (fields: object, message: string) => void ('option' in fields && facts.push(message.replace(/,.*/, '')));
  return { facts, info() {}, warn, error() {} };
}

test('a core warns the process once, with the key, the function and its options', () => {
  const options = { clock: realClock, flushMs: 1 };
  for (let count = 0; count < 2; count++) new MemoryStorage(options).close();
  expect(emitted).toEqual(['flushMs is not an option of MemoryStorage, so Quorate ignores it: the options are clock']);
});

test('a function with a logger warns only that, and takes an undefined value for absent', async () => {
  await using ensemble = await Ensemble.start({ servers: 1 });
  const options = { port: 0, logger: newLogger(), backlog: 5, absent: undefined };
  await using _listener = await listen(ensemble, options);
  expect(options.logger.facts).toEqual(['backlog is not an option of listen']);
  expect(emitted).toEqual([]);
});

test('a server warns of options within options and lists, and its port takes no server', async () => {
  const logger = newLogger();
  const client = { port: 0, maxClientCnxns: 5 };
  const servers = [{ sid: 1, host: '127.0.0.1', quorumPort: 1, electionPort: 2, role: 'voter' }];
  await using server = await startServer({ memory: true, logger, client, servers });
  await using _listener = await listen(server, { port: 0, server: 1, logger });
  expect(logger.facts).toEqual([
    'role is not an option of servers of startServer',
    'maxClientCnxns is not an option of client of startServer',
    'server is not an option of listen',
  ]);
});

test('an object that passes through several functions is reported by the first', async () => {
  const logger = newLogger();
  const tls = { ciphers: undefined, rejectUnauthorized: false };
  await using ensemble = await Ensemble.start({ servers: 1 });
  await using listener = await listen(ensemble, { port: 0 });
  await using _opened = await openEnsemble(listener.address, { tls, logger });
  expect(logger.facts).toEqual(['rejectUnauthorized is not an option of tls of openEnsemble']);
  expect(emitted).toEqual([]);
});

test('only a lock takes within', async () => {
  const logger = newLogger();
  await using ensemble = await Ensemble.start({ servers: 1 });
  const client = await ensemble.connect({ logger });
  const lock = new Lock(client, '/lock');
  const options = { within: await lock.acquire(), timeoutMs: 20_000 };
  await lock.acquire(options);
  expect(logger.facts).toEqual([]);
  await new Semaphore(client, '/semaphore', { permits: 1 }).acquire(options);
  expect(logger.facts).toEqual(['within is not an option of a call that waits']);
});

test('a logger that throws does not fail the call', () => {
  warnOfUnknown<object>('f', { a: 1 }, {}, { warn: () => expect.unreachable() });
  expect(emitted).toHaveLength(1);
});

test('generated names cause a bounded number of warnings', () => {
  const logger = newLogger();
  for (let index = 0; index < 2_000; index++) warnOfUnknown<object>('f', { [index]: 1 }, {}, logger);
  expect(logger.facts).toHaveLength(1_000);
});

test('a table must name every option', () => {
  type Names = OptionNames<{ a?: number; b?: { c?: number; d?: number } }>;
  expectTypeOf<{ a: true; b: { c: true; d: true } }>().toExtend<Names>();
  expectTypeOf<{ a: true }>().not.toExtend<Names>();
  expectTypeOf<{ a: true; b: { c: true } }>().not.toExtend<Names>();
});
