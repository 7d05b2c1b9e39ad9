import { createHash } from 'node:crypto';
import { once } from 'node:events';
import fs, { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { createServer, connect as dial, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Worker } from 'node:worker_threads';
import { CONNECT_TIMEOUT_MS } from '@quorate/client/internal';
import { tlsFiles } from '@quorate/connect';
import { VirtualClock } from '@quorate/ports';
import { Client, CreateMode } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Authority, type Issued } from '../../../checks/harness/certificates.ts';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { IS_LINUX, IS_POSIX } from '../../../checks/harness/system.ts';
import { HostMonitor, SILENT_MS } from '../src/host/host-monitor.js';
import { openLivenessSocket } from '../src/host/liveness-socket.js';
import { takeoverDelayMs } from '../src/host/standby.js';
import { openEnsemble, type Where } from '../src/index.js';
import { openPlace, parseWhere, SocketDirectory } from '../src/internal.js';

// From its sources, each thread would load for more than a second.
vi.mock('../src/threads/thread-code.js', async () => {
  const { threadProgram } = await import('../../../checks/harness/bundle.ts');
  return { code: await threadProgram('thread') };
});
vi.mock('../src/threads/file-thread-code.js', async () => {
  const { threadProgram } = await import('../../../checks/harness/bundle.ts');
  return { code: await threadProgram('file-thread') };
});
vi.mock('../src/host/liveness-socket.js', { spy: true });
vi.setConfig({ testTimeout: 180_000 });

const PATIENCE = { timeout: 60_000 };
const SESSION = { sessionTimeoutMs: 60_000, connectTimeoutMs: 60_000 };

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
  const place = await openPlace(parseWhere(where), { logger }).finally(() => process.off('worker', onWorker));
  onTestFinished(() => place.close());
  return { place, errors, thread };
}

test('a session survives the death of the hosting thread, and the close of the next host', async () => {
  const directory = join(newDirectory(), 'long'.repeat(40));
  const first = await open(`file:${directory}`);
  const second = await open(`file:${directory}`);
  if (IS_POSIX) for (const name of ['local', 'store']) expect(statSync(join(directory, name)).mode & 0o777).toBe(0o700);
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

test('the thread of file: keeps its code in a compile cache that is not read-only, and starts without a usable one', async () => {
  // Of two imports that overlap, only the first would get the mock.
  await import('../src/threads/file-thread-code.js');
  const cache = newDirectory();
  const modules = process.getBuiltinModule('node:module');
  const before = { getCompileCacheDir: Reflect.get(modules, 'getCompileCacheDir') };
  Object.assign(modules, { getCompileCacheDir: () => cache });
  onTestFinished(() => void Object.assign(modules, before));
  const live = async (): Promise<void> => {
    const { place, errors } = await open(`file:${newDirectory()}`);
    await (await place.connect(SESSION)).create('/served');
    await place.close();
    expect(errors).toEqual([]);
  };
  // Node keeps a folder of its own there.
  const saved = (): string[] =>
    readdirSync(cache)
      .filter((name) => name.startsWith('quorate-'))
      .map((name) => join(cache, name));
  const isIntact = (bytes: Buffer): boolean => createHash('sha256').update(bytes.subarray(32)).digest().equals(bytes.subarray(0, 32));
  // A busy computer may give the cache up for one start.
  const liveUntilSaved = async (): Promise<void> => {
    const isSaved = (): boolean => saved().some((path) => isIntact(readFileSync(path)));
    for (let starts = 0; starts < 20 && !isSaved(); starts++) await live();
    expect(isSaved()).toBe(true);
  };
  // Without the variable, `enableCompileCache` has switched the cache on, perhaps with `readOnly`.
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('NODE_COMPILE_CACHE', undefined);
  await live();
  vi.stubEnv('NODE_COMPILE_CACHE', cache);
  vi.stubEnv('NODE_COMPILE_CACHE_READONLY', '1');
  await live();
  expect(saved()).toEqual([]);

  vi.stubEnv('NODE_COMPILE_CACHE_READONLY', undefined);
  await liveUntilSaved();
  const [file] = saved() as [string];
  const { mtimeMs } = statSync(file);
  await live();
  expect(statSync(file).mtimeMs).toBe(mtimeMs);

  writeFileSync(file, readFileSync(file).fill(0xff, 10_000, 500_000));
  await liveUntilSaved();

  const hangingRead = vi.spyOn(fs, 'readFile').mockImplementation(() => {});
  syncBuiltinESMExports();
  await live().finally(() => {
    hangingRead.mockRestore();
    syncBuiltinESMExports();
  });

  rmSync(cache, { recursive: true });
  await live();
});

test('openEnsemble shares the directory of file: with a coordinator, and finds its data again', async () => {
  const where = `file:${newDirectory()}`;
  const first = await openEnsemble(where);
  await (await first.connect(SESSION)).create('/colour', 'blue');
  await first.close();
  const { place } = await open(where);
  await using second = await openEnsemble(where);
  await (await place.connect(SESSION)).create('/colour/shade');
  await using client = await Client.connect({ ...SESSION, connector: second.connector });
  expect((await client.getChildren('/colour')).children).toEqual(['shade']);
});

test('a session of file: lasts 30 s, unless it asks for another time', async () => {
  const { place } = await open(`file:${newDirectory()}`);
  const clients = [await place.connect({}), await place.connect({ sessionTimeoutMs: 5_000 })];
  expect(clients.map(({ sessionTimeoutMs }) => sessionTimeoutMs)).toEqual([30_000, 5_000]);
});

test.each([
  { sessionTimeoutMs: undefined, state: 'CLOSED' },
  { sessionTimeoutMs: 30_000, state: 'CONNECTED' },
])(
  'with sessionTimeoutMs $sessionTimeoutMs, a client whose close gets no answer for 3.4 s is $state',
  async ({ sessionTimeoutMs, state }) => {
    const { place } = await open(`file:${newDirectory()}`);
    const clock = new VirtualClock();
    const running = setInterval(() => clock.advance(0), 1);
    onTestFinished(() => clearInterval(running));
    const client = await place.connect({ clock, sessionTimeoutMs, chroot: '/zookeeper' });
    const closed = client.close();
    clock.advance(3_400);
    expect(client.state).toBe(state);
    await closed;
  },
);

test.runIf(IS_LINUX)('the next host ends the session of a client that has closed during a take-over', async () => {
  const { place, thread } = await open(`file:${newDirectory()}`);
  const [closing, staying] = [await place.connect(SESSION), await place.connect(SESSION)];
  await closing.create('/closing', '', { mode: CreateMode.EPHEMERAL });
  await staying.create('/staying', '', { mode: CreateMode.EPHEMERAL });
  await thread?.terminate();
  await closing.close();
  const { children } = await (await place.connect(SESSION)).getChildren('/');
  expect(children.filter((name) => name.endsWith('ing'))).toEqual(['staying']);
});

test('openEnsemble takes { join }, whose member writes to join.logger', async () => {
  const listen = `127.0.0.1:${(await freePorts(1))[0]}`;
  const lines: string[] = [];
  const write = (_: object, message: string): void => void lines.push(message);
  const options = { name: 'shop', dataDir: newDirectory(), listen, members: [listen], founders: 1, handleSigterm: false };
  await using place = await openEnsemble({ join: { ...options, logger: { info: write, warn: write, error: write } } });
  const client = await place.connect({ chroot: '/app' });
  await client.create('/');
  expect([client.chroot, lines]).toEqual(['/app', expect.arrayContaining(['this process runs the server'])]);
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
  const common = {
    name: 'shop',
    members: 'peers',
    autocreate: true,
    resolve: async () => members,
    founders: 2,
    handleSigterm: false,
    logger: log,
  };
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
  const options = { name: 'shop', dataDir: newDirectory(), listen: '127.0.0.1:1', members: 'peers', autocreate: true, ...wrong };
  await expect(open({ join: options })).rejects.toThrow(message);
});

test('guests have no thread, and after a take-over only the new host has one', async () => {
  const where = `file:${newDirectory()}`;
  const host = await open(where);
  const guests = [await open(where), await open(where), await open(where)];
  expect(guests.map(({ thread }) => thread)).toEqual([undefined, undefined, undefined]);
  const client = await guests[2]?.place.connect(SESSION);
  const running = new Set<Worker>();
  const onWorker = (worker: Worker): void => void running.add(worker.once('exit', () => running.delete(worker)));
  process.on('worker', onWorker);
  onTestFinished(() => void process.off('worker', onWorker));

  await host.place.close();
  await expect.poll(() => client?.exists('/'), PATIENCE).toBeDefined();
  // On a slow machine, later guests start threads too. Those end again.
  await expect
    .poll(() => [running.size, ...guests.map(({ place }) => place.problem)], PATIENCE)
    .toEqual([1, undefined, undefined, undefined]);
  expect(guests.flatMap(({ errors }) => errors)).toEqual([]);
});

/** Plays a host that sends one report to each guest. */
async function reportingHost(directory: string, report: object): Promise<() => void> {
  const sockets = new SocketDirectory(directory);
  const lock = await sockets.lock();
  const guests: Socket[] = [];
  const server = createServer((socket) => {
    guests.push(socket.on('error', () => {}));
    socket.write(`${JSON.stringify({ pid: 7, purpose: 'file:', isServing: true, ...report })}\n`);
  });
  await once(server.listen(sockets.reports), 'listening');
  const end = (): void => {
    server.close();
    for (const socket of guests) socket.destroy();
    void lock?.release();
  };
  onTestFinished(end);
  return end;
}

test('a host reports readsNewNotes, without which a guest of 0.10.0 would make nodemon restart', async () => {
  const directory = newDirectory();
  await open(`file:${directory}`);
  const sockets = new SocketDirectory(directory);
  onTestFinished(() => sockets.close());
  const guest = dial(sockets.reports);
  onTestFinished(() => void guest.destroy());
  const [report] = await once(createInterface(guest), 'line');
  expect(JSON.parse(report)).toMatchObject({ readsNewNotes: true });
});

test('beside a host that watches no guest, a guest keeps a thread, which can end its session at an exit', async () => {
  const directory = newDirectory();
  await reportingHost(directory, {});
  expect((await open(`file:${directory}`)).thread).toBeDefined();
});

test('a guest that cannot open its liveness socket starts a thread, which can end its session at an exit', async () => {
  const where = `file:${newDirectory()}`;
  await open(where);
  const { place } = await open(where);
  vi.mocked(openLivenessSocket).mockRejectedValueOnce(new Error('the disk is full'));
  const started = once(process, 'worker');
  await place.connect(SESSION);
  expect(await started).toHaveLength(1);
});

test('a later guest takes over if those before it do not', async () => {
  const directory = newDirectory();
  const end = await reportingHost(directory, { rank: 2 });
  const { place, thread } = await open(`file:${directory}`);
  expect(thread).toBeUndefined();
  end();
  expect(await (await place.connect(SESSION)).exists('/')).toBeDefined();
});

/** A rank whose guest takes over only after an attempt to connect has timed out. */
const LATE_RANK = 2 ** 9 - 1;

test('the first session waits for a slow take-over, if the host ends just after the opening', async () => {
  expect(takeoverDelayMs(LATE_RANK)).toBeGreaterThan(CONNECT_TIMEOUT_MS);
  const directory = newDirectory();
  const end = await reportingHost(directory, { rank: LATE_RANK });
  const { place } = await open(`file:${directory}`);
  const connecting = place.connect({ sessionTimeoutMs: SESSION.sessionTimeoutMs });
  end();
  expect(await (await connecting).exists('/')).toBeDefined();
});

test.each(['signal', 'close'])('a %s ends the wait of the first session for a take-over', async (way) => {
  const directory = newDirectory();
  const end = await reportingHost(directory, { rank: Number.MAX_SAFE_INTEGER });
  const { place } = await open(`file:${directory}`);
  end();
  await expect.poll(() => place.problem, PATIENCE).toBeDefined();
  const stop = new AbortController();
  const connecting = place.connect({ signal: stop.signal });
  if (way === 'signal') stop.abort(new Error('the caller is stopping'));
  else void place.close();
  await expect(connecting).rejects.toThrow(/is stopping/);
});

/** Opens a place whose host reports that it serves, and gives its connections to `onSocket`. */
async function besideHost(onSocket: ((socket: Socket) => void) | undefined) {
  const [directory, clock, warnings] = [newDirectory(), new VirtualClock(), [] as string[]];
  const host = await open(`file:${directory}`);
  const path = join(directory, 'local/clients');
  const real = `${path}2`;
  renameSync(path, real);
  const server = createServer((socket) => onSocket?.(socket.on('error', () => {})));
  await once(server.listen(path), 'listening');
  onTestFinished(() => void server.close());
  const running = setInterval(() => clock.advance(0), 1);
  onTestFinished(() => clearInterval(running));
  const logger = { info() {}, warn: (_: object, message: string) => void warnings.push(message), error() {} };
  const connect = (options: object = {}) => host.place.connect({ clock, logger, ...options });
  return { clock, warnings, real, connect, accepted: once(server, 'connection') as Promise<[Socket]> };
}

async function pass(clock: VirtualClock, ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 1_000) {
    clock.advance(1_000);
    await new Promise(setImmediate);
  }
}

describe.runIf(IS_POSIX)('the start of a session', () => {
  test('waits for a slow server, and says so once', async () => {
    const { clock, warnings, real, connect, accepted } = await besideHost(undefined);
    const connecting = connect();
    const [socket] = await accepted;
    await pass(clock, 3_000);
    expect(warnings).toEqual([]);
    await pass(clock, 26_000);
    socket.pipe(dial(real).on('error', () => {})).pipe(socket);
    expect((await connecting).state).toBe('CONNECTED');
    expect(warnings).toEqual([expect.stringMatching(/^this process waits for a session .* disk/)]);
  });

  test.each([
    ['silent', {}, 32_000],
    ['silent', { sessionTimeoutMs: 1_000 }, 4_000],
    ['silent', { connectTimeoutMs: 2_000 }, 2_000],
    ['refusing', {}, 4_000],
  ])('gives up on a %s server, with the options %j, after %d ms', async (manner, options, ms) => {
    const { clock, connect, accepted } = await besideHost(manner === 'refusing' ? (socket) => socket.destroy() : undefined);
    const failure = connect(options).catch((error: unknown) => error);
    const [socket] = await accepted;
    if (manner === 'refusing') await expect.poll(() => clock.nextDue(), PATIENCE).toBeLessThan(4_000);
    await pass(clock, ms);
    expect(await failure).toMatchObject({ code: 'CONNECTION_LOSS', message: expect.stringContaining(`within ${ms} ms`) });
    socket.destroy();
  });
});

test('each wave of guests is twice as large as the last', () => {
  expect([0, 1, 2, 3, 4, 7, 8].map(takeoverDelayMs)).toEqual([0, 500, 1_000, 1_000, 1_500, 1_500, 2_000]);
});

test('a silent host is a problem until it reports again', () => {
  const clock = new VirtualClock();
  const problems: (string | undefined)[] = [];
  const monitor = new HostMonitor({ purpose: 'file:', clock, onStatus: ({ problem }) => problems.push(problem), onSilence() {} });
  const report = JSON.stringify({ pid: 7, purpose: 'file:', isServing: true });
  monitor.receive(report);
  clock.advance(SILENT_MS - 1);
  monitor.receive(report);
  clock.advance(SILENT_MS - 1);
  expect(problems).toEqual([undefined, undefined]);
  clock.advance(10 * SILENT_MS);
  monitor.receive(report);
  expect(problems.slice(2)).toEqual([expect.stringMatching(/process 7 .* does not answer/), undefined]);
  expect(() => monitor.receive('HTTP/1.1 400')).toThrow(/another program/);
});
