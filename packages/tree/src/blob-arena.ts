/**
 * The names and data of znodes, as blobs of bytes in chunks. A blob is
 *
 *     int32   the number of its znode, little-endian
 *     varint  bytes of the name × 2, + 1 if not all are ASCII
 *     varint  bytes of the data + 1, 0 for null
 *     name    in UTF-8, as a snapshot has it
 *     data
 *
 * and up to three bytes more, so that the next one begins at a multiple of four.
 *
 * Invariant: the blobs of an array never change once it is *lent*: once a part of it was returned
 * without copying, or a frozen arena shares it. New data then make a new blob. If less than half of
 * a chunk is in use, the blobs in use are copied to another chunk, and the chunk is dropped. So
 * lent data stay the same for as long as anybody uses them, for example in an answer that is being
 * sent. After that the garbage collector frees the chunk.
 *
 * In an array that was never lent, new data of about the same size overwrite the old. Only a full
 * garbage collection frees an old array, and V8 makes one for about every 64 MiB of them.
 *
 * At worst, as many bytes are unused as are in use. Emptying a chunk copies at most 32 KiB. On
 * average no more bytes are copied than written.
 */
import { assert, decodeUtf8, encodeUtf8 } from '@quorate/protocol/internal';
import type { NameHash } from './name-hash.js';

/** The place that means "no blob". */
export const NO_BLOB = -1;

/**
 * The size of a chunk, in bytes. The first chunks are smaller, so that a small tree takes little
 * memory. A blob that takes more than a quarter of a chunk has an array of its own.
 */
const CHUNK_BYTES = 64 * 1024;
const FIRST_CHUNK_BYTES = 4 * 1024;

/**
 * The place of a blob is an integer of 32 bits. The places from `FIRST_OWN_PLACE` up to −2 are
 * blobs with an array of their own. Every other place is the number of a chunk, and then 14 bits
 * for the offset in it, in words of four bytes.
 */
const PLACE_BITS = 14;
const PLACE_MASK = (1 << PLACE_BITS) - 1;
const OWN_MAX = 2 ** 28 - 1;
const FIRST_OWN_PLACE = NO_BLOB - OWN_MAX;

/**
 * The greatest number of chunks, which is 15 GiB. Once they are full, each further blob has an
 * array of its own. That takes more memory, and there is room for 268 million such blobs.
 */
const CHUNKS_MAX = (2 ** 32 - 2 ** 28) >>> PLACE_BITS;

/** The share of its own array that a blob may leave unused after it has shrunk. */
const UNUSED_SHARE_MAX = 1 / 64;

const OWNER_BYTES = 4;
const WORD_BYTES = 4;
/** The length above which `set` copies a name faster than a loop does, in bytes. */
const LOOP_BYTES_MAX = 256;
const SLASH = 0x2f;

/** The znodes, as far as the arena needs them to move their blobs. */
export interface BlobOwners {
  /** Returns the place of a znode's blob. */
  blobOf(owner: number): number;
  /** Returns true if a number is that of a row without a blob. */
  lacksBlob(owner: number): boolean;
  /** Sets the place of a znode's blob. */
  moveBlob(owner: number, to: number): void;
}

interface Chunk {
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** The offset of the next blob, in bytes. */
  end: number;
  /** The size of its blobs that are in use, in bytes. */
  live: number;
  isLent: boolean;
}

export class BlobArena {
  private readonly owners: BlobOwners;
  private readonly chunkBytes: number;
  private readonly chunksMax: number;
  private chunks: (Chunk | undefined)[] = [];
  private readonly freeNumbers: number[] = [];
  /** The blobs that have an array of their own. */
  private own: (Uint8Array | undefined)[] = [];
  private readonly freeOwn: number[] = [];
  /** True for each of those arrays that is lent. */
  private isOwnLent: boolean[] = [];
  /** The chunk that is being filled. */
  private open = NO_BLOB;
  // The fields of the blob last passed to `locate`.
  private bytes: Uint8Array = new Uint8Array(0);
  private at = 0;
  private isAscii = true;
  private nameAt = 0;
  private dataAt = 0;
  /** −1 for null. */
  private dataBytes = 0;

  constructor(owners: BlobOwners, chunkBytes = CHUNK_BYTES, chunksMax = CHUNKS_MAX) {
    assert(chunkBytes <= CHUNK_BYTES, 'a place in a chunk has 14 bits');
    this.owners = owners;
    this.chunkBytes = chunkBytes;
    this.chunksMax = chunksMax;
  }

  /**
   * Writes the blob of a znode, and returns its place. The name of the znode is `text` from `start`
   * on.
   */
  add(owner: number, text: string, start: number, data: Uint8Array | null): number {
    const encoded = isAscii(text, start) ? undefined : encodeUtf8(text.slice(start));
    const blob = this.writeHead(owner, encoded?.length ?? text.length - start, encoded === undefined, data);
    const { bytes, nameAt } = this;
    if (encoded !== undefined) bytes.set(encoded, nameAt);
    else for (let index = start; index < text.length; index++) bytes[nameAt + index - start] = text.charCodeAt(index);
    if (data !== null) bytes.set(data, this.dataAt);
    return blob;
  }

  /** Replaces the data of a znode. That may make a new blob with the same name at another place. */
  replaceData(owner: number, data: Uint8Array | null): void {
    const place = this.owners.blobOf(owner);
    this.locate(place);
    if (data !== null && this.overwrite(place, data)) return;
    const { bytes, nameAt, dataAt } = this;
    const blob = this.writeHead(owner, dataAt - nameAt, this.isAscii, data);
    const to = this.nameAt - nameAt;
    for (let at = nameAt; at < dataAt; at++) this.bytes[to + at] = bytes[at] as number;
    if (data !== null) this.bytes.set(data, this.dataAt);
    // Making room may have moved the old blob.
    const old = this.owners.blobOf(owner);
    this.owners.moveBlob(owner, blob);
    this.free(old);
  }

  /** Writes data over those of the blob that was located last. Returns false if it must not. */
  private overwrite(blob: number, data: Uint8Array): boolean {
    const { bytes, nameAt, dataAt } = this;
    const headBytes = varintBytes(data.length + 1);
    if (this.isLent(blob) || headBytes !== varintBytes(this.dataBytes + 1)) return false;
    const end = dataAt + data.length;
    const paddedEnd = sizeOf(end);
    if (paddedEnd !== sizeOf(dataAt + Math.max(this.dataBytes, 0)) && !this.resize(blob, paddedEnd)) return false;
    writeVarint(bytes, nameAt - headBytes, data.length + 1);
    const target = this.bytesOf(blob);
    target.set(data, dataAt);
    // The padding goes into snapshots, so it must not keep a part of the old data.
    for (let at = end; at < paddedEnd; at++) target[at] = 0;
    return true;
  }

  /** Changes the size of a blob within its own array. Returns false if no such array suits it. */
  private resize(blob: number, size: number): boolean {
    if (!isOwn(blob)) return false;
    const { buffer } = this.bytesOf(blob);
    if (size > buffer.byteLength || size < (1 - UNUSED_SHARE_MAX) * buffer.byteLength) return false;
    this.own[blob - FIRST_OWN_PLACE] = new Uint8Array(buffer, 0, size);
    return true;
  }

  private isLent(blob: number): boolean {
    return isOwn(blob) ? this.isOwnLent[blob - FIRST_OWN_PLACE] !== false : this.chunk(blob >>> PLACE_BITS).isLent;
  }

  private lend(blob: number): void {
    if (isOwn(blob)) this.isOwnLent[blob - FIRST_OWN_PLACE] = true;
    else this.chunk(blob >>> PLACE_BITS).isLent = true;
  }

  /** Frees a blob. Its znode must not refer to it any more. */
  free(blob: number): void {
    if (isOwn(blob)) {
      this.own[blob - FIRST_OWN_PLACE] = undefined;
      this.freeOwn.push(blob - FIRST_OWN_PLACE);
      return;
    }
    this.locate(blob);
    const number = blob >>> PLACE_BITS;
    const chunk = this.chunk(number);
    chunk.live -= this.sizeFrom(offsetOf(blob));
    if (number !== this.open) this.emptyIfHalfUnused(number, chunk);
  }

  /** Returns the data without copying them. These bytes never change. */
  data(blob: number): Uint8Array | null {
    this.lend(blob);
    this.locate(blob);
    // The constructor is faster than `subarray`.
    return this.dataBytes < 0 ? null : new Uint8Array(this.bytes.buffer, this.bytes.byteOffset + this.dataAt, this.dataBytes);
  }

  /** Returns the length of the data, in bytes; 0 for null. */
  dataLength(blob: number): number {
    this.locate(blob);
    return Math.max(this.dataBytes, 0);
  }

  name(blob: number): string {
    this.locate(blob);
    return decodeUtf8(this.bytes, this.nameAt, this.dataAt);
  }

  /** Returns the length of the name as a string. */
  nameLength(blob: number): number {
    this.locate(blob);
    return this.isAscii ? this.dataAt - this.nameAt : decodeUtf8(this.bytes, this.nameAt, this.dataAt).length;
  }

  /** Returns the length of the name in UTF-8. */
  nameSize(blob: number): number {
    this.locate(blob);
    return this.dataAt - this.nameAt;
  }

  /** Returns the name in UTF-8, without copying it. New data leave these bytes as they are. */
  nameBytes(blob: number): Uint8Array {
    this.locate(blob);
    return this.bytes.subarray(this.nameAt, this.dataAt);
  }

  /**
   * Writes the name after its length, as jute does, and returns the offset of its end. Writes
   * nothing if that is beyond the end of `target`.
   *
   * @param view a view of `target`.
   */
  writeName(blob: number, target: Uint8Array, view: DataView, at: number): number {
    this.locate(blob);
    const { nameAt, dataAt } = this;
    const length = dataAt - nameAt;
    const end = at + WORD_BYTES + length;
    if (end > target.length) return end;
    if (isOwn(blob) || length > LOOP_BYTES_MAX) {
      target.set(this.bytes.subarray(nameAt, dataAt), at + WORD_BYTES);
    } else {
      // The copy runs backwards in words. Its last word may begin in the head of the blob, and the
      // length overwrites those bytes.
      const source = this.chunk(blob >>> PLACE_BITS).view;
      for (let left = length; left > 0; left -= WORD_BYTES)
        view.setInt32(at + left, source.getInt32(nameAt + left - WORD_BYTES, true), true);
    }
    view.setInt32(at, length);
    return end;
  }

  /** Returns the hash of the name. It makes no string of a name in ASCII. */
  hashOfName(blob: number, parent: number, hash: NameHash): number {
    this.locate(blob);
    if (this.isAscii) return hash(parent, this.bytes, this.nameAt, this.dataAt);
    const name = decodeUtf8(this.bytes, this.nameAt, this.dataAt);
    return hash(parent, name, 0, name.length);
  }

  /** Returns true if the name is `text` from `start` to `end`. */
  hasName(blob: number, text: string, start: number, end: number): boolean {
    this.locate(blob);
    const { bytes, nameAt, dataAt } = this;
    if (!this.isAscii) return decodeUtf8(bytes, nameAt, dataAt) === text.slice(start, end);
    if (dataAt - nameAt !== end - start) return false;
    for (let index = start; index < end; index++) if (bytes[nameAt + index - start] !== text.charCodeAt(index)) return false;
    return true;
  }

  /**
   * Returns the blobs as they are now, to be read only. This takes time in proportion to the number
   * of chunks.
   *
   * @param owners the znodes as they are now.
   */
  freeze(owners: BlobOwners): BlobArena {
    for (const chunk of this.chunks) if (chunk !== undefined) chunk.isLent = true;
    this.isOwnLent.fill(true);
    const frozen = new BlobArena(owners, this.chunkBytes);
    frozen.chunks = this.chunks.map((chunk) => chunk && { ...chunk });
    frozen.own = this.own.slice();
    frozen.isOwnLent = this.isOwnLent.slice();
    return frozen;
  }

  /** The size of all chunks and arrays, in bytes, with unused blobs and free room. */
  get capacity(): number {
    const shared = this.chunks.reduce((sum, chunk) => sum + (chunk?.bytes.length ?? 0), 0);
    return this.own.reduce((sum, bytes) => sum + (bytes?.length ?? 0), shared);
  }

  // Snapshots

  /** Returns the lengths of the arrays that `pack` makes. */
  packedLengths(): number[] {
    return [...this.chunks.map((chunk) => chunk?.live ?? 0), ...this.own.map((bytes) => bytes?.length ?? 0)].filter((length) => length > 0);
  }

  /**
   * Returns copies of the chunks without their unused blobs, and then the other arrays themselves,
   * which nobody may change.
   */
  *pack(): Generator<Uint8Array> {
    for (const [number, chunk] of this.chunks.entries()) if (chunk !== undefined && chunk.live > 0) yield this.packChunk(number, chunk);
    for (const [number, bytes] of this.own.entries()) {
      this.isOwnLent[number] = true;
      if (bytes !== undefined) yield bytes;
    }
  }

  private packChunk(number: number, { bytes, end, live }: Chunk): Uint8Array {
    const packed = bytes.slice(0, end);
    if (live === end) return packed;
    let length = 0;
    for (let at = 0; at < end;) {
      const isUsed = this.owners.blobOf(this.locateIn(bytes, at)) === placeOf(number, at);
      const size = this.sizeFrom(at);
      if (isUsed) {
        packed.copyWithin(length, at, at + size);
        length += size;
      }
      at += size;
    }
    assert(length === live, 'a chunk knows the size of its blobs that are in use');
    return packed.subarray(0, length);
  }

  /**
   * Uses an array that `pack` has made, without copying or changing it, and gives each blob to its
   * znode. Returns false if the array is malformed. The arena is then of no use.
   */
  adopt(bytes: Uint8Array): boolean {
    const number = this.chunks.length;
    const isChunk = bytes.length <= this.chunkBytes && number < this.chunksMax;
    if (isChunk) this.chunks.push(chunkOf(bytes, bytes.length, true));
    for (let at = 0; at < bytes.length;) {
      const owner = this.locateIn(bytes, at);
      const end = at + this.sizeFrom(at);
      const isWhole = this.dataBytes >= -1 && this.dataAt + Math.max(this.dataBytes, 0) <= end && end <= bytes.length;
      if (!isWhole || !this.owners.lacksBlob(owner)) return false;
      if (!isName(bytes, this.nameAt, this.dataAt, this.isAscii)) return false;
      this.owners.moveBlob(owner, isChunk ? placeOf(number, at) : this.adoptOwn(bytes.subarray(at, end)));
      at = end;
    }
    return bytes.length > 0;
  }

  private adoptOwn(bytes: Uint8Array): number {
    this.isOwnLent.push(true);
    return FIRST_OWN_PLACE + this.own.push(bytes) - 1;
  }

  // Reading

  /** Finds the parts of a blob, and returns its owner. */
  private locate(blob: number): number {
    return this.locateIn(this.bytesOf(blob), offsetOf(blob));
  }

  private locateIn(bytes: Uint8Array, start: number): number {
    this.bytes = bytes;
    this.at = start + OWNER_BYTES;
    const nameHead = this.varint();
    this.isAscii = (nameHead & 1) === 0;
    this.dataBytes = this.varint() - 1;
    this.nameAt = this.at;
    this.dataAt = this.at + (nameHead >>> 1);
    return readOwner(bytes, start);
  }

  /** Returns the size of the blob that was located last, given its offset. */
  private sizeFrom(start: number): number {
    return sizeOf(this.dataAt + Math.max(this.dataBytes, 0) - start);
  }

  private varint(): number {
    let value = this.bytes[this.at++] as number;
    if (value < 0x80) return value;
    value &= 0x7f;
    for (let shift = 7; ; shift += 7) {
      const byte = this.bytes[this.at++] as number;
      value |= (byte & 0x7f) << shift;
      // This test also ends the loop at the end of a malformed array.
      if ((byte & 0x80) === 0) return value;
    }
  }

  private bytesOf(blob: number): Uint8Array {
    return isOwn(blob) ? (this.own[blob - FIRST_OWN_PLACE] as Uint8Array) : this.chunk(blob >>> PLACE_BITS).bytes;
  }

  private chunk(number: number): Chunk {
    return this.chunks[number] as Chunk;
  }

  // Writing

  /** Makes room for a blob and writes its head. Its parts are then known, as after `locate`. */
  private writeHead(owner: number, nameBytes: number, ascii: boolean, data: Uint8Array | null): number {
    const nameHead = nameBytes * 2 + (ascii ? 0 : 1);
    const dataHead = data === null ? 0 : data.length + 1;
    const size = sizeOf(OWNER_BYTES + varintBytes(nameHead) + varintBytes(dataHead) + nameBytes + (data?.length ?? 0));
    const blob = this.allocate(size);
    const bytes = this.bytesOf(blob);
    let at = offsetOf(blob);
    writeOwner(bytes, at, owner);
    at = writeVarint(bytes, at + OWNER_BYTES, nameHead);
    at = writeVarint(bytes, at, dataHead);
    this.bytes = bytes;
    this.nameAt = at;
    this.dataAt = at + nameBytes;
    return blob;
  }

  private allocate(size: number): number {
    if (size > this.chunkBytes >> 2) return this.allocateOwn(size);
    let open = this.open === NO_BLOB ? undefined : this.chunk(this.open);
    if (open === undefined || open.end + size > open.bytes.length) {
      if (this.freeNumbers.length === 0 && this.chunks.length >= this.chunksMax) return this.allocateOwn(size);
      open = this.nextOpen(open, size);
    }
    const { end } = open;
    open.end += size;
    open.live += size;
    return placeOf(this.open, end);
  }

  private allocateOwn(size: number): number {
    const number = this.freeOwn.pop() ?? this.own.length;
    assert(number < OWN_MAX, 'a tree of so many znodes does not fit into memory');
    this.own[number] = new Uint8Array(size);
    this.isOwnLent[number] = false;
    return FIRST_OWN_PLACE + number;
  }

  /**
   * Opens a chunk that has room for a blob of `size` bytes, and also for the blobs of the full
   * chunk that are in use and may move into it.
   *
   * A chunk of the greatest size always has enough room. The full chunk is emptied only if less
   * than half of it is in use, and a blob in a chunk takes at most a quarter of it.
   */
  private nextOpen(full: Chunk | undefined, size: number): Chunk {
    const number = this.open;
    const needed = size + (full?.live ?? 0);
    let bytes = full === undefined ? FIRST_CHUNK_BYTES : full.bytes.length * 2;
    while (bytes < needed) bytes *= 2;
    this.open = this.newChunk(Math.min(bytes, this.chunkBytes));
    if (full !== undefined) this.emptyIfHalfUnused(number, full);
    return this.chunk(this.open);
  }

  private newChunk(size: number): number {
    const number = this.freeNumbers.pop() ?? this.chunks.length;
    this.chunks[number] = chunkOf(new Uint8Array(size), 0, false);
    return number;
  }

  private emptyIfHalfUnused(number: number, chunk: Chunk): void {
    if (chunk.live * 2 >= chunk.bytes.length) return;
    if (chunk.live > 0) this.copyLiving(number, chunk);
    this.chunks[number] = undefined;
    this.freeNumbers.push(number);
  }

  private copyLiving(number: number, { bytes, end }: Chunk): void {
    for (let at = 0; at < end;) {
      const blob = placeOf(number, at);
      const owner = this.locate(blob);
      const size = this.sizeFrom(at);
      if (this.owners.blobOf(owner) === blob) {
        const to = this.allocate(size);
        this.bytesOf(to).set(bytes.subarray(at, at + size), offsetOf(to));
        this.owners.moveBlob(owner, to);
      }
      at += size;
    }
  }
}

function chunkOf(bytes: Uint8Array, used: number, isLent: boolean): Chunk {
  return { bytes, view: new DataView(bytes.buffer, bytes.byteOffset, bytes.length), end: used, live: used, isLent };
}

function isOwn(blob: number): boolean {
  return blob < NO_BLOB && blob >= FIRST_OWN_PLACE;
}

function placeOf(chunk: number, offset: number): number {
  return (chunk << PLACE_BITS) | (offset >>> 2);
}

function offsetOf(blob: number): number {
  return isOwn(blob) ? 0 : (blob & PLACE_MASK) << 2;
}

/** Returns the size of a blob with its padding, up to the place where the next one may begin. */
function sizeOf(bytes: number): number {
  return (bytes + 3) & ~3;
}

function isAscii(text: string, start: number): boolean {
  for (let index = start; index < text.length; index++) if (text.charCodeAt(index) > 0x7f) return false;
  return true;
}

/** Returns true if the bytes have no slash, and are ASCII if they claim to be. */
function isName(bytes: Uint8Array, start: number, end: number, claimsAscii: boolean): boolean {
  const byteMax = claimsAscii ? 0x7f : 0xff;
  for (let at = start; at < end; at++) if (bytes[at] === SLASH || (bytes[at] as number) > byteMax) return false;
  return true;
}

function readOwner(bytes: Uint8Array, at: number): number {
  return (bytes[at] as number) | ((bytes[at + 1] as number) << 8) | ((bytes[at + 2] as number) << 16) | ((bytes[at + 3] as number) << 24);
}

function writeOwner(bytes: Uint8Array, at: number, owner: number): void {
  bytes[at] = owner;
  bytes[at + 1] = owner >> 8;
  bytes[at + 2] = owner >> 16;
  bytes[at + 3] = owner >> 24;
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value >>> 7; rest > 0; rest >>>= 7) bytes++;
  return bytes;
}

/**
 * Writes a number with seven bits in each byte, the lowest bits first. Returns the offset after it.
 */
function writeVarint(bytes: Uint8Array, start: number, value: number): number {
  let at = start;
  let rest = value;
  for (; rest >= 0x80; rest >>>= 7) bytes[at++] = rest | 0x80;
  bytes[at++] = rest;
  return at;
}
