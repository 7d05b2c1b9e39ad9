/**
 * A snapshot on the disk: a header, chunks, and a seal that marks the end. The checksum of each
 * chunk covers the number of the file, the place of the chunk, and the chunks before it.
 */
import { type Disk, DiskError, type DiskFile } from '@quorate/ports';
import {
  CRC32_START,
  counterOf,
  crc32,
  crc32Of,
  crc32OfBytes,
  crc32OfInt,
  epochOf,
  hasSameItems,
  type Zxid,
} from '@quorate/protocol/internal';
import { fileName } from './file-names.js';
import { BACKGROUND_FLUSH_BYTES, READ_BYTES } from './limits.js';
import type { SnapshotEntry } from './manifest.js';
import { SnapshotPace } from './snapshot-pace.js';
import { isNoSpace, type Steps, wait } from './steps.js';

const MAGIC = 0x5153_4e50;
const VERSION = 1;
const HEADER_BYTES = 24;
/**
 * The size of the length and the checksum of a chunk, in bytes. The seal is a chunk of length 0.
 */
const CHUNK_HEADER_BYTES = 8;
/** The size of the largest chunk, in bytes. Larger pieces of the application are cut. */
const CHUNK_BYTES_MAX = 64 * 1024;

/** The size of a read at a start. The reader may keep the bytes, so 16 chunks should fill it. */
const LOAD_BYTES = 16 * (CHUNK_HEADER_BYTES + CHUNK_BYTES_MAX) + HEADER_BYTES;

interface Writing {
  readonly pace?: SnapshotPace;
  /** Frees some room on a full disk. Returns false if nothing is left to free. */
  readonly makeRoom?: () => Steps<boolean>;
  readonly onWritten?: (bytes: number) => void;
}

/**
 * Writes a snapshot, flushes it, and reads it back. The pieces are taken only as they are written.
 * The snapshot counts once a manifest names it.
 *
 * @throws DiskError if the disk fails, or if the snapshot does not read as it was written.
 */
export function* writeSnapshot(
  disk: Disk,
  { id, zxid }: SnapshotEntry,
  pieces: Iterable<Uint8Array>,
  { pace = new SnapshotPace(), makeRoom, onWritten }: Writing = {},
): Steps<void> {
  const name = fileName('snapshot', id);
  const file = yield* withRoom<DiskFile>((done) => disk.create(name, done), makeRoom);
  try {
    yield* withRoom<void>((done) => file.write(0, header(id, zxid), done), makeRoom);
    let at = HEADER_BYTES;
    let flushed = 0;
    for (const bytes of pace.gather(encodeChunks(id, pieces))) {
      yield* withRoom<void>((done) => file.write(at, bytes, done), makeRoom);
      onWritten?.(bytes.length);
      at += bytes.length;
      if (at - flushed < BACKGROUND_FLUSH_BYTES) continue;
      yield* wait<void>((done) => file.flush(done));
      flushed = at;
    }
    yield* wait<void>((done) => file.flush(done));
    yield* wait<void>((done) => disk.flushDirectory(done));
  } finally {
    file.close();
  }
  if (!(yield* readChunks(disk, { id, zxid }, { pace })))
    throw new DiskError('IO', `${name} does not read as it was written`, { file: name });
}

/** Repeats a call for as long as the disk is full and room can be made. Never pass a flush. */
function* withRoom<T>(call: (done: (result: T | DiskError) => void) => void, makeRoom: Writing['makeRoom']): Steps<T> {
  for (;;) {
    try {
      return yield* wait(call);
    } catch (error) {
      if (!isNoSpace(error) || makeRoom === undefined || !(yield* makeRoom())) throw error;
    }
  }
}

/** Returns the chunks as they are stored, each after its length and checksum. */
function* encodeChunks(id: number, pieces: Iterable<Uint8Array>): Iterable<[head: Uint8Array, chunk: Uint8Array]> {
  let at = HEADER_BYTES;
  let chain = id;
  for (const chunk of chunksOf(pieces)) {
    const head = new Uint8Array(CHUNK_HEADER_BYTES);
    const view = new DataView(head.buffer);
    chain = chunkChecksum({ chain, at, chunk });
    view.setUint32(0, chunk.length);
    view.setUint32(4, chain);
    yield [head, chunk];
    at += CHUNK_HEADER_BYTES + chunk.length;
  }
}

/** Returns the pieces, cut to the size of a chunk, and an empty one at the end: the seal. */
function* chunksOf(pieces: Iterable<Uint8Array>): Iterable<Uint8Array> {
  for (const piece of pieces) for (let at = 0; at < piece.length; at += CHUNK_BYTES_MAX) yield piece.subarray(at, at + CHUNK_BYTES_MAX);
  yield new Uint8Array(0);
}

/** Returns the pieces of a snapshot, or undefined if it is missing or corrupt. */
export function* readSnapshot(disk: Disk, entry: SnapshotEntry): Steps<Uint8Array[] | undefined> {
  const pieces: Uint8Array[] = [];
  return (yield* readChunks(disk, entry, { onChunk: (chunk) => pieces.push(chunk) })) ? pieces : undefined;
}

interface Reading {
  readonly onChunk?: (chunk: Uint8Array) => void;
  readonly pace?: SnapshotPace;
}

function* readChunks(disk: Disk, { id, zxid }: SnapshotEntry, reading: Reading): Steps<boolean> {
  let file: DiskFile | undefined;
  try {
    file = yield* wait<DiskFile>((done) => disk.open(fileName('snapshot', id), done));
    return yield* readFile(file, { id, zxid }, reading);
  } catch (error) {
    if (error instanceof DiskError && (error.code === 'NOT_FOUND' || error.code === 'IO')) return false;
    throw error;
  } finally {
    file?.close();
  }
}

function* readFile(file: DiskFile, { id, zxid }: SnapshotEntry, { onChunk, pace }: Reading): Steps<boolean> {
  let buffer: Uint8Array = new Uint8Array(0);
  let bufferAt = 0;
  const held = (offset: number, length: number): Uint8Array | undefined =>
    offset + length > bufferAt + buffer.length ? undefined : buffer.subarray(offset - bufferAt, offset - bufferAt + length);
  function* bytes(offset: number, length: number): Steps<Uint8Array> {
    const wanted = pace === undefined ? LOAD_BYTES : Math.max(READ_BYTES, pace.takeChunks() * CHUNK_BYTES_MAX);
    buffer = yield* wait<Uint8Array>((done) => file.read(offset, wanted, done));
    bufferAt = offset;
    return buffer.subarray(0, length);
  }
  if (!hasSameItems(yield* bytes(0, HEADER_BYTES), header(id, zxid))) return false;
  let chain = id;
  for (let at = HEADER_BYTES; ; ) {
    const head = held(at, CHUNK_HEADER_BYTES) ?? (yield* bytes(at, CHUNK_HEADER_BYTES));
    if (head.length < CHUNK_HEADER_BYTES) return false;
    const view = new DataView(head.buffer, head.byteOffset);
    const length = view.getUint32(0);
    const checksum = view.getUint32(4);
    if (length > CHUNK_BYTES_MAX) return false;
    const chunk = held(at + CHUNK_HEADER_BYTES, length) ?? (yield* bytes(at + CHUNK_HEADER_BYTES, length));
    if (chunk.length < length || checksum !== chunkChecksum({ chain, at, chunk })) return false;
    if (length === 0) return true;
    onChunk?.(chunk);
    chain = checksum;
    at += CHUNK_HEADER_BYTES + length;
  }
}

function header(id: number, zxid: Zxid): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, MAGIC);
  view.setUint32(4, VERSION);
  view.setUint32(8, id);
  view.setUint32(12, epochOf(zxid));
  view.setUint32(16, counterOf(zxid));
  view.setUint32(20, crc32(bytes, 0, 20));
  return bytes;
}

function chunkChecksum({ chain, at, chunk }: { readonly chain: number; readonly at: number; readonly chunk: Uint8Array }): number {
  const place = crc32OfInt(crc32OfInt(crc32OfInt(CRC32_START, chain), at), chunk.length);
  return crc32Of(crc32OfBytes(place, chunk));
}
