/** Hosts of `file:` that each live for a moment, beside a session whose process shows no sign. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join } from 'node:path';
import { hostFile, SocketDirectory } from '@quorate/embedded/internal';
import { realClock } from '@quorate/ports';
import { Client, CreateMode, inProcessConnector } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';

const MINUTE_MS = 60_000;
const logger = { info() {}, warn() {}, error() {} };

/** Returns true if a script finds the session's znode gone, this long after the last script. */
async function isEndedAfter(pauseMs: number): Promise<boolean> {
  const directory = mkdtempSync(join(os.tmpdir(), 'quorate-scripts-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  mkdirSync(new SocketDirectory(directory).path, { recursive: true });
  const script = async <T>(work: (client: Client) => Promise<T>): Promise<T> => {
    const host = await hostFile(directory, logger, new AbortController().signal);
    const client = await Client.connect({ connector: inProcessConnector(() => host), sessionTimeoutMs: 10 * MINUTE_MS, logger });
    const result = await work(client);
    // Its session stays open, like that of a process that has died.
    await host.close();
    await client.close({ signal: AbortSignal.abort() }).catch(() => {});
    return result;
  };
  await script((client) => client.create('/held', '', { mode: CreateMode.EPHEMERAL }));
  expect(await script((client) => client.exists('/held'))).toBeDefined();

  const [{ now }, { uptime }] = [Date, os];
  const spies = [
    vi.spyOn(Date, 'now').mockImplementation(() => now() + pauseMs),
    vi.spyOn(realClock, 'wallNow').mockImplementation(() => now() + pauseMs),
    vi.spyOn(os, 'uptime').mockImplementation(() => uptime() + pauseMs / 1_000),
  ];
  syncBuiltinESMExports();
  try {
    return (await script((client) => client.exists('/held'))) === undefined;
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

test('scripts end a silent session if they are minutes apart, but not hours', async () => {
  expect([await isEndedAfter(11 * MINUTE_MS), await isEndedAfter(12 * 60 * MINUTE_MS)]).toEqual([true, false]);
});
