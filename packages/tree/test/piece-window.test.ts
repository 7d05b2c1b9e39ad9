import { JuteWriter, ProtocolError } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PieceReader } from '../src/piece-reader.js';
import { PieceWindow } from '../src/piece-window.js';

function encoded(records: readonly Uint8Array[]): Uint8Array {
  const writer = new JuteWriter();
  for (const record of records) writer.buffer(record);
  return writer.finish();
}

function windowOver(bytes: Uint8Array, pieceBytes: number, windowBytes?: number): PieceWindow {
  const length = Math.ceil(bytes.length / pieceBytes);
  return new PieceWindow(
    new PieceReader(Array.from({ length }, (_, i) => bytes.subarray(i * pieceBytes, (i + 1) * pieceBytes))),
    windowBytes,
  );
}

const records = fc.array(fc.oneof(fc.uint8Array({ maxLength: 5 }), fc.uint8Array({ maxLength: 300, size: 'max' })), { minLength: 1 });
const size = fc.integer({ min: 1, max: 100 });

test('reads the same records, whatever the sizes of the pieces and of the window', async () => {
  await fc.assert(
    fc.property(records, size, size, (all, pieceBytes, windowBytes) => {
      const input = windowOver(encoded(all), pieceBytes, windowBytes);
      expect(all.map(() => input.read((reader) => reader.buffer())?.slice())).toEqual(all);
      input.finish();
    }),
  );
});

test('refuses a missing byte and a further one', async () => {
  await fc.assert(
    fc.property(records, size, size, fc.boolean(), (all, pieceBytes, windowBytes, isCut) => {
      const bytes = encoded(all);
      const input = windowOver(isCut ? bytes.subarray(0, -1) : Uint8Array.of(...bytes, 0), pieceBytes, windowBytes);
      expect(() => {
        for (let left = all.length; left > 0; left--) input.read((reader) => reader.buffer());
        input.finish();
      }).toThrow(ProtocolError);
    }),
  );
});

test.each([
  { recordBytes: 500_000, arrayBytesMax: 2 ** 20 },
  { recordBytes: 1_100_000, arrayBytesMax: 4 * 2 ** 20 },
])('reads 20 records of $recordBytes bytes through one array of $arrayBytesMax', ({ recordBytes, arrayBytesMax }) => {
  const input = windowOver(encoded(Array(20).fill(new Uint8Array(recordBytes))), 65_536);
  const arrays = new Set(Array.from({ length: 20 }, () => input.read((reader) => reader.buffer())?.buffer));
  expect([...arrays].map((array) => array?.byteLength)).toEqual([arrayBytesMax]);
});

test('refuses a further byte just behind the window', () => {
  const input = windowOver(new Uint8Array(5), 5, 4);
  input.read((reader) => reader.int());
  expect(() => input.finish()).toThrow(ProtocolError);
});
