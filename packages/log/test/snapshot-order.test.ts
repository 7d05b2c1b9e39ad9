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

test('a slow local snapshot does not count once an installation has overtaken it', () => {
  const clock = new VirtualClock();
  const disk = new MemoryDisk({ clock });
  const { storage } = open(disk, clock);
  storage.append({ zxid: makeZxid(1, 1), payloads: [new Uint8Array(1)] }, () => {});
  clock.advance(1);

  const ended: string[] = [];
  const manyPieces = Array.from({ length: 100 }, () => new Uint8Array(1));
  storage.saveSnapshot(makeZxid(1, 1), manyPieces, () => ended.push('local'));
  clock.step();
  const installed = makeZxid(2, 5);
  storage.installSnapshot({ zxid: installed, pieces: [] }, [], () => ended.push('installed'));
  clock.advance(1);
  expect(ended).toEqual(['installed', 'local']);
  const { image } = open(disk.copy({ clock }), clock);
  expect([image.snapshot?.zxid, image.damage]).toEqual([installed, undefined]);
});
