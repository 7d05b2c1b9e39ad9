/** The answers of a user's disk: which are failures, and which are not. */
import { runInNewContext } from 'node:vm';
import { LogStorage } from '@quorate/log';
import { type Disk, DiskError, type Finished, MemoryDisk, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { expect, test } from 'vitest';

type Rewrite = (method: string, answer: unknown) => unknown;

/** Wraps a disk and its files, and rewrites each of their answers. */
function rewriting<T extends object>(part: T, rewrite: Rewrite): T {
  return new Proxy({} as T, {
    get(_, method: string) {
      const call = Reflect.get(part, method) as ((...args: unknown[]) => void) | undefined;
      if (call === undefined || method === 'close') return call?.bind(part);
      return (...args: unknown[]) => {
        const done = args.pop() as (answer: unknown) => void;
        call.call(part, ...args, (answer: object) =>
          done(rewrite(method, 'flush' in Object(answer) ? rewriting(answer, rewrite) : answer)),
        );
      };
    },
  });
}

/** Opens a store twice, and makes every kind of disk call. Returns the first error. */
function failureOfWork(rewrite: Rewrite, pieces: Iterable<Uint8Array> = [Uint8Array.of(1)], alter = (disk: Disk): Disk => disk): unknown {
  const clock = new VirtualClock();
  const memory = new MemoryDisk({ clock });
  for (const epoch of [1, 2]) {
    const storage = new LogStorage({ disk: rewriting(alter(memory.reopen()), rewrite), clock, segmentBytes: 512 });
    const zxid = makeZxid(epoch, 1);
    const calls: ((done: (answer?: unknown) => void) => void)[] = [
      (done) => storage.recover((image) => done('runs' in image ? image.damage : image)),
      (done) => storage.append({ zxid, payloads: [Uint8Array.of(1)] }, done),
      (done) => storage.saveSnapshot(zxid, pieces, done),
      (done) => storage.saveAcceptedEpoch(epoch, done),
    ];
    for (const call of calls) {
      const answers: unknown[] = [];
      call((answer) => answers.push(answer));
      clock.advance(1);
      expect(answers).toHaveLength(1);
      if (answers[0] !== undefined) return answers[0];
    }
    storage.close();
  }
  return undefined;
}

const answering =
  (failing: string, error: unknown): Rewrite =>
  (method, answer) =>
    method === failing ? error : answer;
const nodeError = (code: string): Error => Object.assign(new Error('gone'), { code });
const CHANGES = ['lock', 'create', 'remove', 'flushDirectory', 'write', 'reserve', 'flush'];

test.each([
  ['a DiskError with another name', Object.assign(new DiskError('IO', 'gone'), { name: 'VolumeError' })],
  ["Node's error", nodeError('EIO')],
  ['a DiskError that was sent as JSON', { name: 'DiskError', code: 'IO', message: 'gone' }],
  ['an error without a code', new RangeError('gone')],
  ['an error of another realm', runInNewContext('new Error("gone")')],
  ['a DOMException', new DOMException('gone', 'QuotaExceededError')],
])('%s fails the store', (_, error) => {
  for (const method of [...CHANGES, 'list', 'freeBytes'])
    expect(failureOfWork(answering(method, error)), method).toHaveProperty('message', expect.stringMatching(/^gone$/));
});

/** Opens a store and saves its epoch, as every start of a server does. Returns the first error. */
function failureOfStart(memory: MemoryDisk, clock: VirtualClock, rewrite: Rewrite): unknown {
  const storage = new LogStorage({ disk: rewriting(memory.reopen(), rewrite), clock, segmentBytes: 512 });
  let answer: unknown = 'no answer';
  storage.recover((image) => (image instanceof Error ? (answer = image) : storage.saveAcceptedEpoch(1, (error) => (answer = error))));
  clock.advance(1);
  storage.close();
  return answer;
}

const broken = (method: string) => ({
  name: 'TypeError',
  message: expect.stringMatching(`${method}.* broke its contract: .*Pass an Error, or`),
});

test.each([true, false, 0, 28, -5, '', 'OK', 'EIO: gone', { ok: false }, { message: 'Flushed' }, { bytesWritten: 512 }])(
  'the answer %j to a write breaks the contract at the first start',
  (wrong) => {
    for (const isUsed of [false, true])
      for (const method of ['lock', 'flushDirectory', 'write', 'reserve', 'flush']) {
        const clock = new VirtualClock();
        const memory = new MemoryDisk({ clock });
        if (isUsed) expect(failureOfStart(memory, clock, (_, answer) => answer)).toBeUndefined();
        expect(failureOfStart(memory, clock, answering(method, wrong)), `${method} ${isUsed}`).toMatchObject({
          ...broken(method),
          cause: wrong,
        });
      }
  },
);

test.each([-5, null, 'EIO: gone', { code: 'LATE', message: 'gone' }])(
  'the answer %j in place of a result is not taken for damage',
  (wrong) => {
    for (const method of ['list', 'create', 'open', 'size', 'read'])
      expect(failureOfWork(answering(method, wrong)), method).toMatchObject(broken(method));
  },
);

test("a plain object with Node's code keeps its kind, so that a store outlasts a full disk", () => {
  expect(failureOfWork(answering('create', { code: 'ENOSPC' }))).toMatchObject({ name: 'DiskError', code: 'NO_SPACE' });
});

test('the refusal keeps the message of an object that is no Error', () => {
  expect(String(failureOfWork(answering('flush', { message: 'the volume is gone' })))).toContain('the volume is gone');
});

test.each([true, -2, { code: 'GONE' }])('the answer %j to remove stops the store only if the file is still there', (wrong) => {
  expect(failureOfWork(answering('remove', wrong))).toBeUndefined();
  const keeping = (disk: Disk): Disk => Object.assign(disk, { remove: (_name: string, done: Finished) => disk.flushDirectory(done) });
  expect(failureOfWork(answering('remove', wrong), undefined, keeping)).toMatchObject(broken('remove'));
});

test('an overdrawn quota is a disk without room, and no failure', () => {
  const outcomeOf = (freeBytes: number): string => String(failureOfWork(answering('freeBytes', freeBytes)));
  expect(outcomeOf(-4096)).toBe(outcomeOf(0));
});

test("null is a success, as in Node's callbacks", () => {
  expect(failureOfWork((_, answer) => answer ?? null)).toBeUndefined();
});

test.each(['open', 'size', 'read'])('an unknown error of %s is reported, and is not taken for damage', (method) => {
  const error = nodeError('ETIMEDOUT');
  expect(failureOfWork(answering(method, error))).toBe(error);
});

test.each([
  ['remove', 'ENOENT', 'NOT_FOUND'],
  ['reserve', 'ENOSPC', 'NO_SPACE'],
  ['read', 'EIO', 'IO'],
] as const)("at %s, Node's %s counts as %s", (method, code, own) => {
  const outcomeOf = (error: Error): string => String(failureOfWork(answering(method, error)));
  expect(outcomeOf(nodeError(code))).toBe(outcomeOf(new DiskError(own, 'gone')));
});

test('a snapshot fails also if its pieces throw something that is no error', () => {
  const pieces = runInNewContext('(function* () { throw "gone"; })()');
  expect(failureOfWork((_, answer) => answer, pieces)).toMatchObject({ message: 'gone', cause: 'gone' });
});

test.each<[string, (file: object, name: string) => unknown]>([
  [
    'has every method',
    (file, name) =>
      (...args: unknown[]) =>
        Reflect.get(file, name)(...args),
  ],
  ['throws for an unknown name', (file, name) => Reflect.get(file, name).bind(file)],
])('a file may be a proxy that %s', (_, get) => {
  const rewrite: Rewrite = (_method, answer) => (Object(answer).flush ? new Proxy(answer as object, { get }) : answer);
  expect(failureOfWork(rewrite)).toBeUndefined();
});
