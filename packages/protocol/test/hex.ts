/** Parses hexadecimal pieces. Spaces are ignored, so they can separate fields. */
export function hex(...pieces: string[]): Uint8Array {
  const digits = pieces.join('').replaceAll(/\s/g, '');
  if (digits.length % 2 !== 0) throw new Error('half a byte');
  return Uint8Array.from({ length: digits.length / 2 }, (_, index) => Number.parseInt(digits.slice(index * 2, index * 2 + 2), 16));
}

/** Returns the hexadecimal digits of bytes. */
export function toHex(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Checks the length of a frame and returns its body. */
export function bodyOf(frame: Uint8Array): Uint8Array {
  const length = new DataView(frame.buffer, frame.byteOffset).getInt32(0);
  if (length !== frame.length - 4) throw new Error(`a frame of ${frame.length} bytes has the length ${length}`);
  return frame.slice(4);
}

/** Compares large arrays, for which `toEqual` would take seconds. */
export function sameBytes(a: Uint8Array | undefined, b: Uint8Array): boolean {
  return a !== undefined && Buffer.compare(a, b) === 0;
}
