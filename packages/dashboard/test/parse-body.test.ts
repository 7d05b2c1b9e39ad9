import fc from 'fast-check';
import { expect, test } from 'vitest';
import { PIECE_BYTES_MAX, PIECE_VALUES_MAX, parseBody } from '../src/http/parse-body.js';
import { LazyList } from '../src/tree/lazy-list.js';

/** Parses a text and all of its lists, and returns it as `JSON.stringify` writes it. */
async function rewritten(text: string): Promise<string> {
  return JSON.stringify(await parseBody(Buffer.from(text)), (_, value) =>
    value instanceof LazyList ? Array.from({ length: value.length }, (_item, index) => value.at(index)) : value,
  );
}

const bodies = fc
  .tuple(fc.array(fc.jsonValue({ maxDepth: 2 })), fc.jsonValue({ maxDepth: 3 }), fc.nat(2))
  .map(([znodes, other, indent]) => JSON.stringify({ other, subtree: { znodes, '"[\\': ['],\\', 'ж'] } }, null, indent));

test('any JSON has the value that JSON.parse gives', () =>
  fc.assert(fc.asyncProperty(bodies, async (text) => void expect(await rewritten(text)).toBe(JSON.stringify(JSON.parse(text))))));

test('a damaged text is refused if JSON.parse refuses it', () => {
  const property = fc.asyncProperty(bodies, fc.nat(), fc.constantFrom('', ...'[]{},"\\'), async (whole, position, put) => {
    const text = whole.slice(0, position % whole.length) + put + whole.slice((position % whole.length) + 1);
    const expected = await Promise.resolve(text)
      .then(JSON.parse)
      .then(JSON.stringify, () => 'BAD_REQUEST');
    expect(await rewritten(text).catch(({ code }) => code)).toBe(expected);
  });
  return fc.assert(property, { numRuns: 500 });
});

test.each([
  ['values', () => `[${'0,'.repeat(PIECE_VALUES_MAX)}0]`],
  ['bytes', () => `"${'x'.repeat(PIECE_BYTES_MAX)}"`],
])('too many %s are refused, in a znode and beside the znodes', async (_, value) => {
  for (const text of [`{"a":${value()}}`, `{"subtree":{"znodes":[${value()}]}}`])
    await expect(rewritten(text)).rejects.toMatchObject({ code: 'TOO_LARGE' });
});
