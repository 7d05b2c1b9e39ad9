import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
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
])('blobs of every size read back unchanged, also when packed and adopted (chunkBytes %s, chunksMax %s)', async (chunkBytes, chunksMax) => {
  await fc.assert(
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

/** Returns an arena with one znode, and the array in which its data lie, without lending that. */
function withOne(length: number) {
  const places = new Map<number, number>();
  const arena = new BlobArena(ownersOf(places));
  places.set(0, arena.add(0, '/a', 1, filled(length, 1)));
  const place = (): number => places.get(0) as number;
  const where = () => {
    const { buffer, byteOffset } = arena.nameBytes(place());
    return { buffer, byteOffset };
  };
  const first = where();
  return { arena, places, place, hasMoved: () => where().buffer !== first.buffer || where().byteOffset !== first.byteOffset };
}

function filled(length: number, byte: number): Uint8Array {
  return new Uint8Array(length).fill(byte);
}

test.each([
  [100, 100, false],
  [100, 98, false],
  [100, 102, true],
  [100, 97, true],
  // The length takes a further byte.
  [126, 127, true],
  [64_000, 64_003, false],
  [64_000, 64_004, true],
  [64_000, 63_000, false],
  [64_000, 62_999, true],
])('unread data of %i bytes are replaced by %i (elsewhere: %s)', (before, after, moves) => {
  const { arena, place, hasMoved } = withOne(before);
  arena.replaceData(0, filled(after, 2));
  expect(hasMoved()).toBe(moves);
  expect(Buffer.compare(arena.data(place()) as Uint8Array, filled(after, 2))).toBe(0);
  // No byte of the old data is left in the padding.
  expect(Buffer.concat([...arena.pack()]).equals(Buffer.concat([...packedFresh(after)]))).toBe(true);
});

function packedFresh(length: number): Iterable<Uint8Array> {
  const places = new Map<number, number>();
  const arena = new BlobArena(ownersOf(places));
  places.set(0, arena.add(0, '/a', 1, filled(length, 2)));
  return arena.pack();
}

test('data that shrink step by step do not keep their first array', () => {
  const { arena, hasMoved } = withOne(64_000);
  for (const length of [63_400, 62_800]) arena.replaceData(0, filled(length, 2));
  expect(hasMoved()).toBe(true);
});

describe.each([100, 100_000])('lent data of %i bytes never change', (length) => {
  const isUnchanged = (bytes: Uint8Array | null): boolean => Buffer.compare(bytes as Uint8Array, filled(length, 1)) === 0;

  test('after a read', () => {
    const { arena, place } = withOne(length);
    const read = arena.data(place());
    arena.replaceData(0, filled(length, 2));
    expect(isUnchanged(read)).toBe(true);
  });

  test('in a frozen arena', () => {
    const { arena, places, place } = withOne(length);
    const [frozen, placeThen] = [arena.freeze(ownersOf(new Map(places))), place()];
    arena.replaceData(0, filled(length, 2));
    expect(isUnchanged(frozen.data(placeThen))).toBe(true);
  });

  test.each(['packed', 'adopted'])('in arrays that were %s', (way) => {
    const { arena } = withOne(length);
    const packed = [...arena.pack()];
    const before = Buffer.concat(packed);
    const copy = new BlobArena(ownersOf(new Map()));
    for (const bytes of packed) copy.adopt(bytes);
    (way === 'packed' ? arena : copy).replaceData(0, filled(length, 2));
    expect(Buffer.concat(packed).equals(before)).toBe(true);
  });
});
