import { SeededRandom, VirtualClock } from '@quorate/ports';
import { expect, test, vi } from 'vitest';
import { LogDisk } from '../src/world/log-disk.js';
import { SimProcess } from '../src/world/sim-process.js';

const PARTS = ['acceptedEpoch', 'currentEpoch', 'mark', 'entry', 'snapshot'] as const;

test.for(PARTS)('a wiped disk whose server crashes before its first write has no %s that could rot', (part) => {
  const clock = new VirtualClock();
  const observer = { onFlushed() {}, onRecovered() {}, onStoreLost: vi.fn() };
  const times = { clock, random: new SeededRandom(1), knobs: { flushMinMs: 1, flushMaxMs: 1, flushSpikePermille: 0 } };
  const disk = new LogDisk({ ...times, sid: 1, observer, mark: { ensembleId: 'shop' } });
  disk.wipe();
  disk.open(new SimProcess(clock)).close();
  observer.onStoreLost.mockClear();

  expect(() => disk.rot(part)).not.toThrow();
  expect(observer.onStoreLost).not.toHaveBeenCalled();
});
