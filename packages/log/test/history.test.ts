/** The segments that a store keeps for readers of changes, and how it reads them. */
import { LogStorage, type Notice } from '@quorate/log';
import { MemoryDisk, type MemoryDiskOptions, VirtualClock } from '@quorate/ports';
import { makeZxid, type Zxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { HISTORY_SEGMENTS_MAX } from '../src/limits.js';
import { Space } from '../src/space.js';

const KIB = 1024;
const SEGMENT_BYTES = 64 * KIB;
const TXN_BYTES = 10 * KIB;
const at = (counter: number): Zxid => (counter === 0 ? 0 : makeZxid(1, counter)) as Zxid;

class Store {
  readonly clock = new VirtualClock();
  readonly notices: Notice['type'][] = [];
  disk: MemoryDisk;
  storage!: LogStorage;
  count = 0;
  #read!: NonNullable<ReturnType<LogStorage['keepHistory']>>;

  constructor(bytesMin: number, options: Omit<MemoryDiskOptions, 'clock'> = {}) {
    this.disk = new MemoryDisk({ clock: this.clock, ...options });
    this.open(bytesMin);
  }

  open(bytesMin: number): void {
    this.storage?.close();
    this.disk = this.disk.reopen();
    const { disk, clock } = this;
    this.storage = new LogStorage({ disk, clock, segmentBytes: SEGMENT_BYTES, onNotice: ({ type }) => this.notices.push(type) });
    this.#read = this.storage.keepHistory(bytesMin)!;
    expect(this.call((done) => this.storage.recover(done))).not.toHaveProperty('damage');
  }

  call(start: (done: (result?: unknown) => void) => void): unknown {
    let answer: unknown = 'no answer';
    start((result) => (answer = result));
    this.clock.advance(1);
    return answer;
  }

  /** Appends txns, and saves a snapshot after every tenth. */
  write(txns: number, snapshotBytes = 1): void {
    for (let i = 0; i < txns; i++) {
      const zxid = at(++this.count);
      expect(this.call((done) => this.storage.append({ zxid, payloads: [new Uint8Array(TXN_BYTES).fill(zxid)] }, done))).toBeUndefined();
      if (this.count % 10 > 0) continue;
      expect(this.call((done) => this.storage.saveSnapshot(zxid, [new Uint8Array(snapshotBytes)], done))).toBeUndefined();
    }
  }

  read(after: Zxid, through = at(this.count)): unknown {
    return this.call((done) => this.#read({ after, through, bytesMax: 1 }, done));
  }

  /** The number of the newest txns that a reader of changes gets. */
  get reach(): number {
    return this.#countFrom((after) => Array.isArray(this.read(after)));
  }

  get reachOfLearners(): number {
    return this.#countFrom((after) => this.call((done) => this.storage.readLog(after, 1, done)) !== undefined);
  }

  get segmentsBytes(): number {
    return [...this.disk.files()].reduce((bytes, [name, { length }]) => bytes + (name.startsWith('segment') ? length : 0), 0);
  }

  #countFrom(isThere: (after: Zxid) => boolean): number {
    let count = 0;
    while (count < this.count && isThere(at(this.count - count - 1))) count++;
    return count;
  }
}

test.each([0, 300, 1_000, 3_000].map((kib) => kib * KIB))(
  'keeps %i bytes of segments, and gives a learner no more than without',
  (bytes) => {
    const [plain, store] = [new Store(0), new Store(bytes)];
    for (const one of [plain, store]) one.write(400);
    // The spare segment counts too.
    expect(store.segmentsBytes).toBeGreaterThanOrEqual(bytes);
    expect(store.segmentsBytes).toBeLessThanOrEqual(Math.max(plain.segmentsBytes, bytes + 3 * SEGMENT_BYTES));
    expect(store.reach).toBeGreaterThanOrEqual(Math.max(plain.reach, (0.7 * bytes) / TXN_BYTES));
    expect(store.reachOfLearners).toBe(plain.reachOfLearners);
    expect(store.read(at(400 - store.reach - 1))).toBe('TOO_OLD');
  },
);

test('a learner gets the log from its beginning until there are two snapshots', () => {
  const store = new Store(1_000 * KIB);
  store.write(19);
  expect(store.reachOfLearners).toBe(19);
  store.write(1);
  expect([store.reach, store.reachOfLearners < 20]).toEqual([20, true]);
});

test('the history outlasts a restart, and goes at the next snapshot if it is no longer wanted', () => {
  const store = new Store(2_000 * KIB);
  store.write(100);
  store.open(2_000 * KIB);
  expect(store.read(at(0))).toEqual([{ zxid: at(1), payloads: [new Uint8Array(TXN_BYTES).fill(1)] }]);
  store.open(0);
  store.write(10);
  expect(store.reach).toBeLessThan(20);
});

test('takes at most a fifth of the room', () => {
  const store = new Store(100_000 * KIB, { capacityBytes: 10_000 * KIB });
  store.write(1_500);
  expect(store.segmentsBytes).toBeGreaterThan(1_800 * KIB);
  expect(store.segmentsBytes).toBeLessThanOrEqual(2_000 * KIB + 2 * SEGMENT_BYTES);
  expect(store.notices).toEqual([]);
});

test('keeps no more segments than a manifest can list', () => {
  const space = new Space(new MemoryDisk({ clock: new VirtualClock() }), undefined);
  space.historyBytesMin = 1;
  const countOf = (length: number): number => space.countHistory(Array.from({ length }, (_, id) => ({ id })));
  expect([countOf(HISTORY_SEGMENTS_MAX - 1), countOf(HISTORY_SEGMENTS_MAX + 1)]).toEqual([HISTORY_SEGMENTS_MAX - 1, HISTORY_SEGMENTS_MAX]);
});

test('gives up the history before the fallback if a snapshot needs the room', () => {
  const store = new Store(100_000 * KIB, { capacityBytes: 10_000 * KIB });
  store.write(300);
  store.write(10, 8_800 * KIB);
  expect(store.notices).not.toContain('snapshotSkipped');
  expect(store.reach).toBeLessThan(30);
  expect([...store.disk.files().keys()].filter((name) => name.startsWith('snapshot'))).toHaveLength(2);
});

test('gives up the history before the fallback if the log needs the room', () => {
  const store = new Store(100_000 * KIB, { capacityBytes: 10_000 * KIB });
  store.write(300);
  const payloads = [new Uint8Array(TXN_BYTES)];
  while (Array.isArray(store.read(at(200)))) store.call((done) => store.storage.append({ zxid: at(++store.count), payloads }, done));
  expect(store.read(at(290))).toHaveLength(1);
  expect([...store.disk.files().keys()].filter((name) => name.startsWith('snapshot'))).toHaveLength(2);
});

test('tells a place that the log passes by from one that it no longer reaches', () => {
  const store = new Store(1_000 * KIB);
  store.write(5);
  store.call((done) => store.storage.append({ zxid: makeZxid(3, 1), payloads: [Uint8Array.of(1)] }, done));
  expect(store.read(makeZxid(2, 7), makeZxid(3, 1))).toBe('ABSENT');
  expect(store.read(at(5), makeZxid(3, 1))).toEqual([{ zxid: makeZxid(3, 1), payloads: [Uint8Array.of(1)] }]);
});

test.each(['open', 'read'])('a failed %s fails only that read', (failing) => {
  let isFailing = false;
  const store = new Store(1_000 * KIB, { onCall: ({ operation }) => (isFailing && operation === failing ? 'IO' : undefined) });
  store.write(50);
  isFailing = true;
  expect(store.read(at(3))).toBeInstanceOf(Error);
  isFailing = false;
  store.write(10);
  expect(store.reach).toBe(60);
});

test('damage in the history is reported, and keeps the store from neither writing nor starting', () => {
  const store = new Store(1_000 * KIB);
  store.write(50);
  const [oldest] = [...store.disk.files().keys()].filter((name) => name.startsWith('segment')).sort();
  store.disk.flip(oldest!, 8 * 15 * KIB);
  store.open(1_000 * KIB);
  expect(store.read(at(1))).toBeInstanceOf(Error);
  expect(store.notices).toEqual(['unreadable']);
  store.write(10);
});

test('a store whose readLog is replaced is read only by that', () => {
  const { storage } = new Store(0);
  storage.readLog = () => {};
  expect(storage.keepHistory(1)).toBeUndefined();
});
