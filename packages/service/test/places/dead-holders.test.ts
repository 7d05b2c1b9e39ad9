// Unless a test says otherwise, sessions last far longer than it, so a free lock was not expired.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { Client } from '@quorate/client';
import { openEnsemble } from '@quorate/embedded';
import { VirtualClock } from '@quorate/ports';
import { CreateMode } from '@quorate/protocol';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { bundle } from '../../../../checks/harness/bundle.ts';
import { IS_LINUX, IS_POSIX } from '../../../../checks/harness/system.ts';
import { until } from '../../../../checks/harness/until.ts';
import { type Coordinator, openCoordinator } from '../../src/index.js';

const LONG_MS = 600_000;
const QUIET = { info() {}, warn() {}, error() {} };

const folder = mkdtempSync(join(tmpdir(), 'quorate-dead-'));
const newDirectory = (): string => mkdtempSync(join(folder, 'data-'));
const cleanUps: (() => unknown)[] = [];
let program: string;
beforeAll(async () => {
  program = await bundle(new URL('../support/holding-service.ts', import.meta.url), { folder });
});
afterAll(async () => {
  await Promise.all(cleanUps.map((cleanUp) => cleanUp()));
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

/** Starts a process that holds the lock. */
async function hold(directory: string, sessionTimeoutMs = LONG_MS) {
  const child = spawn(process.execPath, [program, directory, String(sessionTimeoutMs)], { stdio: ['ignore', 'pipe', 'inherit'] });
  const kill = async (): Promise<unknown> => child.kill('SIGKILL') && once(child, 'exit');
  cleanUps.push(kill);
  await once(child.stdout, 'data');
  return { child, kill };
}

async function open(directory: string, log: string[] = []): Promise<Coordinator> {
  const note = (_: object, message: string): void => void log.push(message);
  const logger = { info: note, warn: note, error: note };
  const coordinator = await openCoordinator(`file:${directory}`, { sessionTimeoutMs: LONG_MS, logger });
  cleanUps.push(() => coordinator.close());
  return coordinator;
}

const isFree = ({ locks }: Coordinator): Promise<boolean> => locks.request('a', { ifAvailable: true }, (lock) => lock !== null);
const take = ({ locks }: Coordinator): Promise<string> => locks.request('a', { timeoutMs: 120_000 }, () => 'taken');
const signsIn = (directory: string): string[] => readdirSync(join(directory, 'local')).filter((name) => /^s\w{11}\b/.test(name));

/** Does what a script does that cron starts. */
async function isFreeForScript(directory: string): Promise<boolean> {
  await using coordinator = await open(directory);
  return await isFree(coordinator);
}

test('the lock of a killed guest passes on, and the log says so', async () => {
  const [directory, log] = [join(newDirectory(), 'long'.repeat(40)), [] as string[]];
  const host = await open(directory, log);
  await (await hold(directory)).kill();
  expect(await take(host)).toBe('taken');
  await until('the log says so', () => log.some((line) => line.includes('has ended without closing')));
});

test('the lock of a killed host passes on, and the lock of its guest stays', async () => {
  const directory = newDirectory();
  const { kill } = await hold(directory);
  const guest = await open(directory);
  await guest.locks.request('b', async ({ signal }) => {
    await kill();
    expect([await take(guest), signal.aborted]).toEqual(['taken', false]);
    expect((await guest.locks.query({ name: 'b' })).held).toHaveLength(1);
  });
  // The next host must not take the guest for silent.
  expect(JSON.parse(readFileSync(join(directory, 'local/silent.json.new'), 'utf8')).silences).toHaveLength(1);
});

test('the first script after a kill finds the lock free, and leaves no sign behind', async () => {
  const directory = newDirectory();
  await (await hold(directory)).kill();
  expect(signsIn(directory)).toHaveLength(2);
  expect([await isFreeForScript(directory), signsIn(directory)]).toEqual([true, []]);
});

test.runIf(IS_LINUX)('the lock of a worker thread passes on when the thread is terminated', async () => {
  const directory = newDirectory();
  const host = await open(directory);
  const worker = new Worker(program, { argv: [directory, LONG_MS], stdout: true, execArgv: [] });
  await once(worker.stdout, 'data');
  expect(await isFree(host)).toBe(false);
  await worker.terminate();
  expect(await take(host)).toBe('taken');
});

test.runIf(IS_POSIX)('a frozen process keeps its lock across changes of the host, until it is killed', async () => {
  const directory = newDirectory();
  const host = await open(directory);
  const { child, kill } = await hold(directory);
  child.kill('SIGSTOP');
  await host.close();
  expect(await isFreeForScript(directory)).toBe(false);
  const next = await open(directory);
  expect(await isFree(next)).toBe(false);
  await kill();
  expect(await take(next)).toBe('taken');
});

test.runIf(IS_LINUX)('the lock of a guest that has closed beside a frozen host is free at the next host', async () => {
  const directory = newDirectory();
  const { child, kill } = await hold(directory);
  const guest = await open(directory);
  guest.locks.request('b', () => once(guest.closing, 'abort')).catch(() => {});
  await until('the guest holds', async () => (await guest.locks.query({ name: 'b' })).held.length > 0);
  child.kill('SIGSTOP');
  await guest.close();
  await kill();
  expect((await (await open(directory)).locks.query()).held).toEqual([]);
});

/** Lets the next client run on a virtual clock, and returns a step that makes it give up. */
function impatient(host: ChildProcess): () => Promise<void> {
  const clock = new VirtualClock();
  const running = setInterval(() => clock.advance(0), 1);
  const connect = Client.connect.bind(Client);
  const spy = vi.spyOn(Client, 'connect').mockImplementationOnce((options) => connect({ ...options, clock }));
  onTestFinished(() => spy.mockRestore());
  cleanUps.push(() => clearInterval(running));
  return async () => {
    const client: Client = await spy.mock.results[0]?.value;
    host.kill('SIGSTOP');
    clock.advance(3 * LONG_MS);
    await until('the client has given up', () => client.state === 'EXPIRED');
    host.kill('SIGCONT');
  };
}

test.runIf(IS_LINUX)('a coordinator that gives up its session beside a frozen host frees it when its callbacks end', async () => {
  const directory = newDirectory();
  const { child } = await hold(directory);
  const observer = await open(directory);
  const isHeld = async (): Promise<boolean> => (await observer.locks.query()).held.some(({ name }) => name === 'mine');
  const giveUp = impatient(child);
  await using guest = await open(directory);
  let wasHeld: boolean | undefined;
  const work = async (): Promise<void> => {
    await giveUp();
    await pause(500);
    wasHeld = await isHeld();
  };
  await guest.locks.request('mine', work).catch(() => {});
  expect(wasHeld).toBe(true);
  await until('the lock is free', async () => !(await isHeld()));
});

test.runIf(IS_LINUX)('the session that a plain client gives up gets its timeout, because its work may go on', async () => {
  const directory = newDirectory();
  const { child } = await hold(directory);
  await using ensemble = await openEnsemble(`file:${directory}`, { logger: QUIET });
  const giveUp = impatient(child);
  await (await ensemble.connect({ sessionTimeoutMs: LONG_MS })).create('/mine', '', { mode: CreateMode.EPHEMERAL });
  await giveUp();
  const next = await ensemble.connect({ sessionTimeoutMs: LONG_MS });
  await pause(500);
  expect(await next.exists('/mine')).toBeDefined();
});

/** Copies a directory as tar does, which leaves out sockets. `change` rewrites their notes. */
function copyOf(directory: string, change: object = {}): string {
  const copy = newDirectory();
  cpSync(directory, copy, { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
  for (const name of signsIn(copy)) {
    const path = join(copy, 'local', name);
    writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), ...change }));
  }
  return copy;
}

test.runIf(IS_LINUX).each([
  ['in this container', true, {}],
  ['in another container', false, { pids: 'other' }],
  ['on an earlier release', false, { pids: undefined }],
])('in a copy of the directory, the lock of a process that was killed %s is free at once: %s', async (_, isEnded, change) => {
  const directory = newDirectory();
  await (await hold(directory)).kill();
  expect(await isFreeForScript(copyOf(directory, change))).toBe(isEnded);
});

test.runIf(IS_POSIX)('in a copy of the directory, the log names the holds of a process that may live, and the wait', async () => {
  const [directory, log] = [newDirectory(), [] as string[]];
  const { child } = await hold(directory);
  child.kill('SIGSTOP');
  const coordinator = await open(copyOf(directory), log);
  const waits = (): string[] => log.filter((line) => line.startsWith('wait up to'));
  await until('the log names the wait', () => waits().length > 0);
  expect(waits()).toEqual([
    expect.stringMatching(`^wait up to 5\\d\\d s .* session 0x\\w+ of process ${child.pid} holds /quorate/locks/a/`),
  ]);
  expect(await isFree(coordinator)).toBe(false);
});

test.runIf(IS_POSIX).each<[string, (path: string) => void]>([
  ['removed', (path) => rmSync(path)],
  ['removed, but not its note', (path) => path.endsWith('.new') || rmSync(path)],
  [
    'replaced by a copy',
    (path) => {
      execFileSync('cp', ['-a', path, `${path}-copy`]);
      renameSync(`${path}-copy`, path);
    },
  ],
])('a living process keeps its lock if its sign is %s', async (_, tamper) => {
  const directory = newDirectory();
  const host = await open(directory);
  const { child } = await hold(directory);
  child.kill('SIGSTOP');
  await host.close();
  for (const name of signsIn(directory)) tamper(join(directory, 'local', name));
  expect(await isFreeForScript(directory)).toBe(false);
});

test('a record that cannot be replaced keeps clients out, until it is removed', async () => {
  const [directory, log] = [newDirectory(), [] as string[]];
  const record = join(directory, 'local/silent.json.new');
  mkdirSync(record, { recursive: true });
  const opening = open(directory, log);
  await until('the log names the file', () => log.some((line) => line.includes('until you remove silent.json.new')));
  rmSync(record, { recursive: true });
  expect(await isFree(await opening)).toBe(true);
});

const RECORD = 'local/silent.json.new';
const recordIn = (directory: string): { epoch: number; silences: { silentMs: number }[] } =>
  JSON.parse(readFileSync(join(directory, RECORD), 'utf8'));

/** Returns a directory whose holder has died without a sign, and in which one script has run. */
async function afterSilentDeath(sessionTimeoutMs: number): Promise<string> {
  const directory = newDirectory();
  await (await hold(directory, sessionTimeoutMs)).kill();
  for (const name of signsIn(directory)) rmSync(join(directory, 'local', name));
  // This script takes no lock, so that it is short even on a slow machine.
  await (await open(directory)).close();
  return directory;
}

/** Returns a record which says that the dead holder has been silent for its whole timeout. */
function overdueRecord(directory: string): string {
  const record = recordIn(directory);
  return JSON.stringify({ ...record, silences: record.silences.map((silence) => ({ ...silence, silentMs: LONG_MS })) });
}

test.each([
  ['time has passed', 1_500, () => pause(1_600)],
  ['the record says so', LONG_MS, (directory: string) => writeFileSync(join(directory, RECORD), overdueRecord(directory))],
])('short scripts do not renew the session of a process that shows no sign: it ends if %s', async (_, timeoutMs, age) => {
  const directory = await afterSilentDeath(timeoutMs);
  // A start that stalls skips an epoch, and the silence then begins anew. Only that is repeated.
  let [isEnded, hasSkipped] = [false, true];
  for (let script = 0; script < 5 && hasSkipped; script++) {
    const { epoch } = recordIn(directory);
    await age(directory);
    isEnded = await isFreeForScript(directory);
    hasSkipped = !isEnded && recordIn(directory).epoch > epoch + 1;
  }
  expect(isEnded).toBe(true);
});

// The epoch follows `minFencingToken` as it follows the clock, so that stands for a day's pause.
test.each([
  ['after a server that has left no record', { hasServerBetween: true, laterMs: 0 }],
  ['a day later, because the directory may be an old copy', { hasServerBetween: false, laterMs: 86_400_000 }],
])('the silence of a session begins anew %s', async (_, { hasServerBetween, laterMs }) => {
  const directory = await afterSilentDeath(LONG_MS);
  const record = overdueRecord(directory);
  if (hasServerBetween) await (await open(directory)).close();
  writeFileSync(join(directory, RECORD), record);
  const minFencingToken = (Date.now() + laterMs) * 1_000;
  await using script = await openCoordinator(`file:${directory}`, { sessionTimeoutMs: LONG_MS, minFencingToken, logger: QUIET });
  expect(await isFree(script)).toBe(false);
});
