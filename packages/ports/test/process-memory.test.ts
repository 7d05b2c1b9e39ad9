import fs from 'node:fs';
import { totalmem } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { memoryLimits, memoryUsage } from '../src/platform/process-memory.js';

const MIB = 2 ** 20;

/** The figures that a runtime shows, in MiB. */
interface Shown {
  readonly whole: number;
  readonly container?: number;
  readonly flags?: string;
  readonly resourceLimits?: object;
  readonly versions?: object;
}

const WORKER = { maxOldGenerationSizeMb: 100, maxYoungGenerationSizeMb: 48 };

afterEach(() => void vi.restoreAllMocks());

test.each<[string, Shown, number]>([
  ['Node by default', { whole: 4_288 }, 4_096],
  ['Node in a small container', { whole: 259, container: 512 }, 256],
  ['the last flag, in either spelling', { whole: 108, flags: '--max-old-space-size=50 --max_old_space_size=60' }, 60],
  ['a larger flag that V8 has not seen', { whole: 4_288, flags: '--max-old-space-size=9000' }, 4_096],
  ['a smaller flag that V8 has not seen', { whole: 4_288, flags: '--max-old-space-size=256' }, 4_096],
  ['a large young generation', { whole: 4_864, flags: '--max-semi-space-size=256' }, 4_096],
  ['a flag beside a large young generation', { whole: 640, flags: '--max-old-space-size=256 --max-semi-space-size=100' }, 256],
  ['a worker thread', { whole: 148, resourceLimits: WORKER }, 100],
  ['a worker thread under a flag', { whole: 304, resourceLimits: WORKER, flags: '--max-old-space-size=256' }, 256],
  ["a setting that does not show, as Deno's --v8-flags", { whole: 448 }, 256],
  ['Bun', { whole: 204, versions: { bun: '1' }, flags: '--max-old-space-size=128' }, Infinity],
])('the heap of %s', (_, { whole, container = 0, flags, resourceLimits = {}, versions = {} }, heapMib) => {
  vi.spyOn(process, 'getBuiltinModule').mockReturnValue({
    totalmem: () => 16_384 * MIB,
    constrainedMemory: () => container * MIB,
    getHeapStatistics: () => ({ heap_size_limit: whole * MIB }),
    env: { NODE_OPTIONS: flags },
    execArgv: [],
    resourceLimits,
    versions,
  });
  expect(memoryLimits().heapBytes / MIB).toBe(heapMib);
});

test.each([
  [2 ** 20, 2 ** 20],
  [0, totalmem()],
  [2 ** 64, totalmem()],
])('a constraint of %d bytes is bounded by the computer', (constraint, bytes) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(constraint);
  vi.spyOn(fs, 'readFileSync').mockReturnValue('');
  expect(memoryLimits().containerBytes).toBe(bytes);
});

test('the container is read from the files of the cgroup', () => {
  const files: Record<string, string> = { '/proc/self/cgroup': '0::/pod/box', '/sys/fs/cgroup/pod/memory.max': `${MIB}` };
  vi.spyOn(fs, 'readFileSync').mockImplementation((path) => files[String(path)] ?? '');
  expect(memoryLimits().containerBytes).toBe(MIB);
});

test('a runtime that shows nothing has no limit', () => {
  vi.spyOn(process, 'getBuiltinModule').mockReturnValue(undefined);
  expect(memoryLimits()).toEqual({ heapBytes: Infinity, containerBytes: Infinity });
});

test('this process uses some of its memory', () => {
  const [usage, limits] = [memoryUsage(), memoryLimits()];
  expect(limits.heapBytes).toBeLessThan(Infinity);
  expect(usage.heapBytes).toBeLessThan(limits.heapBytes);
  expect(usage.gapBytes).toBeGreaterThan(0);
  expect(usage.residentBytes).toBeLessThan(limits.containerBytes);
});
