import { expect, test } from 'vitest';
import { cgroupLimit } from '../src/platform/cgroup.js';

const V1 = '7:cpu,cpuacct:/other\n5:memory:/pod/box\n0::/\n';
const V2 = '0::/pod/box\n';
const RESERVED = { 'memory/pod/box/memory.soft_limit_in_bytes': 128, 'memory/pod/box/memory.limit_in_bytes': 2_048 };

test.each<[string, string | undefined, Record<string, unknown>, number, number]>([
  ['v1: a reservation is no limit', V1, RESERVED, 128, 2_048],
  ['v1: nor is it if only the own cgroup is mounted', V1, { 'memory/memory.soft_limit_in_bytes': 128 }, 128, Infinity],
  ['v1: a limit counts if the reservation equals it', V1, { ...RESERVED, 'memory/pod/box/memory.limit_in_bytes': 128 }, 128, 128],
  ['v1: any other figure of the runtime counts', V1, RESERVED, 256, 256],
  ['v1: a parent limits', V1, { ...RESERVED, 'memory/pod/memory.limit_in_bytes': 512 }, 128, 512],
  ['v1: so does a hidden parent', V1, { 'memory/memory.stat': 'rss 1\nhierarchical_memory_limit 512\ntotal_rss 1' }, Infinity, 512],
  ['v2: a parent limits', V2, { 'pod/box/memory.max': 'max', 'pod/memory.max': 512 }, Infinity, 512],
  ['v2: so does its throttle', V2, { 'pod/box/memory.max': 512, 'pod/memory.high': 400 }, 512, 400],
  ['v2: reservations are no limits', V2, { 'pod/box/memory.low': 128, 'pod/box/memory.min': 64 }, 512, 512],
  ['v2: the root of a namespace limits', '0::/\n', { 'memory.max': 512 }, Infinity, 512],
  ['v2: it does not limit a process outside', '0::/../box\n', { 'memory.max': 512 }, Infinity, Infinity],
  ['without the files, the figure of the runtime counts', undefined, {}, 256, 256],
])('%s', (_, membership, files, shownBytes, bytes) => {
  const texts = new Map(Object.entries(files).map(([name, text]) => [`/sys/fs/cgroup/${name}`, `${text}\n`]));
  expect(cgroupLimit(shownBytes, (path) => (path === '/proc/self/cgroup' ? membership : texts.get(path)))).toBe(bytes);
});
