/** Copies the parts, in order, into one new array. */
export function concatBytes(parts: readonly Uint8Array[]): Uint8Array {
  return concatInto(parts, (length) => new Uint8Array(length));
}

/** Copies the parts, in order, into the array that `roomFor` returns for their length. */
export function concatInto(parts: readonly Uint8Array[], roomFor: (length: number) => Uint8Array): Uint8Array {
  const bytes = roomFor(parts.reduce((length, part) => length + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}
