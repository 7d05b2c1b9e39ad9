import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { asJson, editable, fromBase64, toBase64 } from '../browser/page/data-forms.js';

test('JSON is indented as by JSON.stringify, but keeps what that would lose', async () => {
  const values = fc.array(fc.jsonValue({ maxDepth: 4 }));
  const property = fc.property(
    values,
    fc.nat(4),
    (value, indent) => asJson(JSON.stringify(value, null, indent)) === JSON.stringify(value, null, 2),
  );
  await fc.assert(property);
  expect(asJson('{"n":12345678901234567890,"n":1.0}')).toBe('{\n  "n": 12345678901234567890,\n  "n": 1.0\n}');
  expect([asJson('5'), asJson('{broken')]).toEqual([undefined, undefined]);
  expect(asJson('['.repeat(2_000) + ']'.repeat(2_000))?.length).toBeLessThan(200_000);
});

test('data that passes through the editor unchanged keeps every byte', async () => {
  const text = fc.string({ unit: fc.constantFrom('a', 'ä', '😀', '\n', '\r', '\r\n', '\t', '\0', '\ufeff') });
  const bytes = fc.oneof(
    fc.uint8Array(),
    text.map((string) => new TextEncoder().encode(string)),
  );
  const property = fc.property(bytes, (data) => {
    const field = editable(fromBase64(toBase64(data)));
    expect(field.text).not.toContain('\r');
    expect(field.toBytes(field.text)).toEqual(data);
  });
  await fc.assert(property, { numRuns: 500 });
  expect(() => editable(Uint8Array.of(0)).toBytes('0a 1')).toThrow('two hexadecimal digits');
});
