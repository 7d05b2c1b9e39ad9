/**
 * Frees the pieces of a leader's snapshot while the application reads them. The garbage collector
 * comes too late: a server would hold its old state, all pieces and its new state at once.
 *
 * Invariant: a piece is freed only if it is a copy that was made here, and if nothing but the
 * application can still have it. A transport may share its own bytes with the sender.
 */
import { borrows, copyOfBytes } from '@quorate/protocol/internal';
import type { Input } from '../io.js';
import type { Snapshot, Storage } from '../storage.js';
import type { ReplicaOptions } from './replica-options.js';

/** A buffer of ES2024. Without `transfer`, the piece is left to the garbage collector. */
type Transferable = ArrayBufferLike & { transfer?(length: number): unknown };

/**
 * The size of the smallest snapshot whose pieces are freed. Once a process has detached any buffer,
 * V8 runs some loops over typed arrays several times as slowly, also those of an application.
 */
const SNAPSHOT_BYTES_MIN = 32 * 1024 * 1024;

export class ReceivedPieces {
  readonly #copies = new WeakSet<Uint8Array>();
  readonly #storage: Storage;
  readonly #optionsAllowFreeing: boolean;

  constructor({ quickRestart, copyBytes, onEffect }: ReplicaOptions, storage: Storage) {
    this.#storage = storage;
    // With `copyBytes`, the application gets other views. A user's `onEffect` may keep the pieces.
    this.#optionsAllowFreeing = quickRestart !== undefined && copyBytes === false && (onEffect === undefined || borrows(onEffect));
  }

  /** Returns the input for the core. If it has a piece that can be freed later, that is a copy. */
  withOwnPiece(input: Input): Input {
    if (input.type !== 'leaderMessage' || input.message.type !== 'PIECE') return input;
    if (!this.#optionsAllowFreeing || this.#storage.keepsNoPieces?.() !== true) return input;
    const bytes = copyOfBytes(input.message.bytes);
    this.#copies.add(bytes);
    return { ...input, message: { ...input.message, bytes } };
  }

  /** Returns the function that frees the copies in a snapshot. The store has written them. */
  freeingOf({ pieces }: Snapshot): (piece: Uint8Array) => void {
    const isLarge = pieces.reduce((bytes, { length }) => bytes + length, 0) >= SNAPSHOT_BYTES_MIN;
    return (piece) => {
      if (isLarge && this.#copies.delete(piece)) (piece.buffer as Transferable).transfer?.(0);
    };
  }
}
