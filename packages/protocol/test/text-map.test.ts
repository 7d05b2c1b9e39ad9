import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SHORT_TEXT_MAX, TextKeys } from '../src/text-keys.js';
import { TextMap } from '../src/text-map.js';

/** Paths around the longest short text, many of which begin with each other. */
const paths = fc
  .tuple(fc.constantFrom('/a', '/b'), fc.array(fc.constantFrom('/a', 'a', '/b', '\0', '\uffff', '\uff61'), { maxLength: 4 }))
  .map(([start, rest]) => start.padEnd(SHORT_TEXT_MAX - 2, '/a') + rest.join(''));
const steps = fc.array(fc.tuple(fc.nat(2), paths, paths), { minLength: 80, maxLength: 120 });

test('a TextMap behaves as a Map, and finds the ancestors of a path', async () => {
  const property = fc.property(steps, (all) => {
    const map = new TextMap<string>();
    const model = new Map<string, string>();
    // In a loop of 30,000 steps, Vitest's `expect` would cost as much as the map.
    for (const [kind, path, probe] of all) {
      if (kind === 0) assert.equal(map.delete(path), model.delete(path));
      else for (const each of [map, model]) each.set(path, path);
      assert.equal(map.get(probe), model.get(probe));
      const above = [...model.keys()].filter((key) => key === probe || (probe[key.length] === '/' && probe.slice(0, key.length) === key));
      assert.deepEqual(map.upFrom(probe), above.sort().reverse());
    }
    expect([...map]).toEqual([...model]);
  });
  await fc.assert(property, { numRuns: 300 });
});

test('a text that V8 hashes by its length is not its own key', () => {
  expect(new TextKeys().add('a'.repeat(16_384))).toBeTypeOf('object');
});

test('a branch has few children, so that a deletion passes few deleted ones', () => {
  const keys = new TextKeys();
  const added = Array.from({ length: 2_000 }, (_, unit) => keys.add('a'.repeat(SHORT_TEXT_MAX) + String.fromCharCode(unit)));
  const widths = added.map((key) => (typeof key === 'string' ? 0 : (key.parent?.children.size ?? 0)));
  expect(Math.max(...widths)).toBe(256);
});

test('the number of keys to look up does not grow with the depth of a path', () => {
  const keys = new TextKeys();
  for (let depth = 1; depth < 500; depth++) keys.add(`${'/a'.repeat(depth)}/b`);
  expect(keys.upFrom('/a'.repeat(100_000))).toHaveLength(keys.upFrom('/a'.repeat(SHORT_TEXT_MAX)).length);
});
