import { Readable } from 'node:stream';
import { macrotask } from '@quorate/ports/internal';

/**
 * Returns a stream that makes one piece in each turn of the event loop. `Readable.from` would make
 * them all in one turn if its socket never fills.
 */
export function pieceStream(pieces: Iterable<string | Uint8Array>): Readable {
  async function* inTurns(): AsyncGenerator<string | Uint8Array> {
    for (const piece of pieces) {
      yield piece;
      await new Promise<void>((resolve) => macrotask(resolve));
    }
  }
  return Readable.from(inTurns(), { highWaterMark: 1 });
}
