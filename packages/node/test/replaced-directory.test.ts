/** The things that people do to the directory of a store while it is in use. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from '@quorate/client';
import { InstanceFiles } from '@quorate/embedded/internal';
import { FileDisk, type RunningServer, startServer } from '@quorate/node';
import { DiskError, type DiskFile } from '@quorate/ports';
import { DiskCalls } from '@quorate/system/internal';
import { inProcessConnector } from 'quorate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';

function newDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-replaced-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

const isLock = (path: string): boolean => /lock-\d+(?:\.held[\w.]+)?$/.test(path);

function filesOf(directory: string): Record<string, string> {
  const names = readdirSync(directory).filter((name) => !isLock(name) && statSync(join(directory, name)).isFile());
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), 'base64')]));
}

function deleteLocks(directory: string): void {
  for (const name of readdirSync(directory).filter(isLock)) rmSync(join(directory, name));
}

/** The ways to put a copy into the place of a directory, each with the words of its error. */
const REPLACEMENTS: readonly [string, (directory: string, copy: string) => void, RegExp][] = [
  [
    'mv',
    (directory, copy) => {
      renameSync(directory, join(newDirectory(), 'old'));
      cpSync(copy, directory, { recursive: true });
    },
    /was removed or replaced/,
  ],
  [
    'rm and cp',
    (directory, copy) => {
      execFileSync('rm', ['-rf', directory]);
      cpSync(copy, directory, { recursive: true });
    },
    /was removed or replaced/,
  ],
  [
    'tar',
    (directory, copy) => {
      const archive = join(newDirectory(), 'copy.tar');
      execFileSync('tar', ['-cf', archive, '-C', copy, '.']);
      execFileSync('tar', ['-xf', archive, '-C', directory]);
    },
    /was removed or overwritten/,
  ],
  ['cp -p', (directory, copy) => void execFileSync('cp', ['-Rp', `${copy}/.`, directory]), /was removed or overwritten/],
];

async function serve(dataDir: string): Promise<{ server: RunningServer; client: Client }> {
  const server = await startServer({ dataDir, autocreate: true, client: false, snapshotEvery: 5 });
  onTestFinished(() => server.close());
  await server.ready();
  const client = await Client.connect({ connector: inProcessConnector(() => server), sessionTimeoutMs: 30_000 });
  onTestFinished(() => client.close({ signal: AbortSignal.abort() }).catch(() => {}));
  return { server, client };
}

/**
 * Returns a function that runs a task between two disk calls, even in the middle of a snapshot.
 * A call that is under way has passed its checks, so it could still change a copy.
 */
function pausableDisks(): (task: () => void) => Promise<void> {
  const { run } = DiskCalls.prototype;
  const heldAnswers: (() => void)[] = [];
  let callsUnderWay = 0;
  let isPaused = false;
  const spy = vi.spyOn(DiskCalls.prototype, 'run').mockImplementation(function (this: DiskCalls, plan, done) {
    callsUnderWay++;
    run.call(this, plan, (...answer) => {
      callsUnderWay--;
      if (isPaused) heldAnswers.push(() => done(...answer));
      else done(...answer);
    });
  });
  onTestFinished(() => spy.mockRestore());
  return async (task) => {
    isPaused = true;
    while (callsUnderWay > 0) await sleep(1);
    isPaused = false;
    try {
      task();
    } finally {
      for (const answer of heldAnswers.splice(0)) answer();
    }
  };
}

describe('a server', () => {
  test.runIf(IS_POSIX).each(REPLACEMENTS)('acknowledges nothing after %s, and leaves the copy whole', async (_, replace, words) => {
    const [directory, copy] = [newDirectory(), newDirectory()];
    const betweenDiskCalls = pausableDisks();
    const first = await serve(directory);
    await first.client.create('/flag', 'of the copy');
    await first.server.close();
    cpSync(directory, copy, { recursive: true });
    const { server, client } = await serve(directory);
    for (let write = 0; write < 3; write++) await client.setData('/flag', 'later');

    await betweenDiskCalls(() => replace(directory, copy));
    await expect(client.setData('/flag', 'lost')).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
    expect((await server.ended)?.message).toMatch(words);
    expect(filesOf(directory)).toMatchObject(filesOf(copy));
    expect(String((await (await serve(directory)).client.getData('/flag')).data)).toBe('of the copy');
  });

  test("acknowledges nothing after its lock was deleted, and leaves the next server's lock", async () => {
    const directory = newDirectory();
    const first = await serve(directory);
    await first.client.create('/flag', 'first');
    deleteLocks(directory);
    const second = await serve(directory);
    await expect(first.client.setData('/flag', 'lost')).rejects.toMatchObject({ code: 'CONNECTION_LOSS' });
    expect((await first.server.ended)?.message).toMatch(/the lock in .* was deleted/);
    await second.client.setData('/flag', 'second');
    await expect(serve(directory)).rejects.toThrow('another process uses this directory');
  });
});

describe('a FileDisk', () => {
  const call = <T>(begin: (done: (result?: T | DiskError) => void) => void): Promise<T> =>
    new Promise((resolve, reject) => begin((result) => (result instanceof DiskError ? reject(result) : resolve(result as T))));

  async function locked(directory: string, ownsLoop = false): Promise<FileDisk> {
    const disk = FileDisk.open(directory, { ownsLoop });
    onTestFinished(() => disk.close());
    await call((done) => disk.lock(done));
    return disk;
  }

  test.each([false, true])('does not count a flush if its lock was deleted after the write, with ownsLoop %s', async (ownsLoop) => {
    const directory = newDirectory();
    const disk = await locked(directory, ownsLoop);
    const file = await call<DiskFile>((done) => disk.create('a', done));
    await call((done) => file.write(0, Uint8Array.of(1), done));
    deleteLocks(directory);
    await expect(call((done) => file.flush(done))).rejects.toThrow('was deleted');
    for (const change of ['create', 'remove'] as const)
      await expect(call((done) => disk[change]('a', done))).rejects.toThrow('was deleted');
  });

  test('refuses a blocking write if its lock was deleted while the write waited for its turn', async () => {
    const directory = newDirectory();
    const disk = await locked(directory, true);
    const file = await call<DiskFile>((done) => disk.create('a', done));
    const written = call((done) => file.write(0, Uint8Array.of(1), done));
    deleteLocks(directory);
    await expect(written).rejects.toThrow('was deleted');
  });

  test('notices a change after a quiet time, too', async () => {
    const directory = newDirectory();
    const disk = await locked(directory);
    const file = await call<DiskFile>((done) => disk.create('a', done));
    await call((done) => file.write(0, Uint8Array.of(1), done));
    for (const untilMs = performance.now() + 100; performance.now() < untilMs;) await call((done) => file.flush(done));
    rmSync(join(directory, 'a'));
    await expect(call((done) => file.flush(done))).rejects.toThrow('a was removed or overwritten');
  });

  test.each([0, 1])('lets no write rely on a check that is still under way, if file %i was written first', async (first) => {
    const directory = newDirectory();
    const disk = await locked(directory);
    const files = await Promise.all(['a', 'b'].map((name) => call<DiskFile>((done) => disk.create(name, done))));
    const write = (file: DiskFile) => call((done) => file.write(0, Uint8Array.of(1), done));
    for (const file of first === 0 ? files : files.toReversed()) await write(file);
    for (const name of ['a', 'b']) writeFileSync(join(directory, name), 'copy');
    const copy = filesOf(directory);
    const laterMs = performance.now() + 1_000;
    using _ = vi.spyOn(performance, 'now').mockReturnValue(laterMs);
    expect((await Promise.allSettled(files.map(write))).map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    expect(filesOf(directory)).toEqual(copy);
  });

  test('misses a copy if a write lands in it without a new check', async () => {
    const directory = newDirectory();
    const disk = await locked(directory);
    const file = await call<DiskFile>((done) => disk.create('a', done));
    const writeAt = (offset: number) => call((done) => file.write(offset, Uint8Array.of(1), done));
    const laterMs = performance.now() + 1_000;
    // While the time stands still, the second write trusts the check of the first.
    using now = vi.spyOn(performance, 'now').mockReturnValue(laterMs);
    await writeAt(0);
    writeFileSync(join(directory, 'a'), 'copy');
    await writeAt(1);
    now.mockReturnValue(laterMs + 1_000);
    await expect(writeAt(2)).resolves.toBeUndefined();
  });

  test('goes on after it has removed a file that it was just opening', async () => {
    const disk = await locked(newDirectory());
    for (let round = 0; round < 20; round++) {
      (await call<DiskFile>((done) => disk.create('a', done))).close();
      await Promise.allSettled([call((done) => disk.open('a', done)), call((done) => disk.remove('a', done))]);
    }
    await expect(call((done) => disk.flushDirectory(done))).resolves.toBeUndefined();
  });

  test.runIf(IS_POSIX)('goes on after a backup program has read, linked or touched its files', async () => {
    const directory = newDirectory();
    const disk = await locked(directory);
    const file = await call<DiskFile>((done) => disk.create('a', done));
    await call((done) => file.write(0, Uint8Array.of(1), done));
    execFileSync('sh', ['-c', 'ln a b && touch a && chmod 600 a'], { cwd: directory });
    await expect(call((done) => file.write(1, Uint8Array.of(2), done))).resolves.toBeUndefined();
  });

  test('names the directory by its path in an error', async () => {
    const directory = newDirectory();
    const disk = await locked(directory);
    await expect(call((done) => disk.open('a', done))).rejects.toThrow(join(directory, 'a'));
  });

  test.each(['lock-notes.txt', 'lock-', 'lock-007', 'lock-1', 'lock-1e3', 'lock--1', 'lock-NaN', `lock-${'9'.repeat(30)}`])(
    'is locked once, beside a stray file or folder %s',
    async (name) => {
      for (const make of [(path: string) => writeFileSync(path, ''), mkdirSync]) {
        const directory = newDirectory();
        make(join(directory, name));
        await locked(directory);
        await expect(locked(directory)).rejects.toMatchObject({ code: 'LOCKED', message: expect.stringMatching(/lock-\d; stop it/) });
      }
    },
  );
});

test.runIf(IS_POSIX).each(REPLACEMENTS)('an instance changes nothing after %s', async (_, replace, words) => {
  const [dataDir, copy] = [newDirectory(), newDirectory()];
  await InstanceFiles.open({ name: 'shop', dataDir: copy }).then((other) => other.close());
  mkdirSync(join(copy, 'store'));
  const files = await InstanceFiles.open({ name: 'shop', dataDir });
  onTestFinished(() => files.close());
  replace(dataDir, copy);
  const changes = [() => files.deleteStore(), () => files.setStoreAside('1'), () => files.saveIdentity(files.identity)];
  for (const change of changes) await expect(change()).rejects.toThrow(words);
  expect(filesOf(dataDir)).toEqual(filesOf(copy));
  expect(readdirSync(dataDir)).toContain('store');
});
