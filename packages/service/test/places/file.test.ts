import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { tlsFiles } from '@quorate/connect';
import { CreateMode } from 'quorate';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Authority, type Issued } from '../../../../checks/harness/certificates.ts';
import { freePorts } from '../../../../checks/harness/free-ports.ts';
import { openPlace, type Where } from '../../src/places/open-place.js';
import { HostView, SILENT_LOOKS_MAX } from '../../src/places/thread/host-view.js';

// From its sources, each thread would load for more than a second.
vi.mock('../../src/places/thread-code.js', async () => {
  const { threadProgram } = await import('../../../../checks/harness/bundle.ts');
  return { code: await threadProgram() };
});
vi.setConfig({ testTimeout: 180_000 });

const PATIENCE = { timeout: 60_000 };
const SESSION = { sessionTimeoutMs: 60_000 };

function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-place-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

async function open(where: Where) {
  const errors: string[] = [];
  let thread: Worker | undefined;
  const onWorker = (worker: Worker): void => {
    thread ??= worker;
  };
  process.on('worker', onWorker);
  const logger = { info() {}, warn() {}, error: (_: object, message: string) => void errors.push(message) };
  const place = await openPlace(where, { logger }).finally(() => process.off('worker', onWorker));
  onTestFinished(() => place.close());
  return { place, errors, thread };
}

test('a session survives the death of the hosting thread, and the close of the next host', async () => {
  const directory = join(newDirectory(), 'long'.repeat(40));
  const first = await open(`file:${directory}`);
  const second = await open(`file:${directory}`);
  for (const name of ['local', 'store']) expect(statSync(join(directory, name)).mode & 0o777).toBe(0o700);
  const client = await first.place.connect(SESSION);
  await client.create('/mine', '', { mode: CreateMode.EPHEMERAL });

  await first.thread?.terminate();
  expect(first.errors).toEqual([expect.stringMatching(/thread of the server has died/)]);
  expect(first.place.problem).toMatch(/has died/);
  await expect.poll(() => client.exists('/mine'), PATIENCE).toBeDefined();

  await second.place.close();
  await expect.poll(() => client.exists('/mine'), PATIENCE).toMatchObject({ ephemeralOwner: client.sessionId });
  await expect.poll(() => first.place.problem, PATIENCE).toBeUndefined();
  expect(second.errors).toEqual([]);

  const options = { name: 'shop', dataDir: directory, listen: '127.0.0.1:1', members: ['127.0.0.1:1'], founders: 1 };
  await expect(open({ join: options })).rejects.toThrow(/uses this directory for file:/);
});

test('a place that is closing opens no session, although another process serves', async () => {
  const where = `file:${newDirectory()}`;
  await open(where);
  const { place } = await open(where);
  const connecting = place.connect(SESSION);
  void place.close();
  await expect(connecting).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
});

test('a directory that cannot be used fails the opening', async () => {
  const file = join(newDirectory(), 'file');
  writeFileSync(file, '');
  await expect(open(`file:${file}`)).rejects.toMatchObject({ code: 'ENOTDIR' });
});

test('file: refuses the directory of a member that is not running', async () => {
  const listen = `127.0.0.1:${(await freePorts(1))[0]}`;
  const dataDir = newDirectory();
  const { place } = await open({ join: { name: 'shop', dataDir, listen, members: [listen], founders: 1, handleSigterm: false } });
  await place.close();
  await expect(open(`file:${dataDir}`)).rejects.toThrow(/belongs to a member of an ensemble/);
});

test("the thread of a member uses the service's resolver and its renewed certificates", async () => {
  const [ours, theirs] = await Promise.all([Authority.found('ours'), Authority.found('theirs')]);
  const members = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const warnings: string[] = [];
  const log = { info() {}, warn: (_: object, message: string) => void warnings.push(message), error() {} };
  const common = { name: 'shop', members: 'peers', resolve: async () => members, founders: 2, handleSigterm: false, log };
  const folder = newDirectory();
  const files = { key: join(folder, 'key'), cert: join(folder, 'cert'), ca: join(folder, 'ca') };
  const write = (issued: Issued): void => {
    for (const name of ['key', 'cert', 'ca'] as const) writeFileSync(files[name], issued[name]);
  };
  write(await theirs.issue('127.0.0.1'));
  const identities = [await ours.issue('127.0.0.1'), tlsFiles(files)];
  const opening = Promise.all(
    members.map((listen, at) => open({ join: { ...common, listen, dataDir: newDirectory(), tls: identities[at] } })),
  );

  await expect.poll(() => warnings.join(), PATIENCE).toMatch(/CERT/);
  write(await ours.issue('127.0.0.1'));
  for (const { place } of await opening) expect(await (await place.connect(SESSION)).exists('/')).toBeDefined();
});

test('a host whose directory is removed says so, and begins anew', async () => {
  const directory = newDirectory();
  const { place, errors } = await open(`file:${directory}`);
  const client = await place.connect(SESSION);
  await client.create('/old', '');
  await client.close();
  rmSync(directory, { recursive: true });
  await expect.poll(() => errors.join(), PATIENCE).toMatch(/directory was removed/);
  await expect.poll(() => place.problem, PATIENCE).toBeUndefined();
  expect(await (await place.connect(SESSION)).exists('/old')).toBeUndefined();
});

test.each([
  [{ lisen: 'a:1' }, /lisen is not an option/],
  [{ server: { onConfig() {} } }, /join.server.onConfig cannot be a function/],
])('join refuses %j', async (wrong, message) => {
  const options = { name: 'shop', dataDir: newDirectory(), listen: '127.0.0.1:1', members: 'peers', ...wrong };
  await expect(open({ join: options })).rejects.toThrow(message);
});

test('a silent host is a problem until it reports again', () => {
  const view = new HostView('file:');
  const report = JSON.stringify({ pid: 7, purpose: 'file:', isServing: true });
  view.hear(report);
  for (let looks = 0; looks < SILENT_LOOKS_MAX; looks++) view.look();
  expect(view.status.problem).toBeUndefined();
  view.look();
  expect(view.status.problem).toMatch(/process 7 .* does not answer/);
  view.hear(report);
  expect(view.status.problem).toBeUndefined();
  expect(() => view.hear('HTTP/1.1 400')).toThrow(/another program/);
});
