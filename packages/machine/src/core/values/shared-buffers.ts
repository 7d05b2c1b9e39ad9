/**
 * Binary data in a snapshot. As with `structuredClone`, a view keeps its whole buffer, and views of
 * one buffer go on sharing it. In two cases only the bytes within the view are kept, because the
 * others may be any memory of the process:
 *
 * - The view is a `Buffer`. Node and its libraries cut those from memory that they have not
 *   cleared, or that they use for others too.
 * - The buffer is a pool, from which the runtime cuts small `Buffer`s.
 */
import { bufferPools } from '@quorate/ports/internal';
import { BINARY_TYPES, lengthOf, makeBinary, type Span, spanOf, typeOfView } from './binary-types.js';
import { ObjectNumbers } from './object-numbers.js';
import { NO_BYTES, type Range, StoredRanges } from './stored-ranges.js';
import { tagOf } from './value-types.js';

/**
 * The detail of a VIEW.
 *
 * @param byteLength null if the view grows and shrinks with its buffer.
 * @param owner the number of an earlier object with the same buffer, or null.
 * @param maxByteLength null unless the buffer is resizable.
 * @param start the place in the buffer of the bytes that follow.
 * @param count the number of these bytes.
 * @param isPool true for the first view of a pool that its length does not give away.
 */
export type ViewLayout = readonly [
  type: number,
  byteOffset: number,
  byteLength: number | null,
  owner: number | null,
  bufferLength: number,
  maxByteLength: number | null,
  start: number,
  count: number,
  isPool?: true,
];

/** About the size of a layout. */
export const LAYOUT_BYTES = 16;

/** A buffer of ES2024. */
interface Resizable extends ArrayBuffer {
  readonly resizable?: boolean;
  readonly maxByteLength: number;
  resize(byteLength: number): void;
}

/** The largest size of an element of a view. */
const ELEMENT_BYTES_MAX = 8;

/**
 * The length that stored commands and states take for a pool. Some runtimes cannot tell a pool from
 * another buffer of that length. So that replicas agree, every runtime takes such a buffer for one.
 */
const POOL_BYTES = 8 * 1024;

/** A `Buffer` within a larger pool, which is too large for a pool of `POOL_BYTES`. */
interface Block extends Span {
  readonly number: number;
}

export class SharedBuffers {
  readonly #owners = new ObjectNumbers();
  /** The buffers whose first view has not brought all of their bytes. */
  readonly #partial = new Map<ArrayBuffer, StoredRanges>();
  readonly #blocks = new Map<ArrayBuffer, readonly Block[]>();
  readonly #isPool = bufferPools.newTest();
  readonly #sharesPool: boolean;

  /** @param sharesPool false if the bytes must not depend on where Node has placed a `Buffer`. */
  constructor(sharesPool: boolean) {
    this.#sharesPool = sharesPool;
  }

  /** Returns the layout of an object; undefined if its own bytes in a new buffer are all of it. */
  layoutOf(value: object, type: string, span: Span, number: number): ViewLayout | undefined {
    const { byteOffset, byteLength } = span;
    const buffer = span.buffer as Resizable;
    if (!(buffer instanceof ArrayBuffer) && tagOf(buffer) === 'SharedArrayBuffer') return undefined;
    const bufferLength = lengthOf(buffer);
    const isResizable = buffer.resizable === true;
    const isPart = byteLength < bufferLength;
    const isPool = !isResizable && (bufferLength === POOL_BYTES || (isPart && this.#isPool(buffer, bufferLength)));
    if (isPool && isPart && !this.#sharesPool) {
      const layout = this.#layoutInBlock(type, span, number);
      if (layout !== undefined || type === 'Buffer') return layout;
    }
    const owner = this.#owners.find(buffer) ?? this.#owners.claim(buffer, undefined, number, new Uint8Array(buffer)) ?? null;
    if (owner === null && !isPart && !isResizable) return undefined;
    const length = isResizable && type !== 'ArrayBuffer' && followsBuffer(value, type, span) ? null : byteLength;
    const kept: Range = isPool || (type === 'Buffer' && !isResizable) ? [byteOffset, byteLength] : [0, bufferLength];
    const [start, count] = isPool && bufferLength === POOL_BYTES ? kept : this.#newPartOf(kept, buffer, owner === null);
    const maxByteLength = isResizable ? buffer.maxByteLength : null;
    const layout = [BINARY_TYPES.indexOf(type), byteOffset, length, owner, bufferLength, maxByteLength, start, count] as const;
    return isPool && owner === null && bufferLength !== POOL_BYTES ? [...layout, true] : layout;
  }

  /** Returns the part of a range that the earlier views of its buffer have not brought. */
  #newPartOf(range: Range, buffer: ArrayBuffer, isFirstView: boolean): Range {
    const [start, count] = range;
    if (isFirstView && count === lengthOf(buffer)) return range;
    if (isFirstView) this.#partial.set(buffer, new StoredRanges());
    return this.#partial.get(buffer)?.add(start, start + count) ?? NO_BYTES;
  }

  /** Returns the layout of a view within an earlier block. Remembers a view that is a block. */
  #layoutInBlock(type: string, span: Span, number: number): ViewLayout | undefined {
    const { buffer, byteOffset, byteLength } = span;
    if (lengthOf(buffer) === POOL_BYTES) return undefined;
    const blocks = this.#blocks.get(buffer) ?? [];
    const block = blocks.find((each) => each.byteOffset <= byteOffset && byteOffset + byteLength <= each.byteOffset + each.byteLength);
    if (block !== undefined)
      return [BINARY_TYPES.indexOf(type), byteOffset - block.byteOffset, byteLength, block.number, block.byteLength, null, ...NO_BYTES];
    const isBlock = type === 'Buffer' && byteLength >= POOL_BYTES / 2 && byteLength !== POOL_BYTES && byteOffset % ELEMENT_BYTES_MAX === 0;
    if (isBlock) this.#blocks.set(buffer, [...blocks, { ...span, number }]);
    return undefined;
  }
}

/** Returns the layout of data that fills a buffer of its own. */
export function wholeLayout(type: string, byteLength: number): ViewLayout {
  return [BINARY_TYPES.indexOf(type), 0, byteLength, null, byteLength, null, 0, byteLength];
}

/** Returns the part of a buffer that follows a layout. */
export function bytesAfter([, , , , , , start, count]: ViewLayout, buffer: ArrayBuffer): Uint8Array {
  return new Uint8Array(buffer, start, count);
}

/**
 * Returns the object of a layout, and the place for the bytes that follow.
 *
 * @param objectOf returns the object with a number.
 */
export function makeView(layout: ViewLayout, objectOf: (number: number) => object): { readonly view: object; readonly target: Uint8Array } {
  const [type, byteOffset, byteLength, owner, bufferLength, maxByteLength, , , isPool] = layout;
  const buffer =
    owner === null
      ? (Reflect.construct(ArrayBuffer, [bufferLength, { maxByteLength: maxByteLength ?? undefined }]) as ArrayBuffer)
      : bufferOf(objectOf(owner));
  if (isPool) bufferPools.add(buffer);
  const view = makeBinary(BINARY_TYPES[type] as string, buffer, byteOffset, byteLength ?? undefined);
  return { view, target: bytesAfter(layout, buffer) };
}

function bufferOf(owner: object): ArrayBuffer {
  return ArrayBuffer.isView(owner) ? spanOf(owner, typeOfView(owner)).buffer : (owner as ArrayBuffer);
}

/** Returns true if a view was made without a length. Only a change of its buffer shows that. */
function followsBuffer(view: object, type: string, { buffer: fixed, byteOffset, byteLength }: Span): boolean {
  const buffer = fixed as Resizable;
  const length = buffer.byteLength;
  const canGrow = length + ELEMENT_BYTES_MAX <= buffer.maxByteLength;
  const other = canGrow ? length + ELEMENT_BYTES_MAX : byteOffset + Math.max(0, byteLength - 1);
  if (length - byteOffset - byteLength >= ELEMENT_BYTES_MAX || (!canGrow && byteLength === 0)) return false;
  const end = new Uint8Array(buffer).slice(other);
  buffer.resize(other);
  try {
    // A view of a fixed length is out of bounds in a shorter buffer.
    return canGrow ? spanOf(view, type).byteLength > byteLength : isInBounds(view, type);
  } finally {
    buffer.resize(length);
    new Uint8Array(buffer).set(end, length - end.length);
  }
}

function isInBounds(view: object, type: string): boolean {
  try {
    if (type === 'DataView') spanOf(view, type);
    else Uint8Array.prototype.keys.call(view);
    return true;
  } catch {
    return false;
  }
}
