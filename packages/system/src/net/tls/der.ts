/** Splits DER, the encoding of certificates and keys (ITU-T X.690). */

/** One element of DER. */
export interface Element {
  readonly tag: number;
  readonly content: Uint8Array;
  /** Tag, length and content. */
  readonly whole: Uint8Array;
}

/** Splits `bytes` into consecutive DER elements. */
export function elements(bytes: Uint8Array | undefined): readonly Element[] {
  if (bytes === undefined) throw new RangeError('an element of DER is missing');
  const all: Element[] = [];
  for (let at = 0; at < bytes.length;) {
    const short = bytes[at + 1] ?? 0;
    const count = short < 0x80 ? 0 : short & 0x7f;
    let length = count === 0 ? short : 0;
    for (let i = 0; i < count; i++) length = length * 256 + (bytes[at + 2 + i] ?? 0);
    const begin = at + 2 + count;
    if (begin + length > bytes.length) throw new RangeError('an element of DER ends before its length');
    all.push({ tag: bytes[at] as number, content: bytes.subarray(begin, begin + length), whole: bytes.subarray(at, begin + length) });
    at = begin + length;
  }
  return all;
}
