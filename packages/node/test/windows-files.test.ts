/** Stores, backups and commands under the rules of Windows that Wine does not enforce. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, unlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  directoryPlace,
  hasSocketFolder,
  InstanceFiles,
  parseWhere,
  readDirectory,
  restoreDirectory,
  SocketDirectory,
} from '@quorate/embedded/internal';
import { defineMachine } from '@quorate/machine';
import {
  callHere,
  completed,
  diskThreads,
  FileDisk,
  fileIdOf,
  ignoreInGit,
  isSameFile,
  listenLocal,
  readBackup,
  readStore,
  saveBackup,
  shellWord,
  silent,
  writeBackup,
} from '@quorate/system/internal';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../checks/harness/free-ports.ts';
import { connect, startMachine, startServer } from '../src/index.js';
import { pretendSystem } from './support/other-system.ts';
import { StrictWindows } from './support/strict-windows.ts';

let windows: StrictWindows;

beforeEach(() => {
  pretendSystem('win32');
  windows = new StrictWindows();
  // The rules hold only in this thread.
  vi.spyOn(diskThreads, 'run').mockImplementation((call, done) => {
    try {
      setImmediate(done, null, callHere({ ...call, flushes: false }));
    } catch (error) {
      setImmediate(done, error as Error, undefined);
    }
  });
});

afterEach(() => vi.restoreAllMocks());

/** Starts a server, writes enough for some snapshots, and stops it. Returns the count of writes. */
async function write(dataDir: string): Promise<number | undefined> {
  mkdirSync(dataDir, { recursive: true });
  const [port = 0] = await freePorts(1);
  await using server = await startServer({
    dataDir,
    autocreate: true,
    client: { host: '127.0.0.1', port },
    snapshotEvery: 10,
    logger: silent,
  });
  await server.ready();
  await using client = await connect(`127.0.0.1:${port}`);
  for (let count = 0; count < 50; count++) await client.setData('/', 'value');
  return (await client.exists('/'))?.version;
}

async function backUp(directory: string, file: string): Promise<void> {
  const database = await readDirectory(await directoryPlace(directory));
  await saveBackup(file, writeBackup(database.lastZxid, database.snapshot()), undefined);
}

async function lockedDisk(): Promise<FileDisk> {
  const disk = FileDisk.open('data');
  onTestFinished(() => {
    disk.close();
    return disk.released;
  });
  await completed((done) => disk.lock(done));
  writeFileSync('data/file', '');
  return disk;
}

test('a server flushes its directory and the parent, and starts again', async () => {
  expect([await write('data'), await write('data')]).toEqual([50, 100]);
  expect(windows.flushed).toEqual(expect.arrayContaining([resolve('data'), resolve('.')]));
});

test('a file system need not flush directories, but a failed flush counts', async () => {
  windows.directoryFlushError = 'EISDIR';
  expect(await write('data')).toBe(50);
  await backUp('data', 'backup');
  windows.directoryFlushError = 'EIO';
  await expect(backUp('data', 'backup')).rejects.toThrow('EIO');
  const disk = await lockedDisk();
  await expect(completed((done) => disk.flushDirectory(done))).rejects.toThrow('EIO');
});

test('a backup waits for a reader of the last one, and a restore for a reader in its way', async () => {
  await write('data');
  writeFileSync('backup', 'old');
  const reader = windows.scan('backup');
  await backUp('data', 'backup');
  expect([reader.isOver, ...windows.flushed.slice(-2)]).toEqual([true, expect.stringContaining('.partial'), resolve('.')]);
  const scanner = windows.scan('restored/store/desktop.ini');
  await restoreDirectory(readBackup('backup'), 'restored', undefined);
  expect([scanner.isOver, (await directoryPlace('restored')).kind]).toEqual([true, 'file']);
});

test('the backup of a machine waits too, and flushes its folder', async () => {
  const counter = defineMachine({ name: 'count', initial: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
  await using replica = await startMachine(counter, { sid: 1, dataDir: 'data', peers: { 1: `127.0.0.1:${await freePorts(1)}` } });
  await replica.submit('add');
  mkdirSync('backups');
  const reader = windows.scan('backups/count');
  await replica.backup('backups/count');
  expect([reader.isOver, windows.flushed.includes(resolve('backups'))]).toEqual([true, true]);
});

test('an instance waits for readers of its identity and of its store', async () => {
  const files = await InstanceFiles.open({ dataDir: 'data', name: 'shop' });
  onTestFinished(() => files.close());
  windows.scan('data/instance.json');
  await files.saveIdentity({ ...files.identity, backup: 'another' });
  expect(readFileSync('data/instance.json', 'utf8')).toContain('another');
  for (const makeWay of [() => files.setStoreAside('1'), () => files.deleteStore()]) {
    mkdirSync('data/store');
    const reader = windows.scan('data/store/manifest-a');
    await makeWay();
    expect([reader.isOver, existsSync('data/store')]).toEqual([true, false]);
  }
});

test.each(['open', 'remove', 'create'] as const)('a disk waits for a scanner before it can %s a file', async (call) => {
  const disk = await lockedDisk();
  const scanner = windows.scan('data/file', { isShared: call === 'create' });
  if (call === 'create') unlinkSync('data/file');
  expect(await new Promise((done) => disk[call]('file', done))).not.toBeInstanceOf(Error);
  expect(scanner.isOver).toBe(true);
});

test('a file that another program keeps for good is not damaged, and the error says what to do', async () => {
  const disk = await lockedDisk();
  windows.hold('data/file', { isShared: false });
  const error = await new Promise((done) => disk.open('file', done));
  expect(error).toMatchObject({ code: 'FORBIDDEN', message: expect.stringContaining('close that program') });
});

test('a command reads a store beside a removed file that is still open, but needs all the others', async () => {
  await write('data');
  const segments = readdirSync('data').filter((name) => name.startsWith('segment'));
  writeFileSync('data/snapshot-0000099999', '');
  windows.hold('data/snapshot-0000099999');
  unlinkSync('data/snapshot-0000099999');
  expect((await readStore('data')).damage).toBeUndefined();
  for (const name of segments) windows.hold(join('data', name), { isShared: false });
  await expect(readStore('data')).rejects.toThrow('EBUSY');
});

test('a host replaces a socket whose file a guest is reading, and the directory is recognized', async () => {
  const sockets = new SocketDirectory('data');
  writeFileSync(sockets.clients, '');
  const guest = windows.scan(sockets.clients);
  const lock = await sockets.lock();
  const own = await listenLocal(sockets.clients, () => {});
  ignoreInGit('data');
  expect([guest.isOver, existsSync('data/.gitignore'), hasSocketFolder('data')]).toEqual([true, true, true]);
  mkdirSync('data/local/Programs');
  ignoreInGit('data');
  expect([existsSync('data/.gitignore'), hasSocketFolder('data')]).toEqual([false, false]);
  await own.close();
  await lock?.release();
  sockets.close();
});

test('a copy in the place of a file is another file', () => {
  writeFileSync('file', '');
  const id = fileIdOf('file');
  copyFileSync('file', 'copy');
  renameSync('copy', 'file');
  expect(isSameFile('file', id)).toBe(false);
});

test('a path is not taken for a host, and is quoted as cmd and PowerShell read it', () => {
  for (const path of ['C:\\data', 'c:/data', '\\\\nas\\data', '.\\data']) expect(() => parseWhere(path)).toThrow('looks like a directory');
  expect(parseWhere('c:2181/data').kind).toBe('servers');
  expect(['file:C:\\data', "C:\\Ann's data"].map(shellWord)).toEqual(['file:C:\\data', '"C:\\Ann\'s data"']);
});
