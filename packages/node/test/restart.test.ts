/** Tests that a server with a directory leaves a snapshot from which it starts again. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, examineDataDirectory, type RunningServer, startServer } from '@quorate/node';
import { expect, onTestFinished, test } from 'vitest';

async function directory(): Promise<string> {
  const dataDir = await mkdtemp(join(tmpdir(), 'restart-'));
  onTestFinished(() => rm(dataDir, { recursive: true }));
  return dataDir;
}

async function serve(dataDir: string): Promise<RunningServer> {
  const server = await startServer({ dataDir, autocreate: true, client: { port: 0 } });
  await server.ready();
  return server;
}

test.each([
  [1, false],
  [11, true],
])('a stop after %i multis of 1,000 creates saves a snapshot: %s', async (multis, saves) => {
  const dataDir = await directory();
  {
    await using server = await serve(dataDir);
    await using client = await connect(server.clientAddress as string);
    for (let multi = 0; multi < multis; multi++)
      await client.multi(Array.from({ length: 1_000 }, (_, i) => ({ op: 'create', path: `/${multi}-${i}`, data: `${i}` }) as const));
  }
  const { verdict, state } = await examineDataDirectory({ directory: dataDir });
  expect(verdict).toBe('OK');
  expect(state?.snapshotZxid !== undefined).toBe(saves);
  await using server = await serve(dataDir);
  await using client = await connect(server.clientAddress as string);
  expect((await client.getChildren('/')).children.length).toBe(multis * 1_000 + 1);
  expect(String((await client.getData('/0-777')).data)).toBe('777');
});
