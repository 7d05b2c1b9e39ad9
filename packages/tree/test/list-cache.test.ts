import { expect, test } from 'vitest';
import { LISTED_NAMES_MAX, ListCache } from '../src/list-cache.js';
import type { NodeHandle } from '../src/znode-pages.js';

const ROUNDS = 100;
const NAMES: string[] = new Array(LISTED_NAMES_MAX / 64).fill('a');

/** Reads some lists in turn, and returns the share of hits after the first round. */
function hitRate(lists: number, names = NAMES): number {
  const cache = new ListCache();
  let hits = 0;
  for (let read = 0; read < (ROUNDS + 1) * lists; read++) {
    const parent = (read % lists) as NodeHandle;
    if (cache.get(parent) === undefined) cache.add(parent, names);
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

test('a few huge names are not kept', () => {
  expect(hitRate(1, new Array(10).fill('a'.repeat(1_000_000)))).toBe(0);
});
