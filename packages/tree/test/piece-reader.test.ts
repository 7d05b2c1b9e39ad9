import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { PieceReader } from '../src/piece-reader.js';

test('frees each piece once it has copied all of it', () => {
  const freed: number[][] = [];
  const input = new PieceReader([Uint8Array.of(1, 2), Uint8Array.of(3, 4)], (piece) => freed.push([...piece]));
  input.fill(new Uint8Array(3));
  expect(freed).toEqual([[1, 2]]);
  input.fill(new Uint8Array(1));
  expect(freed).toHaveLength(2);
});

test('frees no piece of which it has returned a view', async () => {
  const lengths = fc.array(fc.nat(8), { maxLength: 30 });
  await fc.assert(
    fc.property(lengths, lengths, (pieceLengths, readLengths) => {
      const pieces = pieceLengths.map((length) => new Uint8Array(length).fill(1));
      const input = new PieceReader(pieces, (piece) => piece.fill(0));
      const read = readLengths.map((length) => input.bytes(Math.min(length, input.remaining)));
      expect(read.flatMap((bytes) => [...bytes])).not.toContain(0);
    }),
  );
});
