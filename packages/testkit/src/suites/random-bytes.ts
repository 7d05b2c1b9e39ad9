import type { Random } from '@quorate/ports';

/** Returns random bytes as a view into a larger buffer, as decoders and Node's pool produce. */
export function randomBytes(random: Random, length: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(length + 4));
  for (let at = 0; at <= length; at += 4) view.setUint32(at, random.uint32());
  return new Uint8Array(view.buffer, 1, length);
}

/** Returns payloads of up to 7 bytes. Among many, some are empty and some are equal. */
export function randomPayloads(random: Random, count: number): Uint8Array[] {
  const bytes = randomBytes(random, 8 * count);
  return Array.from({ length: count }, (_, i) => bytes.subarray(8 * i, 8 * i + (random.uint32() % 8)));
}
