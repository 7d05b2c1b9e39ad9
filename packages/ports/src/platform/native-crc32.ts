/** The CRC-32 of Node's zlib, which is about twice as fast as one in JavaScript. */
import { platform } from './platform.js';

type Crc32 = (bytes: Uint8Array, checksum: number) => number;

/**
 * Makes a function that continues a checksum, or returns undefined if the platform cannot. It loads
 * zlib on its first call, because most processes never see a large value.
 */
export function createNativeCrc32(): (bytes: Uint8Array, checksum: number) => number | undefined {
  let loaded: { readonly crc32: Crc32 | undefined } | undefined;
  return (bytes, checksum) => {
    loaded ??= { crc32: load() };
    return loaded.crc32?.(bytes, checksum);
  };
}

/** Tries the function first, because other runtimes imitate it and its results go to the disk. */
function load(): Crc32 | undefined {
  try {
    const zlib = platform.process?.getBuiltinModule?.('node:zlib') as { readonly crc32?: Crc32 } | undefined;
    const crc32 = zlib?.crc32;
    // The checksum of "1234", continued by a view of "56789", is the check value of CRC-32.
    const view = Uint8Array.of(0, 0x35, 0x36, 0x37, 0x38, 0x39, 0).subarray(1, -1);
    return crc32?.(view, 0x9be3_e0a3) === 0xcbf4_3926 ? crc32 : undefined;
  } catch {
    return undefined;
  }
}
