import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { concatBytes, JuteWriter, LENT_BYTES_MIN, LentPieces } from '../src/internal.js';

const length = fc.oneof(fc.nat(10), fc.integer({ min: LENT_BYTES_MIN - 1, max: LENT_BYTES_MIN + 1 }));
const frames = fc.array(fc.array(fc.record({ length, isLasting: fc.boolean() }), { maxLength: 4 }), { maxLength: 5 });

test('frames with lent pieces have the bytes of frames with copies, and only large pieces are lent', async () => {
  const lent = new LentPieces();
  const [lending, copying] = [Object.assign(new JuteWriter(), { lent }), new JuteWriter()];
  await fc.assert(
    fc.property(frames, (drawn) => {
      const large: Uint8Array[] = [];
      for (const frame of drawn) {
        const pieces = frame.map((piece, index) => ({ ...piece, bytes: new Uint8Array(piece.length).fill(index + 1) }));
        for (const { isLasting, bytes } of pieces) if (isLasting && bytes.length >= LENT_BYTES_MIN) large.push(bytes);
        for (const writer of [lending, copying]) {
          const at = writer.beginLength();
          for (const { isLasting, bytes } of pieces) writer[isLasting ? 'lasting' : 'raw'](bytes);
          writer.endLength(at);
        }
      }
      const written = lending.take();
      const parts = lent.takeAmong(written);
      expect(parts.filter(({ buffer }) => buffer !== written.buffer).map((part) => large.indexOf(part))).toEqual([...large.keys()]);
      expect(Buffer.compare(concatBytes(parts), copying.take())).toBe(0);
    }),
  );
});
