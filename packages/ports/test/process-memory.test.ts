import { totalmem } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { memoryLimits } from '../src/internal.js';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test('the heap is that of the last flag, in either spelling, unless the real one is smaller', () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=50 --max_old_space_size=60');
  expect(memoryLimits().heapBytes).toBe(60 * 2 ** 20);
  vi.stubEnv('NODE_OPTIONS', `--max-old-space-size=${2 ** 20}`);
  expect(memoryLimits().heapBytes).toBeLessThan(2 ** 40);
});

test.each([
  [2 ** 20, 2 ** 20],
  [0, totalmem()],
  [2 ** 64, totalmem()],
])('a constraint of %d bytes is bounded by the computer', (constraint, bytes) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(constraint);
  expect(memoryLimits().containerBytes).toBe(bytes);
});
