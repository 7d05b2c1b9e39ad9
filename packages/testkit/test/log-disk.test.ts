import { SeededRandom, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol/internal';
import type { StoredImage } from '@quorate/zab/internal';
import { expect, test, vi } from 'vitest';
import { lastZxidIn } from '../src/world/disk-content.js';
import { LogDisk } from '../src/world/log-disk.js';
import { SimProcess } from '../src/world/sim-process.js';

const PARTS = ['acceptedEpoch', 'currentEpoch', 'mark', 'entry', 'snapshot'] as const;

function diskOf(seed: number) {
  const clock = new VirtualClock();
  const onStoreLost = vi.fn<(sid: number, image: StoredImage) => void>();
  const observer = { onFlushed() {}, onRecovered() {}, onStoreLost };
  const times = { clock, random: new SeededRandom(seed), knobs: { flushMinMs: 1, flushMaxMs: 1, flushSpikePermille: 0 } };
  return { clock, onStoreLost, disk: new LogDisk({ ...times, sid: 1, observer, mark: { ensembleId: 'shop' } }) };
}

test.for(PARTS)('a wiped disk whose server crashes before its first write has no %s that could rot', (part) => {
  const { clock, onStoreLost, disk } = diskOf(1);
  disk.wipe();
  disk.open(new SimProcess(clock)).close();
  onStoreLost.mockClear();

  expect(() => disk.rot(part)).not.toThrow();
  expect(onStoreLost).not.toHaveBeenCalled();
});

test('repeated rot can take the last write, but never makes it look torn', () => {
  const [first, last] = [makeZxid(1, 1), makeZxid(1, 2)];
  const payloads = [new Uint8Array(50).fill(1)];
  const losses = Array.from({ length: 100 }, (_, seed) => {
    const { clock, onStoreLost, disk } = diskOf(seed);
    const store = disk.open(new SimProcess(clock));
    const steps = [
      () => store.recover(() => {}),
      () => store.append({ zxid: first, payloads }, () => {}),
      () => store.saveSnapshot(first, payloads, () => {}),
      () => store.append({ zxid: last, payloads }, () => {}),
    ];
    for (const step of steps) {
      step();
      clock.advance(100);
    }
    store.close();
    for (let rots = 0; rots < 4; rots++) disk.rot('entry');
    return onStoreLost.mock.calls.map(([, image]) => image).filter((image) => lastZxidIn(image) < last);
  }).flat();

  expect(losses.filter(({ salvage }) => salvage?.endIsKnown === false && salvage.gaps.length === 0)).not.toEqual([]);
  expect(losses.filter(({ damage }) => damage === undefined)).toEqual([]);
});
