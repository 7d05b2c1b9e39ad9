import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { ReadableArray, type ReadableBytes, readable } from '../src/readable-bytes.js';

const text = fc.string({ unit: fc.constantFrom('a', 'b', 'ü', ':'), maxLength: 8 });
const position = fc.option(fc.oneof(fc.integer({ min: -12, max: 12 }), fc.constantFrom(1.5, Number.NaN)), { nil: undefined });
const sought = fc.oneof(
  text.map((whole) => whole.slice(0, 2)),
  text.map((whole) => Buffer.from(whole.slice(0, 2))),
  fc.constantFrom(97, 98, 256 + 97, 0),
);

describe.each<[string, (text: string) => ReadableBytes]>([
  ['a plain array with the methods', (text) => readable(new TextEncoder().encode(text))],
  ['a ReadableArray', (text) => new ReadableArray(Buffer.from(text)) as ReadableBytes],
])('%s', (_, make) => {
  function expectAsBuffer(whole: string, call: (bytes: ReadableBytes) => unknown): void {
    expect(call(make(whole))).toEqual(call(Buffer.from(whole) as never));
  }

  test('gives the text of its parts as a Buffer does', async () => {
    const property = fc.property(text, position, position, fc.constantFrom('utf8', 'hex', undefined), (whole, start, end, encoding) =>
      expectAsBuffer(whole, (bytes) => [
        bytes.toString(encoding, start, end),
        bytes.subarray(start, end).toString(encoding),
        bytes.slice(start).subarray(0, end).toString(encoding),
        String(bytes.filter((byte) => byte !== 97).map((byte) => byte & 0x7f)),
        JSON.stringify(bytes.subarray(start)),
      ]),
    );
    await fc.assert(property, { numRuns: 500 });
  });

  test('is searched as a Buffer is', async () => {
    const property = fc.property(text, sought, position, (whole, value, from) =>
      expectAsBuffer(whole, (bytes) => [bytes.includes(value, from), bytes.indexOf(value, from), bytes.lastIndexOf(value, from)]),
    );
    await fc.assert(property, { numRuns: 1_000 });
    expectAsBuffer('a:b', (bytes) => [bytes.indexOf('3A62', 0, 'hex'), bytes.indexOf('62', 'hex' as never)]);
  });

  test('leaves it to the engine to skip bytes that begin no match', () => {
    const bytes = make(`${'a'.repeat(100)}:b${'a'.repeat(100)}`);
    const spies = [vi.spyOn(Uint8Array.prototype, 'indexOf'), vi.spyOn(Uint8Array.prototype, 'lastIndexOf')];
    const found = [bytes.indexOf(':b'), bytes.lastIndexOf(58)];
    const calls = spies.map(({ mock }) => mock.calls.length);
    for (const spy of spies) spy.mockRestore();
    expect({ found, calls }).toEqual({ found: [100, 100], calls: [1, 1] });
  });

  test('refuses what it cannot do as a Buffer does', () => {
    expect(() => make('a').includes('YQ==', 0, 'base64' as never)).toThrow("must be 'utf8' or 'hex'");
    expect(() => make('a').includes(/a/ as never)).toThrow('searched only for a string');
  });

  test('is a Uint8Array to comparisons, and its slice is a copy', () => {
    const bytes = make('ab');
    bytes.slice(1).fill(0);
    expect(bytes).toStrictEqual(Uint8Array.of(97, 98));
    expect(structuredClone(bytes.slice(1))).toStrictEqual(Uint8Array.of(98));
  });
});
