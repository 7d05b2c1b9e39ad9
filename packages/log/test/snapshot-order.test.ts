import { MemoryDisk, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { expect, test } from 'vitest';
import { open } from './open-store.js';

test('a local snapshot does not overtake the installation of its history', () => {
  const clock = new VirtualClock();
  const disk = new MemoryDisk({ clock });
  const { storage } = open(disk, clock);
  storage.installSnapshot({ zxid: makeZxid(2, 1), pieces: [] }, [], () => {});
  clock.advance(1);

  const zxid = makeZxid(1, 5);
  const manyPieces = Array.from({ length: 30 }, () => new Uint8Array(1));
  storage.installSnapshot({ zxid, pieces: manyPieces }, [], () => {});
  storage.saveSnapshot(zxid, [new Uint8Array(30)], () => {});
  const damages = new Set<string | undefined>();
  while (clock.step()) {
    const restartClock = new VirtualClock();
    damages.add(open(disk.copy({ clock: restartClock }), restartClock).image.damage);
  }
  expect([...damages]).toEqual([undefined]);
});
