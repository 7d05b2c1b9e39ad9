/** The commands beside running coordinators. They follow the pages of the manual word for word. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Coordinator, openCoordinator, type Where } from '@quorate/service';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { lockStopped } from '../../../packages/embedded/src/directory/host-lock.ts';
import { installStore } from '../../../packages/embedded/src/directory/next-store.ts';
import { readBackup } from '../../../packages/system/src/store/backup-file.ts';
import { freePorts } from '../../harness/free-ports.ts';
import { fetched } from '../../harness/http.ts';
import { Command, run, Trio } from './command.ts';

const SECRET = '0123456789abcdef'.repeat(2);
const PATIENCE = { timeout: 60_000 };
const OPTIONS = { logger: { info() {}, warn() {}, error() {} }, sessionTimeoutMs: 4_000 };
const anything = { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value: value as number }) } } as const;

const root = mkdtempSync(join(tmpdir(), 'quorate-commands-'));
vi.stubEnv('QUORATE_SECRET', SECRET);
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

const newDirectory = (): string => mkdtempSync(join(root, 'place-'));

/** Returns the arguments of the first command of a page that begins with these words. */
function typed(page: string, beginning: string, names: Readonly<Record<string, string>>): string[] {
  const lines = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8').split('\n');
  const line = lines.map((text) => /^\s*(?:\$ )?npx quorate (.*)/.exec(text)?.[1]).find((text) => text?.startsWith(beginning));
  expect(line, `${page} has quorate ${beginning}`).toBeDefined();
  const own = (word: string): string => Object.entries(names).reduce((text, [theirs, ours]) => text.replace(theirs, ours), word);
  return String(line).split(' ').map(own);
}

/** A place that can be stopped, lost and started again. */
interface Site extends AsyncDisposable {
  /** The beginnings of its commands on the page, and what stands for the page's names. */
  readonly backup: string;
  readonly restore: string;
  readonly names: Readonly<Record<string, string>>;
  /** The ways in which commands can name it. */
  readonly places: readonly (readonly string[])[];
  start(): Promise<Coordinator>;
  stop(): Promise<unknown>;
  loseDirectories(): void;
}

function coordinators(wheres: (isFirst: boolean) => readonly Where[]) {
  let running: readonly Coordinator[] = [];
  let isFirst = true;
  const stop = () => Promise.all(running.map((coordinator) => coordinator.close()));
  return {
    stop,
    async start() {
      running = await Promise.all(wheres(isFirst).map((where) => openCoordinator(where, OPTIONS)));
      isFirst = false;
      return running[0] as Coordinator;
    },
    [Symbol.asyncDispose]: async () => void (await stop()),
  };
}

async function fileSite(): Promise<Site> {
  const directory = newDirectory();
  return {
    ...coordinators(() => [`file:${directory}`]),
    ...{ backup: 'backup file:', restore: 'restore shop.backup file:', names: { '/var/lib/shop': directory } },
    places: [[`file:${directory}`]],
    loseDirectories: () => rmSync(directory, { recursive: true }),
  };
}

async function instanceSite(): Promise<Site> {
  const members = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const [address, directories] = [members[0] as string, members.map(newDirectory)];
  const common = { name: 'shop', members, secret: SECRET, handleSigterm: false, server: { tickTimeMs: 250, initLimit: 60, syncLimit: 60 } };
  return {
    ...coordinators((autocreate) =>
      members.map((listen, at) => ({ join: { ...common, autocreate, listen, dataDir: String(directories[at]) } })),
    ),
    ...{ backup: 'backup 10.0.0.7', restore: 'restore shop.backup /var' },
    names: { '10.0.0.7:2888': address, '/var/lib/shop': String(directories[1]) },
    places: [[String(directories[2])], [address, '--name', 'shop']],
    loseDirectories: () => directories.map((directory) => rmSync(directory, { recursive: true })),
  };
}

async function serverSite(): Promise<Site> {
  const trio = await Trio.make();
  const hosts = [1, 2, 3].map((sid) => trio.clientAddress(sid)).join();
  const service = coordinators(() => [hosts]);
  return {
    ...{ backup: 'backup zk1', restore: 'format', places: [[hosts]] },
    names: { 'zk1:2181,zk2:2181,zk3:2181': hosts, '/var/lib/quorate': trio.dataDir(1) },
    start: () => trio.serve().then(service.start),
    stop: () => service.stop().then(() => trio.stop(1, 2, 3)),
    loseDirectories: () => [1, 2, 3].map((sid) => trio.empty(sid)),
    [Symbol.asyncDispose]: () => service.stop().then(() => trio[Symbol.asyncDispose]()),
  };
}

const tokenOf = (coordinator: Coordinator): Promise<number> => coordinator.locks.request('fence', ({ fencingToken }) => fencingToken);

/** Takes a backup while a value counts up. Returns the counts before and after it. */
async function backUpUnderWrites(coordinator: Coordinator, args: readonly string[]): Promise<[number, number]> {
  const count = await coordinator.value('count', anything, { initial: 0 });
  const before = await count.update((n) => n + 1);
  let isDone = false;
  const backup = run(...args).finally(() => {
    isDone = true;
  });
  while (!isDone) await count.update((n) => n + 1);
  expect(await backup).toEqual({ code: 0, text: expect.stringMatching(/^\S+ has the data as of txn 0x\w+\n$/) });
  return [before, await count.update((n) => n + 1)];
}

/** Breaks a lock, and starts a job anew, as the manual says. */
async function deleteZnodes(coordinator: Coordinator, place: readonly string[]): Promise<void> {
  const shell = (page: string, beginning: string, names = {}) =>
    run(...typed(`service/${page}`, `shell PLACE ${beginning}`, names).flatMap((word) => (word === 'PLACE' ? place : word)));
  const reason = await coordinator.locks
    .request('customer/7', async ({ signal }) => {
      const ENTRY = /\[(.*)\]/.exec((await shell('locks.md', 'ls')).text)?.[1];
      expect((await shell('locks.md', 'delete /', { ENTRY })).code).toBe(0);
      if (!signal.aborted) await once(signal, 'abort');
      return signal.reason;
    })
    .catch((error) => error);
  expect(reason).toMatchObject({ code: 'LOST' });
  await run('shell', ...place, 'create', '/quorate/jobs/report');
  expect((await shell('jobs.md', 'deleteall')).code).toBe(0);
  expect((await run('shell', ...place, 'ls', '/quorate/jobs')).text).toBe('[]\n');
}

async function healthOf(place: readonly string[]) {
  const ui = new Command('ui', ...place);
  const [url] = await ui.says(/http:\S+/);
  return {
    get: async () => JSON.parse(String((await fetched(`${url}api/health`)).text)),
    [Symbol.asyncDispose]: async () => void (await ui.stop()),
  };
}

describe.each([
  ['file:', fileSite],
  ['instances', instanceSite],
  ['separate servers', serverSite],
])('%s', (_, makeSite) => {
  test('a backup under writes brings back the data after the loss of every directory, with greater tokens', async () => {
    await using site = await makeSite();
    const names = { 'shop.backup': join(newDirectory(), 'shop.backup'), ...site.names };
    const [before, after] = await backUpUnderWrites(await site.start(), typed('operating/recovery.md', site.backup, names));
    await site.stop();
    const token = await tokenOf(await site.start());
    await site.stop();
    site.loseDirectories();
    expect(await run(...typed('operating/recovery.md', site.restore, names))).toMatchObject({ code: 0 });
    const restored = await site.start();
    const count = await (await restored.value('count', anything)).get();
    expect(count).toBeGreaterThanOrEqual(before);
    expect(count).toBeLessThan(after);
    expect(await tokenOf(restored)).toBeGreaterThan(token);

    for (const place of site.places) {
      await deleteZnodes(restored, place);
      await expect.poll(() => run('doctor', ...place), PATIENCE).toEqual({ code: 0, text: expect.stringContaining('verdict: OK') });
      await using health = await healthOf(place);
      await expect.poll(health.get, PATIENCE).toMatchObject({ leader: expect.any(Number) });
      // The backup of each place restores into another.
      const [file, copy] = [join(newDirectory(), 'backup'), newDirectory()];
      expect((await run('backup', ...place, file)).text).toMatch(/^\S+ has the data as of txn 0x\w+\n$/);
      await run('restore', file, copy);
      expect((await run('shell', copy, 'get', '/quorate/values/count')).text).toBe(`${count}\n`);
    }
  });
});

test('a command that runs the server of file: gives way to the service, and goes on', async () => {
  await using site = await fileSite();
  const [place = []] = site.places;
  await site.start();
  await site.stop();
  await using health = await healthOf(place);
  expect((await run('shell', ...place, 'create', '/quorate/values/count', '7')).code).toBe(0);
  expect((await run('recover', ...place)).text).toContain('is in use');
  const lines: string[] = [];
  const logger = { ...OPTIONS.logger, info: (_: object, line: string) => void lines.push(line) };
  await using coordinator = await openCoordinator(String(place[0]), { logger });
  expect(lines).toContain('this process runs the server');
  expect(await (await coordinator.value('count', anything)).get()).toBe(7);
  await expect.poll(health.get, PATIENCE).toMatchObject({ leader: 1 });
});

test('a damaged store of file: goes on as its page says', async () => {
  const directory = newDirectory();
  {
    await using coordinator = await openCoordinator(`file:${directory}`, OPTIONS);
    const count = await coordinator.value('count', anything, { initial: 0 });
    for (const n of [1, 987_654_321, 3]) await count.set(n);
  }
  const segment = join(directory, 'store', 'segment-0000000001');
  writeFileSync(segment, readFileSync(segment, 'latin1').replace('987654321', '000000000'), 'latin1');
  await expect(openCoordinator(`file:${directory}`, OPTIONS)).rejects.toThrow(/store is damaged.*quorate recover file:/);
  const dryRun = typed('operating/recovery.md', 'recover file:', { '/var/lib/shop': directory });
  expect((await run(...dryRun)).text).toContain('"/quorate/values/count"\noriginal');
  expect((await run(...dryRun.slice(0, -1))).code).toBe(0);
  await using coordinator = await openCoordinator(`file:${directory}`, OPTIONS);
  expect(await (await coordinator.value('count', anything)).get()).toBe(1);
});

test('the data of a store that is damaged while it runs is saved as the doctor says', async () => {
  await using site = await fileSite();
  const [[place = ''] = []] = site.places;
  const [store, backup] = [join(place.slice('file:'.length), 'store'), join(newDirectory(), 'backup')];
  const count = await (await site.start()).value('count', anything, { initial: 0 });
  for (const n of [987_654_321, 2, 3]) await count.set(n);
  await using segment = await open(join(store, 'segment-0000000001'), 'r+');
  await segment.write('0', (await segment.readFile()).indexOf('987654321'));
  expect(await run('doctor', place)).toEqual({ code: 1, text: expect.stringContaining(`Save it now: quorate backup ${place}`) });
  expect(await run('backup', place, backup)).toEqual({ code: 0, text: expect.stringContaining('from the memory') });
  await site.stop();
  renameSync(store, `${store}.old`);
  expect((await run('restore', backup, place)).code).toBe(0);
  expect(await (await (await site.start()).value('count', anything)).get()).toBe(3);
});

test('a service that starts during a restore waits for it', async () => {
  await using site = await fileSite();
  const [[place = ''] = []] = site.places;
  const backup = join(newDirectory(), 'backup');
  await (await site.start()).value('count', anything, { initial: 7 });
  await run('backup', place, backup);
  await site.stop();
  site.loseDirectories();
  const directory = place.slice('file:'.length);
  const lock = await lockStopped(directory);
  const errors: string[] = [];
  const opening = openCoordinator(place, { logger: { ...OPTIONS.logger, error: (_, line) => void errors.push(line) } });
  await expect.poll(() => errors.join(), PATIENCE).toContain('does not answer');
  await installStore(directory, readBackup(backup), { command: 'restore', async makeWay() {} });
  await lock[Symbol.asyncDispose]();
  await using coordinator = await opening;
  expect(await (await coordinator.value('count', anything)).get()).toBe(7);
});
