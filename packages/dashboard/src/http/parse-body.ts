/**
 * Parses a JSON body in bounded pieces. `JSON.parse` may need thirty times a text's size, so a scan
 * of the bytes counts first. A list at the second level, such as `subtree.znodes`, becomes a
 * `LazyList`. Each of its items is one piece, and the rest of the body is another.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { ApiError, badRequest } from '../api-error.js';
import { LazyList } from '../tree/lazy-list.js';

/** The largest piece. JSON may need six bytes for one of a znode's data. */
export const PIECE_BYTES_MAX = 8 * 2 ** 20;

/** The most values in a piece. The largest ACL that fits in a request has fewer. */
export const PIECE_VALUES_MAX = 250_000;

/** The most items of all lists. A part of a large export may have the `nullData` of the whole. */
const ITEMS_MAX = 1_200_000;
const LISTS_MAX = 100;
const LIST_DEPTH = 2;
const BYTES_PER_TURN = 2 ** 20;

const [QUOTE, BACKSLASH, COMMA, OPEN_LIST, CLOSE_LIST, OPEN_OBJECT, CLOSE_OBJECT] = Buffer.from('"\\,[]{}');
const UTF_8 = new TextDecoder('utf-8', { fatal: true });

/** @throws ApiError TOO_LARGE or BAD_REQUEST. So does `at` of a list, for a fault in that item. */
export async function parseBody(bytes: Uint8Array): Promise<unknown> {
  const scan = new Scan(bytes);
  while (scan.advance()) await nextTurn();
  const { lists } = scan;
  // Parse the body with each list replaced by `[index]`, then put the lazy lists in.
  const parts: Uint8Array[] = [];
  let from = 0;
  for (const [number, offsets] of lists.entries()) {
    parts.push(bytes.subarray(from, offsets[0]), Buffer.from(`[${number}`));
    from = offsets.at(-1) as number;
  }
  const body = parsePiece([...parts, bytes.subarray(from)], 'the body');
  for (const field of objectsIn(body).values())
    for (const [name, value] of objectsIn(field))
      if (Array.isArray(value)) Reflect.set(field, name, listAt(bytes, lists[value[0]] as number[], name));
  return body;
}

/** Returns the fields of a value that are objects or lists. */
function objectsIn(value: unknown): Map<string, object> {
  const isObject = (each: unknown): each is object => typeof each === 'object' && each !== null;
  return new Map(isObject(value) ? Object.entries(value).filter(([, field]) => isObject(field)) : []);
}

function listAt(bytes: Uint8Array, offsets: readonly number[], name: string): LazyList {
  const item = (index: number): Uint8Array => bytes.subarray((offsets[index] as number) + 1, offsets[index + 1]);
  const isEmpty = offsets.length === 2 && item(0).every((byte) => byte <= 0x20);
  return new LazyList(isEmpty ? 0 : offsets.length - 1, (index) => parsePiece([item(index)], `${name}[${index}]`));
}

function parsePiece(parts: readonly Uint8Array[], name: string): unknown {
  if (parts.reduce((sum, { length }) => sum + length, 0) > PIECE_BYTES_MAX)
    throw new ApiError('TOO_LARGE', `${name} must have at most ${PIECE_BYTES_MAX} bytes, apart from the znodes of a subtree`);
  try {
    return JSON.parse(UTF_8.decode(parts.length === 1 ? parts[0] : Buffer.concat(parts)));
  } catch (error) {
    throw badRequest(`${name} must be JSON in UTF-8: ${(error as Error).message}`);
  }
}

/** Finds the lists, and counts. It leaves the check of the syntax to `JSON.parse`. */
class Scan {
  /** The offsets of each list's brackets, and of the commas between them. */
  readonly lists: number[][] = [];
  readonly #bytes: Uint8Array;
  #at = 0;
  #isInString = false;
  #depth = 0;
  /** The list that has begun and not ended. */
  #offsets: number[] | undefined;
  #items = 0;
  #itemValues = 0;
  #restValues = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Scans the next bytes. Returns false at the end. */
  advance(): boolean {
    const bytes = this.#bytes;
    for (const end = Math.min(bytes.length, this.#at + BYTES_PER_TURN); this.#at < end; this.#at++) {
      const byte = bytes[this.#at];
      if (byte === QUOTE) this.#isInString = !this.#isInString;
      else if (!this.#isInString) this.#onSyntax(byte);
      else if (byte === BACKSLASH) this.#at++;
    }
    if (this.#at < bytes.length) return true;
    if (this.#offsets !== undefined) throw badRequest('the body must be JSON in UTF-8: it ends within a list');
    return false;
  }

  #onSyntax(byte: number | undefined): void {
    if (byte === OPEN_LIST || byte === OPEN_OBJECT) {
      this.#countValue();
      if (this.#depth++ === LIST_DEPTH && byte === OPEN_LIST) this.#offsets = [this.#at];
    } else if (byte === COMMA) {
      if (this.#offsets !== undefined && this.#depth === LIST_DEPTH + 1) this.#endItem(this.#offsets);
      else this.#countValue();
    } else if ((byte === CLOSE_LIST || byte === CLOSE_OBJECT) && --this.#depth === LIST_DEPTH && this.#offsets !== undefined) {
      this.#endItem(this.#offsets);
      if (this.lists.push(this.#offsets) > LISTS_MAX) throw new ApiError('TOO_LARGE', `the body must have at most ${LISTS_MAX} lists`);
      this.#offsets = undefined;
    }
  }

  #endItem(offsets: number[]): void {
    offsets.push(this.#at);
    this.#itemValues = 0;
    if (++this.#items > ITEMS_MAX)
      throw new ApiError('TOO_LARGE', `the lists of the body have more than ${ITEMS_MAX} items: import it in parts`);
  }

  #countValue(): void {
    if ((this.#offsets === undefined ? ++this.#restValues : ++this.#itemValues) > PIECE_VALUES_MAX)
      throw new ApiError('TOO_LARGE', `each znode, and the rest of the body, must have at most ${PIECE_VALUES_MAX} values`);
  }
}
