import { randomBytes } from 'node:crypto';
import { realClock, runtimeOf } from '@quorate/ports/internal';
import { crc32OfBytes, crc32OfPayload } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';

test("a payload has the same checksum with the platform's function and without it", async () => {
  const native = vi.fn(runtimeOf(realClock)?.nativeCrc32);
  const bytes = new Uint8Array(randomBytes(10_000));
  await fc.assert(
    fc.property(fc.integer(), fc.nat(100), fc.nat(bytes.length), (remainder, start, end) => {
      const payload = bytes.subarray(start, end);
      for (const each of [native, () => undefined, undefined])
        expect(crc32OfPayload(remainder, payload, each)).toBe(crc32OfBytes(remainder, payload));
    }),
  );
  expect(native).toHaveReturnedWith(expect.any(Number));
});
