/** Reads a script for the shell. `readline` would keep a thousand lines, of any length. */
import type { Readable } from 'node:stream';

/** The length of the longest line. The data of a znode fit, even with each character escaped. */
export const LINE_LENGTH_MAX = 4 * 2 ** 20;

/**
 * Yields the lines of a stream, and reads on only when the next one is wanted. A line that is too
 * long is cut soon after the limit. The lines end when the stream does, or is destroyed.
 */
export async function* linesOf(input: Readable): AsyncGenerator<string> {
  let line = '';
  try {
    for await (const chunk of input.setEncoding('utf8') as AsyncIterable<string>) {
      for (const [index, piece] of chunk.split(/[\r\n]/).entries()) {
        if (index > 0) {
          yield line;
          line = '';
        }
        if (line.length <= LINE_LENGTH_MAX) line += piece;
      }
    }
    yield line;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  }
}
