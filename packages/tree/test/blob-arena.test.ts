import fc from 'fast-check';
import { expect, test } from 'vitest';
import { BlobArena, type BlobOwners, NO_BLOB } from '../src/blob-arena.js';

/** Sizes up to 128 KiB, spread evenly over the orders of magnitude. */
const size = fc.integer({ min: 0, max: 17 }).chain((bits) => fc.nat((1 << bits) - 1));

const step = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('put' as const), owner: fc.nat(15), bytes: size }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('remove' as const), owner: fc.nat(15), bytes: fc.constant(0) }) },
);

function ownersOf(places: Map<number, number>): BlobOwners {
  return {
    blobOf: (owner) => places.get(owner) ?? NO_BLOB,
    lacksBlob: (owner) => !places.has(owner),
    moveBlob: (owner, to) => places.set(owner, to),
  };
}

test.each([
  [undefined, undefined],
  [4096, undefined],
  [128, undefined],
  [4096, 2],
  [128, 1],
])('blobs of every size read back unchanged, also when packed and adopted (chunkBytes %s, chunksMax %s)', (chunkBytes, chunksMax) => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
      const places = new Map<number, number>();
      const arena = new BlobArena(ownersOf(places), chunkBytes, chunksMax);
      const written = new Map<number, Uint8Array>();
      steps.forEach(({ kind, owner, bytes }, index) => {
        const old = places.get(owner);
        if (kind === 'remove') {
          places.delete(owner);
          written.delete(owner);
          if (old !== undefined) arena.free(old);
          return;
        }
        const data = new Uint8Array(bytes).fill(index + 1);
        if (old === undefined) places.set(owner, arena.add(owner, `/${owner}`, 1, data));
        else arena.replaceData(owner, data);
        written.set(owner, data);
      });
      const packed = [...arena.pack()];
      expect(packed.map(({ length }) => length)).toEqual(arena.packedLengths());
      const adopted = new Map<number, number>();
      const copy = new BlobArena(ownersOf(adopted), 4096, chunksMax);
      for (const bytes of packed) expect(copy.adopt(bytes)).toBe(true);
      expect(adopted.size).toBe(written.size);
      for (const [owner, data] of written) {
        expect(Buffer.compare(copy.data(adopted.get(owner) as number) as Uint8Array, data)).toBe(0);
        const blob = places.get(owner) as number;
        expect(arena.name(blob)).toBe(String(owner));
        expect(Buffer.compare(arena.data(blob) as Uint8Array, data)).toBe(0);
      }
    }),
  );
});

test('there may be more large values than chunks', () => {
  const places: number[] = [];
  const owners = {
    blobOf: (owner: number) => places[owner] ?? NO_BLOB,
    lacksBlob: () => false,
    moveBlob: (owner: number, to: number) => void (places[owner] = to),
  };
  const arena = new BlobArena(owners, 16);
  const count = 300_000;
  for (let owner = 0; owner < count; owner++) places.push(arena.add(owner, '/a', 1, Uint8Array.of(owner, owner >> 8, owner >> 16)));
  const isWrong = (owner: number): boolean => {
    const data = arena.data(places[owner] as number) as Uint8Array;
    return ((data[0] as number) | ((data[1] as number) << 8) | ((data[2] as number) << 16)) !== owner;
  };
  expect(places.findIndex((_place, owner) => isWrong(owner))).toBe(-1);
});
