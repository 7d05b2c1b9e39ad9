import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { affectedTests, nearestTests } from './affected.ts';

const pathOf = (file: string): string => resolve(import.meta.dirname, '../../packages', file);
const [ZXID, RULES, LOCK] = ['protocol/test/zxid.test.ts', 'zab/test/rules.test.ts', 'recipes/test/lock.test.ts'];

test.each([
  ['protocol/src/zxid.ts', [ZXID, RULES, LOCK]],
  ['recipes/src/locks/lock.ts', [LOCK]],
  ['zab/test/ensemble.ts', [RULES]],
  ['zab/test/transcripts/new.txt', [RULES]],
  ['../vitest.config.ts', [ZXID, RULES, LOCK]],
  ['cli/src/bin.ts', []],
])('a change of %s affects %j', (changed, tests) => {
  expect([...affectedTests([ZXID, RULES, LOCK].map(pathOf), [pathOf(changed)])]).toEqual(tests.map(pathOf));
});

test.each([
  [0, [ZXID]],
  [2, [ZXID, LOCK]],
  [9, [ZXID, LOCK, RULES]],
])('with room for %i files, the changed package comes first, and then the nearest tests', (count, tests) => {
  expect(nearestTests([LOCK, RULES, ZXID].map(pathOf), [pathOf('protocol/src/zxid.ts')], count)).toEqual(tests.map(pathOf));
});
