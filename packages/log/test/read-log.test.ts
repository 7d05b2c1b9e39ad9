import { MemoryDisk, VirtualClock } from '@quorate/ports';
import { makeZxid } from '@quorate/protocol';
import type { Run } from '@quorate/zab';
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
