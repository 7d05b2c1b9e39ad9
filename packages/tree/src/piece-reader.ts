/** Reads bytes that come in pieces, without joining the pieces first. */
import { JuteReader, ProtocolError, type Steps } from '@quorate/protocol/internal';

/** The number of bytes that `rest` copies in one step. */
const STEP_BYTES = 256 * 1024;

export class PieceReader {
  /** The number of bytes that have not been read. */
  remaining = 0;
  private readonly pieces: readonly Uint8Array[];
  private index = 0;
  /** The offset of the next byte in the piece at `index`. */
  private at = 0;
  /** The index of the last piece of which `bytes` has returned a view. */
  private lentIndex = -1;
  private readonly free: ((piece: Uint8Array) => void) | undefined;

  /**
   * @param pieces bytes that never change.
   * @param free called with each piece that was read to its end, if no view of it was returned.
   */
  constructor(pieces: readonly Uint8Array[], free?: (piece: Uint8Array) => void) {
    this.free = free;
    this.pieces = pieces.filter(({ length }) => length > 0);
    for (const { length } of pieces) this.remaining += length;
  }

  /** Reads an int32 as jute has it. */
  int(): number {
    return new JuteReader(this.bytes(4)).int();
  }

  /**
   * Reads bytes. They are copied only if they lie in several pieces.
   *
   * @throws ProtocolError if fewer are left.
   */
  bytes(length: number): Uint8Array {
    if (length < 0 || length > this.remaining)
      throw new ProtocolError('BAD_VALUE', `the snapshot ends too early: ${length} bytes are needed, and ${this.remaining} are left`);
    if (length > 0 && length <= this.leftInPiece) {
      this.lentIndex = this.index;
      return this.fromPiece(length);
    }
    const bytes = new Uint8Array(length);
    this.fill(bytes);
    return bytes;
  }

  /** Reads all remaining bytes, in steps. */
  *rest(): Steps<Uint8Array> {
    if (this.remaining === this.leftInPiece) return this.bytes(this.remaining);
    const bytes = new Uint8Array(this.remaining);
    for (let at = 0; at < bytes.length; at += STEP_BYTES) {
      this.fill(bytes.subarray(at, at + STEP_BYTES));
      yield;
    }
    return bytes;
  }

  private get leftInPiece(): number {
    return (this.pieces[this.index]?.length ?? 0) - this.at;
  }

  /** Reads as many bytes as the array has. So many must be left. */
  fill(bytes: Uint8Array): void {
    for (let filled = 0; filled < bytes.length;) {
      const { index } = this;
      const part = this.fromPiece(Math.min(bytes.length - filled, this.leftInPiece));
      bytes.set(part, filled);
      filled += part.length;
      if (this.index > index && index !== this.lentIndex) this.free?.(this.pieces[index] as Uint8Array);
    }
  }

  private fromPiece(length: number): Uint8Array {
    const piece = this.pieces[this.index] as Uint8Array;
    // A piece may be Node's Buffer, whose `slice` makes no copy. So `subarray` will not do.
    const bytes = new Uint8Array(piece.buffer, piece.byteOffset + this.at, length);
    this.remaining -= length;
    this.at += length;
    if (this.at === piece.length) {
      this.index++;
      this.at = 0;
    }
    return bytes;
  }
}
