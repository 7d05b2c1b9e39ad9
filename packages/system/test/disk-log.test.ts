import type { Status } from '@quorate/zab';
import { expect, test } from 'vitest';
import { DiskLog } from '../src/logging/disk-log.js';

test('a server that is sick with a sound disk blames its link, once, and reports its recovery', () => {
  const lines: string[] = [];
  const log = new DiskLog({ warn: (line) => lines.push(line), info: (line) => lines.push(line) });
  const serving: Status = { state: 'FOLLOWING', leader: 3, epoch: 1, serving: true, votes: true };
  const sick: Status = { ...serving, serving: false, sick: true };
  for (const status of [serving, sick, sick, serving]) log.look({ sid: 1, status, diskTrouble: undefined, slowDisks: [] }, 0);
  expect(lines).toEqual([
    'this server serves no clients, because its link to the leader is too slow or silent. Check the network to server 3',
    'the link to the leader keeps up again',
  ]);
});
