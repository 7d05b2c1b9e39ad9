/**
 * The bytes of a snapshot (docs/reference/data-formats.md): three sections, which hold the header,
 * the ledger and the state. A section is pieces, each after its length as an int32, and then the
 * length −1.
 *
 * The header is `[format, name, version, hasCodec]`.
 */
import { concatBytes, JuteReader, JuteWriter } from '@quorate/protocol/internal';
import { MachineError } from '../machine-error.js';

const PIECE_BYTES_MAX = 64 * 1024;
const LENGTH_BYTES = 4;

/** Yields the bytes of sections, in pieces of at most 64 KiB. */
export function* writeSections(sections: readonly Iterable<Uint8Array>[]): Generator<Uint8Array> {
  const writer = new JuteWriter();
  for (const section of sections) {
    for (const piece of section) {
      writer.buffer(piece);
      if (writer.length >= PIECE_BYTES_MAX / 4) yield* cut(writer.finish());
    }
    writer.buffer(null);
  }
  yield* cut(writer.finish());
}

function* cut(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES_MAX) yield bytes.subarray(at, at + PIECE_BYTES_MAX);
}

/** Reads sections from bytes that may be split anywhere. */
export class SectionReader {
  readonly #pieces: readonly Uint8Array[];
  #index = 0;
  #offset = 0;

  constructor(pieces: readonly Uint8Array[]) {
    this.#pieces = pieces;
  }

  /** Yields the pieces of the next section, as they were written. */
  *section(): Generator<Uint8Array> {
    for (let length = this.#length(); length >= 0; length = this.#length()) yield this.#take(length);
  }

  /** Returns the bytes that have not been read. */
  rest(): readonly Uint8Array[] {
    return this.#pieces.slice(this.#index).map((piece, at) => (at === 0 ? piece.subarray(this.#offset) : piece));
  }

  #length(): number {
    return new JuteReader(this.#take(LENGTH_BYTES)).int();
  }

  #take(length: number): Uint8Array {
    const parts: Uint8Array[] = [];
    for (let left = length; left > 0;) {
      const piece = this.#pieces[this.#index];
      if (piece === undefined) throw new MachineError('WRONG_MACHINE', 'the snapshot is incomplete, or was not written by a machine');
      const part = piece.subarray(this.#offset, this.#offset + left);
      parts.push(part);
      left -= part.length;
      this.#offset += part.length;
      if (this.#offset < piece.length) continue;
      this.#index++;
      this.#offset = 0;
    }
    return parts.length === 1 ? (parts[0] as Uint8Array) : concatBytes(parts);
  }
}
