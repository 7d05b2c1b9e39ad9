import { SeededRandom, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import { expect, test, vi } from 'vitest';
import { SimDisk } from '../src/world/sim-disk.js';
import { SimProcess } from '../src/world/sim-process.js';

test('a disk that has failed takes no further write, also before its busy process knows', () => {
  const clock = new VirtualClock();
  const observer = { onFlushed: vi.fn(), onSnapshotSaved() {}, onRecovered() {}, onStoreLost() {}, onPowerLost() {} };
  const times = { clock, random: new SeededRandom(1), knobs: { flushMinMs: 1, flushMaxMs: 1, flushSpikePermille: 0 } };
  const disk = new SimDisk({ ...times, sid: 1, observer, mark: undefined });
  const process = new SimProcess(clock);
  const storage = disk.open(process);
  const done = vi.fn();
  disk.isFull = true;
  storage.append({ zxid: makeZxid(1, 1), payloads: [Uint8Array.of(1)] }, done);
  process.spend(10);
  clock.advance(5);
  expect(done).not.toHaveBeenCalled();
  disk.isFull = false;
  observer.onFlushed.mockClear();
  storage.append({ zxid: makeZxid(1, 2), payloads: [Uint8Array.of(2)] }, done);
  clock.advance(100);
  expect(done.mock.calls).toEqual([[expect.any(Error)]]);
  expect(observer.onFlushed).not.toHaveBeenCalled();
});
