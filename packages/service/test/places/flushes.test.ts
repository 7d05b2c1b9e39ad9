/** The flushes of the server of `file:`. `npm run check storage` cuts its power. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startFileServer } from '@quorate/embedded/internal';
import { OrderedFile, startServer } from '@quorate/system/internal';
import { Client, inProcessConnector } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { z } from 'zod';
import { openCoordinator } from '../../src/index.js';

const LOCKS = 50;
const logger = { info() {}, warn() {}, error() {} };

const startFile = (directory: string) => startFileServer(directory, logger, new AbortController().signal);
const startSeparate = (dataDir: string) => startServer({ dataDir, autocreate: true, client: false });

async function serve(start: (directory: string) => ReturnType<typeof startFileServer>) {
  const parent = fs.mkdtempSync(join(tmpdir(), 'quorate-flushes-'));
  onTestFinished(() => fs.rmSync(parent, { recursive: true, force: true }));
  const directory = join(parent, 'data');
  const server = await start(directory);
  onTestFinished(() => server.close());
  await server.ready();
  const connect = () => Client.connect({ connector: inProcessConnector(() => server), sessionTimeoutMs: 30_000 });
  const coordinator = await openCoordinator({ connect }, { logger });
  onTestFinished(() => coordinator.close());
  await coordinator.locks.request('first', () => {});
  return { coordinator, server, directory };
}

async function flushesOf(work: (index: number) => Promise<unknown>): Promise<number> {
  using flush = vi.spyOn(OrderedFile.prototype, 'flush');
  using durableWrite = vi.spyOn(OrderedFile.prototype, 'writeDurably');
  for (let index = 0; index < LOCKS; index++) await work(index);
  return flush.mock.calls.length + durableWrite.mock.calls.length;
}

test('the server of file: flushes values, but no free lock', async () => {
  const { coordinator } = await serve(startFile);
  const value = await coordinator.value('count', z.number(), { initial: -1 });
  expect(await flushesOf((index) => value.set(index))).toBeGreaterThanOrEqual(LOCKS);
  // The next segment may still be prepared, and every 256th txn is flushed.
  expect(await flushesOf(() => coordinator.locks.request('a', () => {}))).toBeLessThan(5);
});

test('a separate server flushes each lock', async () => {
  const { coordinator } = await serve(startSeparate);
  expect(await flushesOf(() => coordinator.locks.request('a', () => {}))).toBeGreaterThanOrEqual(LOCKS);
});

test('the server of file: grants no lock once its directory has moved, however soon', async () => {
  const { coordinator, server, directory } = await serve(startFile);
  // The store trusts its last look at the contents for a millisecond.
  const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => now.mockRestore());
  await coordinator.locks.request('a', () => {});
  await coordinator.locks.query();
  fs.renameSync(directory, `${directory}-moved`);
  const granted = coordinator.locks.request('a', () => 'granted').catch(() => 'refused');
  expect(await Promise.race([granted, server.ended])).toMatchObject({ message: expect.stringMatching(/was removed or replaced/) });
});
