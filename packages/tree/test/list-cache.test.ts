import { expect, test } from 'vitest';
import { CACHED_BYTES_MAX, ENTRY_BYTES, ListCache } from '../src/list-cache.js';
import type { NodeHandle } from '../src/znode-pages.js';

const ROUNDS = 100;

/** Reads some lists in turn, and returns the share of hits after the first round. */
function hitRate(lists: number, bytes = CACHED_BYTES_MAX / 64 - ENTRY_BYTES): number {
  const cache = new ListCache<string>();
  let hits = 0;
  for (let read = 0; read < (ROUNDS + 1) * lists; read++) {
    const parent = (read % lists) as NodeHandle;
    if (cache.get(parent) === undefined) cache.add(parent, 'list', bytes);
    else hits++;
  }
  return hits / (ROUNDS * lists);
}

test('lists that fit are all kept', () => {
  expect(hitRate(64)).toBe(1);
});

test('one list too many costs only a few hits', () => {
  expect(hitRate(65)).toBeGreaterThan(0.9);
  expect(hitRate(65)).toBeLessThan(1);
});

test('a list that is larger than the cache is not kept', () => {
  expect(hitRate(1, CACHED_BYTES_MAX)).toBe(0);
});
