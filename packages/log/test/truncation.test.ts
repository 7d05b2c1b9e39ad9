/** A truncation must be durable, or the dropped txns could reappear below the leader's. */
import { MemoryDisk, SeededRandom, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { open } from './open-store.js';

test.each([
  ['within a segment', 1],
  ['at the beginning of a segment', 6],
])('a truncation %s is on the disk when it completes', (_, segments) => {
  for (let seed = 0; seed < 20; seed++) {
    const clock = new VirtualClock();
    const disk = new MemoryDisk({ clock, sectorBytes: 64 });
    const { storage } = open(disk, clock);
    for (let i = 1; i <= 3 * segments; i++) {
      storage.append({ zxid: makeZxid(1, i), payloads: [new Uint8Array(100).fill(i)] }, () => {});
      clock.advance(1);
    }
    let isComplete = false;
    storage.truncate(makeZxid(1, 1), () => {
      isComplete = true;
    });
    while (!isComplete) expect(clock.step()).toBe(true);
    const { image } = open(disk.crash(new SeededRandom(seed)), clock);
    expect(image.damage).toBeUndefined();
    expect(image.runs).toEqual([{ zxid: makeZxid(1, 1), payloads: [new Uint8Array(100).fill(1)] }]);
  }
});
