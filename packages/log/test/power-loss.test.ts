/** After any number of power losses, a store has every completed write and accepts new ones. */
import { LogStorage, type Notice } from '@quorate/log';
import { MemoryDisk, randomBelow, SeededRandom, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import type { Run, StoredImage } from '@quorate/zab';
import { describe, expect, test } from 'vitest';
import { open } from './open-store.js';

const runOf = (counter: number, ...payloads: number[]): Run => ({
  zxid: makeZxid(1, counter),
  payloads: payloads.map((byte) => new Uint8Array(byte).fill(byte)),
});
const payloadsOf = (image: StoredImage): number[] => image.runs.flatMap(({ payloads }) => payloads.map(({ length }) => length));

describe('a store whose power fails', () => {
  test.each([1, 2, 3, 4, 5])('keeps every completed write through repeated crashes (seed %i)', (seed) => {
    const random = new SeededRandom(seed);
    const clock = new VirtualClock();
    let disk = new MemoryDisk({ clock, sectorBytes: 64 });
    let completed: number[] = [];
    for (let life = 0; life < 25; life++) {
      const { storage, image } = open(disk, clock);
      expect(image.damage).toBeUndefined();
      const found = payloadsOf(image);
      expect(found.slice(0, completed.length)).toEqual(completed);
      completed = found.slice();
      for (let i = 0; i < 12; i++) {
        const payload = randomBelow(random, 100);
        found.push(payload);
        storage.append(runOf(found.length, payload), () => {
          completed = [...completed, payload];
        });
        if (randomBelow(random, 3) > 0) for (let steps = randomBelow(random, 12); steps > 0; steps--) clock.step();
      }
      const next = disk.crash(random);
      storage.close();
      disk = next;
    }
  });

  test('recovers from a crash at any point of its initialization', () => {
    for (let calls = 0; calls < 20; calls++) {
      const clock = new VirtualClock();
      const disk = new MemoryDisk({ clock });
      new LogStorage({ disk, clock, segmentBytes: 512 }).recover(() => {});
      for (let i = 0; i < calls; i++) clock.step();
      for (let seed = 0; seed < 8; seed++) {
        expect(open(disk.crash(new SeededRandom(seed)), clock).image).toMatchObject({ acceptedEpoch: 0, runs: [] });
      }
    }
  });
});

describe('a store that is damaged', () => {
  /** Returns a closed store with three runs and a flipped bit in the second. */
  function damaged(): { disk: MemoryDisk; clock: VirtualClock } {
    const clock = new VirtualClock();
    const disk = new MemoryDisk({ clock });
    const { storage } = open(disk, clock);
    storage.saveAcceptedEpoch(1, () => {});
    for (const [i, payload] of [10, 20, 30].entries()) {
      storage.append(runOf(i + 1, payload), () => {});
      clock.advance(1);
    }
    storage.close();
    const segment = disk.files().get('segment-0000000001') as Uint8Array;
    disk.flip('segment-0000000001', segment.indexOf(20, 100) * 8);
    return { disk: disk.reopen(), clock };
  }

  test('returns the txns below the damage, reports its position, and leaves the log unchanged', () => {
    const { disk, clock } = damaged();
    const before = disk.files().get('segment-0000000001');
    const { storage, image } = open(disk, clock);
    expect(payloadsOf(image)).toEqual([10]);
    expect(image.damage).toMatch(/^segment-0000000001 at byte \d+: a record that was safe cannot be read$/);
    storage.saveMark(undefined, () => {});
    clock.advance(1);
    storage.close();
    expect(disk.files().get('segment-0000000001')).toEqual(before);
    expect(open(disk.reopen(), clock).image.damage).toBe(image.damage);
  });

  test('is intact again after a truncation at the damage and a new append', () => {
    const { disk, clock } = damaged();
    const { storage } = open(disk, clock);
    storage.truncate(makeZxid(1, 1), () => {});
    storage.append(runOf(2, 21), () => {});
    clock.advance(1);
    storage.close();
    const { image } = open(disk.reopen(), clock);
    expect(image.damage).toBeUndefined();
    expect(payloadsOf(image)).toEqual([10, 21]);
  });

  test('falls back to an older snapshot and the log, and reports that', () => {
    const clock = new VirtualClock();
    const disk = new MemoryDisk({ clock });
    const { storage } = open(disk, clock);
    for (let i = 1; i <= 6; i++) {
      storage.append(runOf(i, i), () => {});
      if (i % 2 === 0) storage.saveSnapshot(makeZxid(1, i), [Uint8Array.of(i)], () => {});
      clock.advance(1);
    }
    storage.close();
    const newest = [...disk.files().keys()]
      .filter((name) => name.startsWith('snapshot'))
      .sort()
      .at(-1) as string;
    disk.flip(newest, 8 * 30);
    const notices: Notice[] = [];
    const { image } = open(disk.reopen(), clock, (notice) => notices.push(notice));
    expect(image.damage).toBeUndefined();
    expect(image.snapshot).toEqual({ zxid: makeZxid(1, 4), pieces: [Uint8Array.of(4)] });
    expect(payloadsOf(image)).toEqual([5, 6]);
    expect(notices).toMatchObject([{ type: 'spared', damage: { file: newest } }]);
  });
});

describe('a disk that is nearly full', () => {
  test('warns, skips a snapshot that does not fit, and finally fails an append without losing a completed one', () => {
    const clock = new VirtualClock();
    const disk = new MemoryDisk({ clock, capacityBytes: 2 * 4096 + 3 * (12_288 + 512) + 400 });
    const told: string[] = [];
    const { storage } = open(disk, clock, ({ type }) => told.push(type));
    let completed = 0;
    let error: Error | undefined;
    for (let i = 1; i < 60 && error === undefined; i++) {
      storage.append(runOf(i, 90), (failure) => {
        if (failure === undefined) completed++;
        else error = failure;
      });
      clock.advance(1);
      if (i === 4) storage.saveSnapshot(makeZxid(1, 4), [new Uint8Array(50_000)], () => told.push('snapshot done'));
    }
    expect(error).toMatchObject({ code: 'NO_SPACE' });
    expect([...new Set(told)]).toEqual(['nearlyFull', 'snapshotSkipped', 'snapshot done']);
    expect(payloadsOf(open(disk.reopen(), clock).image)).toHaveLength(completed);
  });
});

describe('a disk that never retries the pages of a failed flush', () => {
  test('loses no txn that a restart has recovered from it', () => {
    const clock = new VirtualClock();
    let fails = false;
    const disk = new MemoryDisk({
      clock,
      onCall: ({ operation, file }) => {
        if (!fails || operation !== 'flush' || file?.startsWith('segment') !== true) return undefined;
        fails = false;
        return 'IO';
      },
    });
    const first = open(disk, clock).storage;
    first.append(runOf(1, 10), () => {});
    clock.advance(1);
    fails = true;
    first.append(runOf(2, 20), (error) => expect(error).toMatchObject({ code: 'IO' }));
    clock.advance(1);
    first.close();

    // The restarted server reads the second txn from the page cache, and its peers rely on that.
    const again = disk.reopen();
    expect(payloadsOf(open(again, clock).image)).toEqual([10, 20]);
    const afterPowerLoss = again.afterPowerLoss(again.unflushed().map(() => 0));
    expect(payloadsOf(open(afterPowerLoss, clock).image)).toEqual([10, 20]);
  });
});

describe('the segments of a new store', () => {
  const MEBIBYTE = 1024 * 1024;

  /** Appends 512 KiB `times` times. Returns the notices, and the segment lengths in MiB. */
  function fill(times: number, capacityBytes?: number) {
    const clock = new VirtualClock();
    const disk = new MemoryDisk({ clock, sectorBytes: MEBIBYTE, ...(capacityBytes !== undefined && { capacityBytes }) });
    const told: string[] = [];
    const storage = new LogStorage({ disk, clock, segmentBytes: 4 * MEBIBYTE, onNotice: ({ type }) => told.push(type) });
    let counter = 1;
    const append = (): void => storage.append({ zxid: makeZxid(1, counter++), payloads: [new Uint8Array(MEBIBYTE / 2)] }, () => {});
    // The first append comes while the file of the first segment is made.
    storage.recover(append);
    clock.advance(1);
    while (counter <= times) {
      append();
      clock.advance(1);
    }
    storage.close();
    const lengths = [...disk.files()].filter(([name]) => name.startsWith('segment')).map(([, { length }]) => length / MEBIBYTE);
    return { told, lengths };
  }

  test('start short, so that the first append does not wait, and then grow to full size', () => {
    const { told, lengths } = fill(8);
    expect(told).toEqual([]);
    expect(lengths.map(Math.floor)).toEqual([1, 2, 4, 4]);
  });

  test('do not delay the warning about a nearly full disk', () => {
    expect(fill(1, 5 * MEBIBYTE).told).toContain('nearlyFull');
  });
});
