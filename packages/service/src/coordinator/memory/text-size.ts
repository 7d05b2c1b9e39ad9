/** Frozen: version 2 of a queue and of a limiter decide by this, however V8 stores a text. */

/** A character beyond Latin-1. With one of them, each character of a text takes two bytes. */
const WIDE = /[\u0100-\uffff]/;

export function bytesOfText(text: string): number {
  return text.length * (WIDE.test(text) ? 2 : 1);
}
