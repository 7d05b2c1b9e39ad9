import type { Notice } from '@quorate/log';
import { MemoryDisk, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { type Run, UnreadableLogError } from '@quorate/zab/internal';
import { expect, test } from 'vitest';
import { open } from './open-store.js';

test.each([
  { bytesMax: 20, events: ['2 txns', 'appended'] },
  { bytesMax: 50, events: ['appended', '5 txns'] },
])('a read of $bytesMax bytes waits for new appends only if it may need them', ({ bytesMax, events }) => {
  const clock = new VirtualClock();
  const { storage } = open(new MemoryDisk({ clock }), clock);
  const payloads = (count: number): Uint8Array[] => Array(count).fill(new Uint8Array(10));
  storage.append({ zxid: makeZxid(1, 1), payloads: payloads(4) }, () => {});
  clock.advance(1);

  const seen: string[] = [];
  // This append needs a new segment, which takes more calls to the disk than the read does.
  storage.append({ zxid: makeZxid(1, 5), payloads: payloads(100) }, () => seen.push('appended'));
  storage.readLog(makeZxid(1, 1), bytesMax, (runs) => seen.push(`${(runs as Run[]).flatMap((run) => run.payloads).length} txns`));
  clock.advance(1);
  expect(seen).toEqual(events);
});

/** Returns a store with 1:1 to 1:3 and 2:1, each in a record, and 2:2 in the next segment. */
function written() {
  const clock = new VirtualClock();
  const disk = new MemoryDisk({ clock });
  const notices: Notice[] = [];
  const { storage } = open(disk, clock, (notice) => notices.push(notice));
  for (const [index, zxid] of [makeZxid(1, 1), makeZxid(1, 2), makeZxid(1, 3), makeZxid(2, 1), makeZxid(2, 2)].entries()) {
    storage.append({ zxid, payloads: [Buffer.from(`txn ${index}`.padEnd(index === 4 ? 600 : 0))] }, () => {});
    clock.advance(1);
  }
  const [file, bytes] = [...disk.files()].find(([, found]) => Buffer.from(found).includes('txn 2')) as [string, Uint8Array];
  const read = (epoch: number, counter: number): unknown => {
    let result: unknown = 'no answer';
    storage.readLog(makeZxid(epoch, counter), 10_000, (runs) => (result = Array.isArray(runs) ? runs.length : runs));
    clock.advance(1);
    return result;
  };
  const rot = (): void => disk.flip(file, 8 * Buffer.from(bytes).indexOf('txn 2'));
  return { notices, file, read, rot, remove: () => disk.remove(file, () => {}) };
}

test('a place is absent if two neighbouring records jump over it', () => {
  const { read, notices } = written();
  expect([read(1, 3), read(1, 4), notices]).toEqual([2, undefined, []]);
});

test.each(['rot', 'remove'] as const)('a read that meets damage says so, and the store goes on: %s', (harm) => {
  const store = written();
  const { read, notices, file } = store;
  store[harm]();
  const unreadable = expect.any(UnreadableLogError);
  expect([read(1, 1), read(1, 2), read(1, 4), read(2, 1)]).toEqual([harm === 'rot' ? 1 : unreadable, unreadable, unreadable, 1]);
  expect(notices).toMatchObject([{ type: 'unreadable', damage: { file } }]);
});
