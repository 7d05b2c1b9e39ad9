/** Which mounts count as direct. `npm run check mounts` has real ones. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { IS_LINUX } from '../../../checks/harness/system.ts';
import { existsNow, viewOf } from '../src/store/lock/own-view.js';

vi.mock('node:fs', { spy: true });
afterEach(() => void vi.resetAllMocks());

const TYPES = { ext4: 0xef53, btrfs: 0x9123_683e, overlay: 0x794c_7630, nfs: 0x6969, fuse: 0x6573_5546 };

const MOUNTS = `21 1 8:44 / / rw shared:1 - ext3 /dev/sdc12 rw
22 21 0:44 / /shared rw - 9p host rw,trans=virtio
23 21 0:300 / /a\\040-\\040tmpfs rw shared:2 master:3 - 9p host rw
24 21 0:30 / /merged rw - overlay overlay rw
`;

test.runIf(IS_LINUX).each<[string, keyof typeof TYPES, boolean, bigint]>([
  ['a disk', 'ext4', true, 0x82cn],
  ['an overlay', 'overlay', true, 30n],
  ['a subvolume', 'btrfs', true, 4n],
  ['9p', 'ext4', false, 44n],
  ['9p with a high device number', 'overlay', false, 0x10_002cn],
  ['NFS', 'nfs', false, 50n],
  ['FUSE on a disk', 'fuse', false, 0x801n],
])('%s, which reports the type %s, is direct: %s', (_, type, isDirect, dev) => {
  vi.mocked(fs.statSync).mockReturnValue({ dev, ino: 1n } as fs.BigIntStats);
  vi.mocked(fs.statfsSync).mockReturnValue({ type: TYPES[type] } as fs.StatsFs);
  vi.mocked(fs.readFileSync).mockReturnValue(MOUNTS);
  expect(viewOf('.').isDirect).toBe(isDirect);
});

test('a file system that does not tell its type is not direct', () => {
  vi.mocked(fs.statfsSync).mockReturnValue(undefined as never);
  expect(viewOf('.').isDirect).toBe(process.platform === 'win32');
});

test.runIf(IS_LINUX)('a look through a mount first makes the calls after which NFS and FUSE ask again', () => {
  const [directory, view] = [fs.realpathSync(tmpdir()), { ...viewOf(tmpdir()), isDirect: false }];
  vi.clearAllMocks();
  expect(existsNow(join(directory, 'no such lock'), view)).toBe(false);
  expect(fs.openSync).toHaveBeenCalledWith(directory, 'r');
  for (const call of [fs.openSync, fs.linkSync]) expect(call).toHaveBeenCalledBefore(vi.mocked(fs.existsSync));
});
