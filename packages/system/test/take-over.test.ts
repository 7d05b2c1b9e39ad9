/** The races and the failures of a take-over. Time is virtual where the code pauses. */
import * as fs from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { realClock } from '@quorate/ports';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { IS_LINUX, IS_POSIX } from '../../../checks/harness/system.ts';
import { until } from '../../../checks/harness/until.ts';
import { catchWarnings } from '../../../checks/harness/warnings.ts';
import { connectLocal, listenLocal } from '../src/net/local/local-socket.js';
import { DirectoryGuard } from '../src/store/directory-guard.js';
import { type DirectoryLock, lockDirectory } from '../src/store/directory-lock.js';
import { DiskCalls } from '../src/store/disk-calls.js';
import { diskThreads } from '../src/store/disk-threads.js';
import { answerQuestions, holderState, SILENCE_MS } from '../src/store/lock/holder-state.js';
import { LockFiles } from '../src/store/lock/lock-files.js';
import { askedName, newName, noteName, TAKEN } from '../src/store/lock/lock-names.js';
import { refresh, viewOf } from '../src/store/lock/own-view.js';
import { probe } from '../src/store/lock/probe.js';
import { LOCK_TRUST_MS } from '../src/store/lock/shut-out.js';
import { LockedDirectory } from '../src/store/locked-directory.js';
import { WrittenFiles } from '../src/store/written-files.js';
import { pretendBun } from './support/pretend-bun.js';

vi.mock('../src/net/local/local-socket.js', { spy: true });
vi.mock('../src/store/lock/own-view.js', { spy: true });

const STORE = ['manifest-a', 'manifest-b', 'segment-0000000001'];
const HERE = { mount: 'here', folder: 'here', pids: 'here', isDirect: false, refusesWhenBusy: false, blursRefusals: false };
const THERE = { mount: 'there', folder: 'there', pids: 'there', pid: 1, descriptor: 1 };
const LOCKED = { code: 'LOCKED' };
const USER = 4321;

let directory: string;
let nowMs: number;

beforeEach(() => {
  directory = fs.mkdtempSync(join(tmpdir(), 'quorate-taken-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  create(...STORE);
  nowMs = 0;
  const setTimer = realClock.setTimer.bind(realClock);
  vi.spyOn(realClock, 'now').mockImplementation(() => nowMs);
  vi.spyOn(realClock, 'setTimer').mockImplementation((ms, callback) => {
    nowMs += ms;
    return setTimer(0, callback);
  });
  vi.mocked(viewOf).mockReturnValue(HERE);
  return catchWarnings('Quorate takes over').stop;
});

afterEach(() => {
  vi.resetAllMocks();
  vi.restoreAllMocks();
});

const pathOf = (name: string): string => join(directory, name);
const has = (name: string): boolean => fs.existsSync(pathOf(name));
const inodes = (): bigint[] => STORE.map((name) => fs.statSync(pathOf(name), { bigint: true }).ino);

function create(...names: string[]): void {
  for (const name of names) fs.writeFileSync(pathOf(name), '');
}

function remove(pattern: RegExp): void {
  for (const name of fs.readdirSync(directory)) if (pattern.test(name)) fs.unlinkSync(pathOf(name));
}

async function lock(flushDirectory = async (): Promise<void> => {}): Promise<DirectoryLock> {
  const held = await lockDirectory({ path: directory, shortPath: directory, descriptor: 0, flushDirectory });
  onTestFinished(() => held.release());
  return held;
}

async function listenAt(path: string): Promise<void> {
  const socket = await listenLocal(path, (probing) => probing.destroy());
  onTestFinished(() => socket.close());
}

/** Runs a task without the rights of root, who may write to every file. */
function asUser<T>(task: () => Promise<T>): Promise<T> {
  const uid = process.getuid?.() ?? 0;
  fs.chmodSync(directory, 0o777);
  process.seteuid?.(uid || USER);
  return task().finally(() => process.seteuid?.(uid));
}

describe('a process that has begun to listen', () => {
  test.each<[string, () => unknown]>([
    ['another listens too', () => listenAt(pathOf('lock-2'))],
    ['another side has the same number', () => create(noteName('lock-1', THERE))],
    ['its socket is gone', () => remove(/^lock-1$/)],
  ])('backs off if %s', async (_, race) => {
    vi.mocked(listenLocal).mockImplementationOnce((...args) => listenLocal(...args).finally(race));
    await expect(lock()).rejects.toMatchObject(LOCKED);
  });

  test('leaves the lock of a later process, which may be about to listen', async () => {
    vi.mocked(viewOf).mockReturnValue({ ...HERE, isDirect: true });
    vi.mocked(listenLocal).mockImplementationOnce((...args) => listenLocal(...args).finally(() => create('lock-2')));
    await lock();
    expect(has('lock-2')).toBe(true);
  });

  test('reads no file by a name that the mount has cached', async () => {
    const refreshList = vi.spyOn(LockFiles.prototype, 'refreshList');
    await lock();
    expect(refreshList).toHaveBeenCalledBefore(vi.mocked(listenLocal));
    for (const name of STORE) expect(refresh).toHaveBeenCalledWith(pathOf(name), HERE);
  });
});

describe('a holder', () => {
  test('has lost its lock with its note, and then leaves the files of the next holder', async () => {
    const held = await lock();
    const question = newName('lock-1', 'question');
    remove(/held/);
    create(question);
    vi.mocked(refresh).mockClear();
    expect(held.isIn(directory)).toBe(false);
    expect(refresh).toHaveBeenCalledWith(`${directory}/lock-1`, HERE);
    await held.release();
    expect(has(question)).toBe(true);
  });

  test('answers no question after it has lost its socket', async () => {
    const [question, isAt] = [newName('lock-1', 'question'), vi.fn(() => false)];
    create(question, askedName('lock-1'));
    onTestFinished(answerQuestions(new LockFiles(directory), 'lock-1', { isAt, close: async () => {} }));
    await until('the holder has looked', () => isAt.mock.calls.length > 0 || !has(question));
    expect(has(question)).toBe(true);
  });

  test('is not dead if its socket may only be busy', async () => {
    vi.mocked(viewOf).mockReturnValue({ ...HERE, refusesWhenBusy: true });
    create(noteName('lock-1', { ...HERE, pid: process.ppid, descriptor: 1 }));
    expect(await holderState(new LockFiles(directory), 'lock-1')).toBe('silent');
  });

  test('does not trust a time of its directory that a further change could leave as it is', async () => {
    const locked = await LockedDirectory.open(directory);
    onTestFinished(() => locked.release());
    const guard = new DirectoryGuard(locked, new WrittenFiles());
    for (const clock of [performance, Date]) vi.spyOn(clock, 'now').mockReturnValue(0);
    guard.checkEntries();
    vi.spyOn(locked, 'loss').mockReturnValueOnce(new Error('lost') as never);
    expect(guard.checkEntries()?.message).toBe('lost');
  });

  test.each([performance, Date])('looks past the cache of its mount once either clock has moved on (%#)', async (moving) => {
    const locked = await LockedDirectory.open(directory);
    onTestFinished(() => locked.release());
    const guard = new DirectoryGuard(locked, new WrittenFiles());
    for (const ms of [0, 10_000]) {
      for (const clock of [performance, Date]) vi.spyOn(clock, 'now').mockReturnValue(ms);
      expect(guard.checkEntries()).toBeUndefined();
    }
    // The times of the directory stay as they are, as they do in a cache.
    vi.spyOn(locked, 'loss').mockReturnValueOnce(new Error('lost') as never);
    for (const ms of [LOCK_TRUST_MS, LOCK_TRUST_MS + 1]) {
      vi.spyOn(moving, 'now').mockReturnValue(10_000 + ms);
      guard.checkEntries();
    }
    expect(guard.checkEntries()?.message).toBe('lost');
  });
});

describe('a holder on another side', () => {
  const state = (): Promise<string> => holderState(new LockFiles(directory), 'lock-1');

  test('gets the whole time to answer, even if somebody removes the sign of the question', async () => {
    create(noteName('lock-1', THERE));
    fs.utimesSync(pathOf(noteName('lock-1', THERE)), 0, 0);
    vi.mocked(realClock.now).mockImplementationOnce(() => {
      remove(/asked/);
      return nowMs;
    });
    expect([await state(), nowMs, has(askedName('lock-1'))]).toEqual(['silent', SILENCE_MS, true]);
  });

  test('is not silent if it has answered while the asking process was frozen', async () => {
    create(noteName('lock-1', THERE));
    vi.mocked(refresh).mockImplementation((path) => {
      if (path !== pathOf('lock-1') || !has(askedName('lock-1'))) return;
      nowMs += SILENCE_MS;
      remove(/question/);
    });
    expect(await state()).toBe('unreachable');
  });

  test('is not dead if it has come during the probe', async () => {
    const judged = state();
    create(noteName('lock-1', THERE));
    expect(await judged).toBe('silent');
  });

  test.runIf(IS_LINUX)('is not silent while it accepts through its own mount', async () => {
    fs.mkdirSync(pathOf('side'));
    await listenAt(pathOf('side/lock-1'));
    const descriptor = fs.openSync(pathOf('side'), 'r');
    onTestFinished(() => fs.closeSync(descriptor));
    create(noteName('lock-1', { ...THERE, pids: HERE.pids, pid: process.pid, descriptor }));
    vi.spyOn(LockFiles.prototype, 'create').mockImplementation((name) => create(name, `side/${name}`));
    expect(await state()).toBe('unreachable');
  });

  test.runIf(IS_LINUX)('is not dead if the connection fails for another reason', async () => {
    fs.symlinkSync('lock-1', pathOf('lock-1'));
    expect(await probe(pathOf('lock-1'))).toBe('accepted');
  });

  test.each([noteName('lock-1', THERE), '.lock-1.scratch.0'])('keeps the directory if %s cannot be removed', async (name) => {
    fs.mkdirSync(pathOf(name));
    create(noteName('lock-1', { ...THERE, pid: 2 }));
    await expect(lock()).rejects.toThrow('unlink');
    expect(has(TAKEN)).toBe(true);
  });
});

describe.runIf(IS_POSIX)('a probe on Bun', () => {
  function failConnections(codeOf: (path: string) => string): void {
    pretendBun('1');
    vi.mocked(connectLocal).mockImplementation((path) => new Socket().destroy(Object.assign(new Error(path), { code: codeOf(path) })));
  }

  test.each([
    { others: 'ENOENT', name: 'manifest-a', code: 'ECONNREFUSED', result: 'accepted' },
    { others: 'ENOENT', name: 'manifest-a', code: 'ENOENT', result: 'refused' },
    { others: 'ENOENT', name: 'lock-1', code: 'ENOENT', result: 'missing' },
    // Even root has no access to this path, which leads through a file.
    { others: 'ENOENT', name: 'manifest-a/lock-1', code: 'ENOENT', result: 'accepted' },
    { others: 'ECONNREFUSED', name: 'manifest-a', code: 'ECONNREFUSED', result: 'refused' },
    { others: 'EACCES', name: 'manifest-a', code: 'ECONNREFUSED', result: 'refused' },
    { others: 'ECONNREFUSED', name: 'manifest-a', code: 'ECONNRESET', result: 'accepted' },
  ])('takes $code for $result, if a folder gives $others', async ({ others, name, code, result }) => {
    failConnections((path) => (path === pathOf(name) ? code : others));
    expect(await probe(pathOf(name))).toBe(result);
  });

  test('takes ENOENT for refused at a socket or a folder', async () => {
    await listenAt(pathOf('lock-1'));
    failConnections(() => 'ENOENT');
    expect([await probe(pathOf('lock-1')), await probe(directory)]).toEqual(['refused', 'refused']);
  });

  test.runIf(IS_LINUX)('takes ENOENT for accepted at a socket that the effective user may not write to', async () => {
    await listenAt(pathOf('lock-1'));
    fs.chmodSync(pathOf('lock-1'), 0o555);
    failConnections(() => 'ENOENT');
    expect(await asUser(() => probe(pathOf('lock-1')))).toBe('accepted');
  });
});

test.runIf(IS_LINUX && process.getuid?.() === 0)("another user's dead lock keeps a process out until it is given back", async () => {
  fs.writeFileSync(pathOf('lock-1'), '', { mode: 0o755 });
  await expect(asUser(lock)).rejects.toMatchObject(LOCKED);
  fs.chownSync(pathOf('lock-1'), USER, -1);
  expect((await asUser(lock)).isIn(directory)).toBe(true);
});

describe('the shutting out', () => {
  beforeEach(() => create(TAKEN));

  test('waits until the holder must look again, and copies what that has written by then', async () => {
    const setTimer = vi.mocked(realClock.setTimer);
    setTimer.mockImplementationOnce((_, callback) =>
      setTimer(0, () => {
        vi.mocked(refresh).mockClear();
        callback();
      }),
    );
    await lock();
    expect(setTimer.mock.calls[0]?.[0]).toBeGreaterThan(LOCK_TRUST_MS);
    for (const name of STORE) expect(refresh).toHaveBeenCalledWith(pathOf(name), HERE);
  });

  test('replaces each file by a flushed copy, and flushes the directory before it ends', async () => {
    const [before, run] = [inodes(), vi.spyOn(diskThreads, 'run')];
    const seen: unknown[] = [];
    await lock(
      async () =>
        void seen.push(
          has(TAKEN),
          inodes().filter((inode, at) => inode === before[at]),
        ),
    );
    expect([...seen, has(TAKEN)]).toEqual([true, [], false]);
    expect(run.mock.calls.filter(([{ name }]) => name === 'fsync')).toHaveLength(STORE.length);
  });

  test.each<[string, () => Promise<void>]>([
    ['its copy cannot be flushed', () => Promise.reject(new Error('EIO'))],
    ['this process has lost the lock in turn', async () => remove(/^lock-1$/)],
  ])('replaces no file if %s', async (_, flush) => {
    const before = inodes();
    vi.spyOn(DiskCalls.prototype, 'flush').mockImplementation(flush);
    await expect(lock()).rejects.toThrow(/EIO|another process/);
    expect([inodes(), has(TAKEN)]).toEqual([before, true]);
  });

  test.each<[string, () => Promise<void>]>([
    ['the directory cannot be flushed', () => Promise.reject(new Error('EIO'))],
    ['this process loses the lock at the end', async () => remove(/^lock-1$/)],
  ])('is left to the next holder if %s', async (_, flush) => {
    await expect(lock(flush)).rejects.toThrow(/EIO|another process/);
    expect(has(TAKEN)).toBe(true);
  });
});
