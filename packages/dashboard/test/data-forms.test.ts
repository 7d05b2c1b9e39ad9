import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { editable, fromBase64, INDENTED_LENGTH_MAX, toBase64 } from '../browser/page/data-forms.js';
import { asJson } from '../browser/page/json-text.js';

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

test('JSON of one line is edited with indentation, and saved as one line', () => {
  const edited = (stored: string, change: (shown: string) => string): string => {
    const { text, toBytes } = editable(Buffer.from(stored));
    return Buffer.from(toBytes(change(text))).toString();
  };
  expect(editable(Buffer.from('{"a":1}')).text).toBe('{\n  "a": 1\n}');
  expect(edited('{"a":"x y","b":1}\r\n', (shown) => shown.replace('1', () => '"$&"'))).toBe('{"a":"x y","b":"$&"}\r\n');
  const linesAt = (length: number): number => editable(Buffer.from(`["${'x'.repeat(length - 4)}"]`)).text.split('\n').length;
  expect([linesAt(INDENTED_LENGTH_MAX), linesAt(INDENTED_LENGTH_MAX + 1)]).toEqual([3, 1]);
  expect(edited('{"a": 1} ', (shown) => shown)).toBe('{"a": 1} ');
  expect(edited('{\n\t"a": 1\n}', (shown) => shown.replace('1', '2'))).toBe('{\n\t"a": 2\n}');
  expect(edited('{"a":1}', () => 'no  JSON')).toBe('no  JSON');
});
