/** One listing of a parent answers all protected creates that look for their znodes. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ProtectedSearch } from '../src/high-level/protected-search.js';

const markOf = (i: number) => `_c_${i.toString(16).padStart(32, '0')}-`;

/** A server that answers each listing when the test says so, with the children at its sync. */
function setUp() {
  const children: Record<string, string[]> = { '/a': [], '/b': [] };
  const listings: { path: string; answer: (error?: Error) => void }[] = [];
  let synced = structuredClone(children);
  const search = new ProtectedSearch({
    sync: async () => {
      synced = structuredClone(children);
    },
    getChildren: (path) =>
      new Promise((resolve, reject) => {
        const found = { children: synced[path] } as never;
        listings.push({ path, answer: (error) => (error === undefined ? resolve(found) : reject(error)) });
      }),
  });
  return { search, children, listings };
}

test('lists each parent once for a thousand creates', async () => {
  const { search, children, listings } = setUp();
  const marks = Array.from({ length: 1_000 }, (_, i) => markOf(i));
  children['/a'] = ['other', ...marks.slice(1).map((mark) => `${mark}x`)];
  const found = Promise.all([...marks.map((mark) => search.find('/a', mark)), search.find('/b', markOf(1))]);
  await nextTurn();
  expect(listings.map(({ path }) => path)).toEqual(['/a', '/b']);
  for (const { answer } of listings) answer();
  expect(await found).toEqual([undefined, ...children['/a'].slice(1), undefined]);
});

test.each([undefined, new Error('lost')])('gives those that come late one later listing, if the first ends with %s', async (error) => {
  const { search, children, listings } = setUp();
  const first = search.find('/a', markOf(0)).catch((reason) => reason);
  await nextTurn();
  children['/a'] = [`${markOf(1)}x`, `${markOf(2)}x`];
  const second = search.find('/a', markOf(1));
  await nextTurn();
  const third = search.find('/a', markOf(2));
  listings[0]?.answer(error);
  expect(await first).toBe(error);
  await nextTurn();
  expect(listings).toHaveLength(2);
  listings[1]?.answer();
  expect([await second, await third]).toEqual(children['/a']);
});
