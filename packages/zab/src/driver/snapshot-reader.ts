import { CUT_BYTES_MAX, type Zxid } from '@quorate/protocol/internal';

const NOTHING = new Uint8Array(0);

/** The size to which a larger piece is cut, so that it fits in a message and delays no PING. */
const PIECE_BYTES_MAX = CUT_BYTES_MAX;

/** Reads a snapshot piece by piece. It reads one piece ahead to recognize the last. */
export class SnapshotReader {
  readonly zxid: Zxid;
  readonly #pieces: Iterator<Uint8Array>;
  /** The piece that the next `read` returns. */
  #ahead: Uint8Array | undefined;

  constructor(zxid: Zxid, pieces: Iterable<Uint8Array>) {
    this.zxid = zxid;
    this.#pieces = pieces[Symbol.iterator]();
    this.#ahead = this.#next();
  }

  /** Returns the next piece; an empty snapshot has one empty piece. Do not read past the last. */
  read(): { readonly bytes: Uint8Array; readonly last: boolean } {
    const piece = this.#ahead ?? NOTHING;
    const fits = piece.length <= PIECE_BYTES_MAX;
    this.#ahead = fits ? this.#next() : piece.subarray(PIECE_BYTES_MAX);
    return { bytes: fits ? piece : piece.subarray(0, PIECE_BYTES_MAX), last: this.#ahead === undefined };
  }

  /** Abandons the remaining pieces. */
  close(): void {
    this.#pieces.return?.();
  }

  #next(): Uint8Array | undefined {
    const { done, value } = this.#pieces.next();
    return done === true ? undefined : (value as Uint8Array);
  }
}
