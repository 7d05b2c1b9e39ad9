import * as fc from 'fast-check';

/** The code points that UTF-8 encodes in one to four bytes. It cannot encode surrogates. */
const codePoint = fc.oneof(
  fc.integer({ min: 0, max: 0x7f }),
  fc.integer({ min: 0x80, max: 0x7ff }),
  fc.integer({ min: 0x800, max: 0xd7ff }),
  fc.integer({ min: 0xe000, max: 0xffff }),
  fc.integer({ min: 0x1_0000, max: 0x10_ffff }),
);

/**
 * Returns an arbitrary of well-formed text. `fc.string({ unit: 'binary' })` would first spend a
 * second on a table of all code points.
 */
export function unicodeText(length: fc.ArrayConstraints = {}): fc.Arbitrary<string> {
  return fc.array(codePoint, length).map((points) => String.fromCodePoint(...points));
}
