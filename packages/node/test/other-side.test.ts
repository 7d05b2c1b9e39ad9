/** One directory from two sides of a mocked mount. `npm run check mounts` has real ones. */
import * as fs from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hasHost, LivenessProbe, openLivenessSocket, SocketDirectory, takeHostLock } from '@quorate/embedded/internal';
import { DiskError, type DiskFile } from '@quorate/ports';
import {
  answerQuestions,
  callHere,
  connectLocal,
  FileDisk,
  isLocked,
  LOCK_TRUST_MS,
  LockFiles,
  newName,
  processExists,
  SILENCE_MS,
  TAKEN,
  viewOf,
} from '@quorate/system/internal';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { IS_POSIX } from '../../../checks/harness/system.ts';

vi.mock('../../system/src/net/local/local-socket.ts', { spy: true });
vi.mock('../../system/src/store/file-call.ts', { spy: true });
vi.mock('../../system/src/store/lock/holder-state.ts', { spy: true });
vi.mock('../../system/src/store/lock/own-view.ts', { spy: true });
vi.mock('../../system/src/system.ts', { spy: true });

const SEGMENT = 'segment-0000000001';
const REFUSAL = { code: 'LOCKED', message: expect.stringContaining('from the other side of a mount') };

let directory: string;

beforeEach(() => {
  directory = fs.mkdtempSync(join(tmpdir(), 'quorate-sides-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true, force: true }));
  vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
});

afterEach(() => {
  vi.resetAllMocks();
  vi.restoreAllMocks();
});

/** From now on, this process is on a side that reaches no socket. The side `disk` is direct. */
function moveTo(side: string): void {
  vi.mocked(viewOf).mockReturnValue({
    mount: side,
    folder: side,
    pids: side,
    isDirect: side === 'disk',
    refusesWhenBusy: false,
    blursRefusals: false,
  });
  vi.mocked(connectLocal).mockImplementation((path) =>
    new Socket().destroy(Object.assign(new Error(path), { code: fs.existsSync(path) ? 'ECONNREFUSED' : 'ENOENT' })),
  );
}

function call<T>(begin: (done: (result?: T | DiskError) => void) => void): Promise<T> {
  return new Promise((resolve, reject) => begin((result) => (result instanceof DiskError ? reject(result) : resolve(result as T))));
}

async function lockFrom(side: string): Promise<FileDisk> {
  moveTo(side);
  const disk = FileDisk.open(directory, { ownsLoop: true });
  onTestFinished(() => {
    disk.close();
    return disk.released;
  });
  await call((done) => disk.lock(done));
  return disk;
}

/** Returns a holder that answers nothing, and has left a question open for long enough. */
async function silentHolder(side: string): Promise<FileDisk> {
  vi.mocked(answerQuestions).mockReturnValueOnce(() => {});
  const disk = await lockFrom(side);
  const [question, past] = [join(directory, newName('lock-1', 'question')), new Date(Date.now() - 2 * SILENCE_MS)];
  fs.writeFileSync(question, '');
  fs.utimesSync(question, past, past);
  return disk;
}

test.each([
  ['disk', 'mount'],
  ['mount', 'disk'],
  // This mount refuses even the listener itself.
  ['mount', 'mount'],
])('a holder on the side "%s" keeps its lock against the side "%s"', async (first, second) => {
  const holder = await lockFrom(first);
  const before = fs.readdirSync(directory);
  await Promise.all([expect(lockFrom(second)).rejects.toMatchObject(REFUSAL), expect(isLocked(directory)).resolves.toBe(true)]);
  expect(fs.readdirSync(directory)).toEqual(before);
  await call((done) => holder.create(SEGMENT, done));
  holder.close();
  await holder.released;
  expect(fs.readdirSync(directory)).toEqual([SEGMENT]);
});

test('of sides that start together, at most one gets the lock', async () => {
  const results = await Promise.allSettled(['a', 'disk', 'b', 'c'].map(lockFrom));
  expect(results.filter(({ status }) => status === 'fulfilled').length).toBeLessThanOrEqual(1);
});

test('a command is refused beside a host that it cannot reach', async () => {
  moveTo('mount');
  await using _host = await takeHostLock(directory);
  moveTo('disk');
  expect(await hasHost(directory)).toBe(false);
  await expect(takeHostLock(directory)).rejects.toMatchObject(REFUSAL);
});

test.runIf(IS_POSIX)('a silent holder loses its lock, and not even a write that was under way reaches the store', async () => {
  const holder = await silentHolder('mount');
  const file = await call<DiskFile>((done) => holder.create(SEGMENT, done));
  await call((done) => file.write(0, Buffer.from('kept'), done));
  const descriptor = fs.openSync(join(directory, SEGMENT), 'r+');
  await lockFrom('disk');
  fs.writeSync(descriptor, 'late', 0);
  fs.closeSync(descriptor);
  await expect(call((done) => file.write(0, Buffer.from('next'), done))).rejects.toThrow('took this one for dead');
  holder.close();
  await holder.released;
  expect([fs.readdirSync(directory), fs.readFileSync(join(directory, SEGMENT), 'utf8')]).toEqual([['lock-2', SEGMENT], 'kept']);
  expect(process.emitWarning).toHaveBeenCalledWith(expect.stringContaining(`takes over ${directory}`));
});

test.each(['disk', 'mount'])('a holder on the side "%s" does not report a write during which it lost its lock', async (side) => {
  const holder = await lockFrom(side);
  const file = await call<DiskFile>((done) => holder.create(SEGMENT, done));
  vi.mocked(callHere).mockImplementationOnce(() => {
    fs.unlinkSync(join(directory, 'lock-1'));
    vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 2 * LOCK_TRUST_MS);
    return 1;
  });
  await expect(call((done) => file.write(0, Uint8Array.of(1), done))).rejects.toThrow('was deleted');
});

test.runIf(IS_POSIX)('the next holder finishes a take-over that a crash has interrupted', async () => {
  for (const name of [TAKEN, newName('lock-2', 'scratch'), 'manifest-a']) fs.writeFileSync(join(directory, name), '', { mode: 0o600 });
  const { ino, mode } = fs.statSync(join(directory, 'manifest-a'));
  await lockFrom('disk');
  const copy = fs.statSync(join(directory, 'manifest-a'));
  expect([fs.readdirSync(directory), copy.ino === ino, copy.mode]).toEqual([['lock-3', 'manifest-a'], false, mode]);
});

test('a look takes nothing from a silent holder, and counts it as alive if it cannot ask', async () => {
  await silentHolder('mount');
  moveTo('disk');
  expect([await isLocked(directory), fs.existsSync(join(directory, 'lock-1'))]).toEqual([false, true]);
  vi.spyOn(LockFiles.prototype, 'create').mockImplementation(() => {
    throw new Error('EROFS');
  });
  expect(await isLocked(directory)).toBe(true);
});

test('a stray folder with the name of a lock keeps nobody out', async () => {
  fs.mkdirSync(join(directory, 'lock-1'));
  await expect(lockFrom('mount')).resolves.toBeDefined();
});

test.each([
  ['a', true],
  ['b', false],
])('the refusal of the socket of a session of side "a" is proof on side "%s": %s', async (side, isOriginal) => {
  moveTo('a');
  const socket = await openLivenessSocket(directory, 1n);
  onTestFinished(() => socket.close());
  moveTo(side);
  const sockets = new SocketDirectory(directory);
  onTestFinished(() => sockets.close());
  expect(await new LivenessProbe(sockets, 1n, viewOf(sockets.path)).ended).toMatchObject({ wasRefused: true, isOriginal });
});

test.each([true, false])('a session whose socket seems to be missing counts as refused if its pid is gone: %s', async (isGone) => {
  const socket = await openLivenessSocket(directory, 1n);
  onTestFinished(() => socket.close());
  vi.mocked(connectLocal).mockReturnValue(new Socket().destroy(Object.assign(new Error('as on Bun 1.3'), { code: 'ENOENT' })));
  if (isGone) vi.mocked(processExists).mockReturnValue(false);
  const sockets = new SocketDirectory(directory);
  onTestFinished(() => sockets.close());
  expect(await new LivenessProbe(sockets, 1n, viewOf(sockets.path)).ended).toMatchObject({ wasRefused: isGone, isOriginal: true });
});
