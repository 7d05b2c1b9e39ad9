import { readSync } from 'node:fs';

/** Returns up to `length` bytes of a file from `offset` on. */
export function readAt(descriptor: number, offset: number, length: number): Uint8Array {
  const bytes = new Uint8Array(Math.max(0, length));
  let filled = 0;
  for (let count = 1; count > 0 && filled < bytes.length; filled += count)
    count = readSync(descriptor, bytes, filled, bytes.length - filled, offset + filled);
  return bytes.subarray(0, filled);
}
