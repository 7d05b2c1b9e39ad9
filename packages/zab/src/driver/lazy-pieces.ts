/** The treatment of the pieces of a snapshot on their way to a store or a learner. */
export interface PieceHandler {
  /** Returns the bytes to pass on. */
  onPiece(piece: Uint8Array): Uint8Array;
  /** Runs before the reader learns of the end. So an exception leaves the snapshot unfinished. */
  onEnd(): void;
  /** Reports an exception that the reader gets too, but might swallow. */
  onError(error: Error): void;
}

/**
 * The pieces of a snapshot that are made while more txns are delivered. The first is taken at once,
 * because the body of a generator begins only then.
 */
export class LazyPieces implements IterableIterator<Uint8Array> {
  readonly #source: Iterator<Uint8Array>;
  readonly #handler: PieceHandler;
  #first: IteratorResult<Uint8Array> | undefined;
  #stage: 'OPEN' | 'ENDED' | 'ABANDONED' = 'OPEN';

  constructor(pieces: Iterable<Uint8Array>, handler: PieceHandler) {
    this.#source = pieces[Symbol.iterator]();
    this.#handler = handler;
    this.#first = this.#read();
  }

  [Symbol.iterator](): this {
    return this;
  }

  next(): IteratorResult<Uint8Array> {
    try {
      // A reader must never take the end of an abandoned snapshot for that of a whole one.
      if (this.#stage === 'ABANDONED')
        throw new TypeError('the pieces of a snapshot were read too late: saveSnapshot must read them before it calls done');
      const result = this.#first ?? this.#read();
      this.#first = undefined;
      return result;
    } catch (error) {
      this.#handler.onError(error as Error);
      this.return();
      throw error;
    }
  }

  return(): IteratorResult<Uint8Array> {
    if (this.#stage === 'OPEN') {
      this.#stage = 'ABANDONED';
      this.#source.return?.();
    }
    return { done: true, value: undefined };
  }

  #read(): IteratorResult<Uint8Array> {
    const result = this.#source.next();
    if (result.done !== true) return { done: false, value: this.#handler.onPiece(result.value) };
    this.#handler.onEnd();
    this.#stage = 'ENDED';
    return result;
  }
}
