/**
 * Reads one Apache ZooKeeper log file (`FileTxnLog`). After the header, each record has a checksum,
 * a length, the txn and the letter B. The file is preallocated, so zeros follow the last record.
 *
 * Apache treats any incomplete record as the end of the file. So do we, unless a complete record
 * follows it: then the log is corrupt.
 */
import { type FileHandle, open } from 'node:fs/promises';
import { type DecodedTxn, decodeApacheTxn, isProtocolError } from '@quorate/protocol/internal';
import { adler32 } from './adler32.js';
import { ApacheFileError } from './file-error.js';

const MAGIC = 0x5a4b_4c47;
const VERSION = 2;
const HEADER_BYTES = 16;
/** The file header: ZKLG, the version, and an unused database id. */
export const LOG_FILE_HEADER: Uint8Array = Uint8Array.of(0x5a, 0x4b, 0x4c, 0x47, 0, 0, 0, VERSION, 0, 0, 0, 0, 0, 0, 0, 0);
/** Checksum and length. */
const RECORD_HEADER_BYTES = 12;
const END_OF_RECORD = 0x42;
/** The size of a TxnHeader, with which every txn starts. */
const TXN_BYTES_MIN = 32;

/** The size of one read in bytes. A longer record takes several. */
const READ_BYTES = 1024 * 1024;

/** A txn and its offset in the file. */
export interface LoggedTxn extends DecodedTxn {
  readonly offset: number;
}

/** The end of a log file. */
export interface LogEnd {
  /** The offset just after the last complete record. */
  readonly offset: number;
  /** True if a partly written record follows. */
  readonly torn: boolean;
}

/** Reports that `count` more bytes have been read. */
export type OnBytes = (count: number) => void;

export interface LogReceiver {
  onTxn(txn: LoggedTxn): void;
  readonly onBytes: OnBytes;
}

/** The bytes of a log. */
export interface LogSource {
  /** The size in bytes. */
  readonly size: number;
  /**
   * Fills `bytes` from `offset`, stopping at the end of the log. Returns the number of bytes read.
   */
  read(bytes: Uint8Array, offset: number): Promise<number>;
}

/**
 * Reads the txns of a log file in order.
 *
 * @throws ApacheFileError DAMAGED if a record has a bad checksum or is not a txn; Apache also
 * refuses to start then. Errors of `onTxn` propagate.
 */
export async function readLogFile(file: string, receiver: LogReceiver): Promise<LogEnd> {
  const handle = await open(file, 'r');
  try {
    const { size } = await handle.stat();
    return await readLog({ size, read: (bytes, offset) => readFully(handle, bytes, offset) }, file, receiver);
  } finally {
    await handle.close();
  }
}

/**
 * Reads the txns of a log from any source.
 *
 * @param file the name to use in errors.
 */
export async function readLog(source: LogSource, file: string, { onTxn, onBytes }: LogReceiver): Promise<LogEnd> {
  const log = new LogBytes(source, onBytes);
  const header = await log.at(0, HEADER_BYTES);
  // A server that stops right after creating the file leaves it empty.
  if (header.length < HEADER_BYTES || header.every((byte) => byte === 0)) return { offset: 0, torn: header.some((byte) => byte !== 0) };
  if (uint32(header, 0) !== MAGIC) throw new ApacheFileError('DAMAGED', { file, offset: 0 }, 'a log begins with ZKLG');
  if (uint32(header, 4) !== VERSION) throw new ApacheFileError('UNSUPPORTED', { file, offset: 4 }, `a log of version ${uint32(header, 4)}`);
  for (let offset = HEADER_BYTES; ;) {
    const bytes = await recordAt(log, file, offset);
    if (bytes === undefined) return await endAt(log, file, offset);
    onTxn({ ...txnOf(bytes, file, offset), offset });
    offset += RECORD_HEADER_BYTES + bytes.length + 1;
  }
}

/** Returns the txn bytes of the record at `offset`, or undefined if it is incomplete. */
async function recordAt(log: LogBytes, file: string, offset: number): Promise<Uint8Array | undefined> {
  const head = await log.at(offset, RECORD_HEADER_BYTES);
  if (head.length < RECORD_HEADER_BYTES) return undefined;
  const length = uint32(head, 8);
  if (length === 0 || length > log.size - offset) return undefined;
  const record = await log.at(offset, RECORD_HEADER_BYTES + length + 1);
  if (record[RECORD_HEADER_BYTES + length] !== END_OF_RECORD) return undefined;
  const bytes = record.subarray(RECORD_HEADER_BYTES, RECORD_HEADER_BYTES + length);
  if (uint32(head, 0) !== 0 || uint32(head, 4) !== adler32(bytes))
    throw new ApacheFileError('DAMAGED', { file, offset }, 'a record has a bad checksum');
  // Returning a view is safe, because every read allocates a new buffer.
  return bytes;
}

function txnOf(bytes: Uint8Array, file: string, offset: number): DecodedTxn {
  try {
    return decodeApacheTxn(bytes);
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    throw new ApacheFileError('DAMAGED', { file, offset }, `a record is not a valid txn: ${error.message}`);
  }
}

/** @throws ApacheFileError if a complete record follows the supposed end. */
async function endAt(log: LogBytes, file: string, offset: number): Promise<LogEnd> {
  const rest = await log.at(offset, log.size - offset);
  const first = rest.findIndex((byte) => byte !== 0);
  if (first === -1) return { offset, torn: false };
  // A record starts with four zeros, so the first non-zero byte may be inside a record.
  for (let at = Math.max(1, first - RECORD_HEADER_BYTES); at + RECORD_HEADER_BYTES + TXN_BYTES_MIN < rest.length; at++)
    if (isRecord(rest, at))
      throw new ApacheFileError('DAMAGED', { file, offset }, `an unreadable record is followed by a valid one at byte ${offset + at}`);
  return { offset, torn: true };
}

function isRecord(bytes: Uint8Array, at: number): boolean {
  if (uint32(bytes, at) !== 0) return false;
  const length = uint32(bytes, at + 8);
  const start = at + RECORD_HEADER_BYTES;
  if (length < TXN_BYTES_MIN || bytes[start + length] !== END_OF_RECORD) return false;
  return uint32(bytes, at + 4) === adler32(bytes.subarray(start, start + length));
}

/** A buffered reader for a log. */
class LogBytes {
  readonly #source: LogSource;
  readonly #onBytes: OnBytes;
  #buffer = new Uint8Array(0);
  #bufferAt = 0;

  constructor(source: LogSource, onBytes: OnBytes) {
    this.#source = source;
    this.#onBytes = onBytes;
  }

  get size(): number {
    return this.#source.size;
  }

  /** Returns `length` bytes from `offset`, or fewer at the end of the file. */
  async at(offset: number, length: number): Promise<Uint8Array> {
    const wanted = Math.min(length, this.size - offset);
    const held = this.#bufferAt + this.#buffer.length;
    if (offset + wanted > held) {
      const bytes = new Uint8Array(Math.min(Math.max(READ_BYTES, wanted), this.size - offset));
      const count = await this.#source.read(bytes, offset);
      this.#onBytes(offset + count - Math.max(held, offset));
      this.#buffer = bytes.subarray(0, count);
      this.#bufferAt = offset;
    }
    return this.#buffer.subarray(offset - this.#bufferAt, offset - this.#bufferAt + wanted);
  }
}

/** Fills `bytes`, stopping at the end of the file. Returns the number of bytes read. */
export async function readFully(handle: FileHandle, bytes: Uint8Array, offset: number, onBytes?: OnBytes): Promise<number> {
  let filled = 0;
  while (filled < bytes.length) {
    const { bytesRead } = await handle.read(bytes, filled, Math.min(READ_BYTES, bytes.length - filled), offset + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
    onBytes?.(bytesRead);
  }
  return filled;
}

function uint32(bytes: Uint8Array, at: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getUint32(at);
}
