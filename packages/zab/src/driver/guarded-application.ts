/**
 * The calls of an application that carry its state. They must finish before they return, and the
 * bytes that cross them must not be shared: a store or a channel holds bytes for a long time.
 */
import type { Zxid } from '@quorate/protocol';
import type { Application } from '../application.js';
import type { Run } from '../log.js';
import { checkBytes, typeName } from './arguments.js';

export class GuardedApplication {
  readonly #application: Application;
  readonly #copies: boolean;

  /** @throws TypeError if a method that carries the state is async. */
  constructor(application: Application, copies: boolean) {
    for (const name of ['deliver', 'snapshot', 'restore'] as const)
      if (typeName(application[name]).startsWith('Async')) throw asyncError(name);
    this.#application = application;
    this.#copies = copies;
  }

  deliver(run: Run): void {
    checkFinished('deliver', this.#application.deliver(run));
  }

  restore(pieces: readonly Uint8Array[], zxid: Zxid): void {
    const own = pieces.map((piece) => this.copy(piece));
    checkFinished('restore', this.#application.restore(own, zxid));
  }

  snapshot(): Iterable<Uint8Array> {
    const pieces = this.#application.snapshot();
    checkFinished('snapshot', pieces);
    if (!this.#copies) return pieces;
    // An array may hold the live state, which the next txn changes.
    if (Array.isArray(pieces)) return pieces.map((piece) => this.#copyPiece(piece));
    return { [Symbol.iterator]: () => this.#copyEach(pieces[Symbol.iterator]()) };
  }

  /** Returns bytes that the application's later changes do not reach. */
  copy(bytes: Uint8Array): Uint8Array {
    // The `slice` of Node's Buffer makes no copy.
    return this.#copies ? Uint8Array.prototype.slice.call(bytes) : bytes;
  }

  /** Wraps an iterator. A generator would not pass on a `return` before its first `next`. */
  #copyEach(pieces: Iterator<Uint8Array>): Iterator<Uint8Array> {
    return {
      next: () => {
        const result = pieces.next();
        return result.done === true ? result : { value: this.#copyPiece(result.value) };
      },
      return: () => pieces.return?.() ?? { done: true, value: undefined },
    };
  }

  #copyPiece(piece: Uint8Array): Uint8Array {
    checkBytes('each piece of a snapshot', piece);
    return this.copy(piece);
  }
}

function checkFinished(name: string, result: unknown): void {
  if (typeof (result as { readonly then?: unknown } | null | undefined)?.then === 'function') throw asyncError(name);
}

function asyncError(name: string): TypeError {
  return new TypeError(`${name} must not be async or return a promise: the replica goes on at once, and would save an unfinished state`);
}
