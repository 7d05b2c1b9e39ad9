import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodePage, encodePage, formatCursor, pagePath, parseCursor, parsePagePath } from '../src/changes.js';
import { isWithin } from '../src/path.js';
import { isProtocolError } from '../src/protocol-error.js';

const cursors = fc
  .tuple(fc.maxSafeNat(), fc.maxSafeNat(), fc.maxSafeInteger())
  .filter(([a, b]) => a !== b)
  .map(([a, b, time]) => ({ before: Math.min(a, b), zxid: Math.max(a, b), time }) as NonNullable<ReturnType<typeof parseCursor>>);
const paths = fc.array(fc.constantFrom('a', 'NOW', '1.2.3.4', 'ü ä')).map((names) => `/${names.join('/')}`);
const changes = fc.oneof(
  fc.record({ type: fc.constant('DELETED' as const), path: paths }),
  fc.record({ type: fc.constantFrom('CREATED', 'CHANGED'), path: paths, data: fc.option(fc.uint8Array()), version: fc.integer() }),
);
const pages = fc.record({
  items: fc.array(fc.record({ cursor: cursors, changes: fc.array(changes) })),
  end: cursors,
  hasMore: fc.boolean(),
});

test('a cursor that users have stored stays readable', () => {
  expect(parseCursor('1.4294967297.8589934593.1577836800000')).toEqual({ before: 0x1_0000_0001, zxid: 0x2_0000_0001, time: 1577836800000 });
});

test.each(['', 'now', '2.1.2.3', '1.2.2.3', '1.1.2', '1.1.2.3\n', '1.1.9007199254740993.3'])('%j is no cursor', (text) => {
  expect(parseCursor(text)).toBeUndefined();
});

test('a page of many of the smallest items and changes is read', () => {
  const cursor = parseCursor('1.1.2.3') as NonNullable<ReturnType<typeof parseCursor>>;
  const smallest = Array(100).fill({ type: 'DELETED', path: '/' });
  for (const items of [Array(100).fill({ cursor, changes: [] }), [{ cursor, changes: smallest }]])
    expect(decodePage(encodePage({ items, end: cursor, hasMore: false }))).toEqual({ items, end: cursor, hasMore: false });
});

test('the path of a page has its cursor and its subtree', async () => {
  await fc.assert(
    fc.property(fc.oneof(cursors, fc.constant('NOW' as const)), paths, (after, root) => {
      expect(parsePagePath(pagePath(root, after))).toEqual({ root, after });
      if (after !== 'NOW') expect(parseCursor(formatCursor(after))).toEqual(after);
    }),
  );
});

test('a page is decoded as it was, and one that is cut short is refused', async () => {
  await fc.assert(
    fc.property(pages, fc.nat(), (page, cut) => {
      const bytes = encodePage(page);
      expect(decodePage(bytes)).toEqual(page);
      expect(() => decodePage(bytes.subarray(0, cut % bytes.length))).toThrow(expect.toSatisfy(isProtocolError));
    }),
  );
});

test('a path is within its ancestors and itself', () => {
  const roots = ['/', '/orders', '/orders/1', '/order', '/orders/12', '/orders/1/a'];
  expect(roots.filter((root) => isWithin(root, '/orders/1'))).toEqual(['/', '/orders', '/orders/1']);
});
