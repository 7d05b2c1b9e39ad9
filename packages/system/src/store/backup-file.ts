/**
 * A backup: the exact state of a server at one zxid, as a file with an end marker.
 *
 *     int     "QBAK"
 *     int     version, 1
 *     long    zxid
 *     pieces  int length, 1 to 64 KiB; as many bytes
 *     int     0, the end
 *     int     CRC-32 of everything before it
 */

import { closeSync, fstatSync, openSync } from 'node:fs';
import { MACHINE_BACKUP_MAGIC } from '@quorate/machine/internal';
import { CRC32_START, crc32Of, crc32OfBytes, formatZxid, isProtocolError, JuteReader, type Zxid } from '@quorate/protocol/internal';
import type { Snapshot } from '@quorate/server';
import { readAt } from './read-at.js';

const MAGIC = 0x5142_414b;
const VERSION = 1;
const HEADER_BYTES = 16;
const INT_BYTES = 4;

/** The read size for verifying a file, in bytes. Node cannot read more than 2 GiB at once. */
const READ_BYTES = 1024 * 1024;

/** A backup that has been read and verified. */
export interface Backup extends Snapshot {
  readonly checksum: number;
}

/** Yields the bytes of a backup in pieces. */
export function* writeBackup(zxid: Zxid, pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  const header = new DataView(new ArrayBuffer(HEADER_BYTES));
  header.setInt32(0, MAGIC);
  header.setInt32(INT_BYTES, VERSION);
  header.setBigInt64(2 * INT_BYTES, BigInt(zxid));
  let checksum = CRC32_START;
  const counted = (bytes: Uint8Array): Uint8Array => {
    checksum = crc32OfBytes(checksum, bytes);
    return bytes;
  };
  yield counted(new Uint8Array(header.buffer));
  for (const piece of pieces) {
    if (piece.length === 0) continue;
    yield counted(int(piece.length));
    yield counted(piece);
  }
  yield counted(int(0));
  yield int(crc32Of(checksum));
}

/** Returns all bytes of a backup. */
export function backupBytesOf({ zxid, pieces }: Snapshot): Uint8Array {
  return Buffer.concat([...writeBackup(zxid, pieces)]);
}

/** Random access to a backup of any size. */
interface Source {
  readonly length: number;
  /** Returns `length` bytes from `at`. The range must exist. */
  read(at: number, length: number): Uint8Array;
  /** Returns the int32 at `at`. */
  int(at: number): number;
}

/**
 * Reads and verifies a backup.
 *
 * @param backup its bytes, or the path of its file.
 * @throws TypeError if the backup is invalid; any error of the file system.
 */
export function readBackup(backup: Uint8Array | string): Backup {
  if (typeof backup !== 'string') {
    const { buffer, byteOffset, length } = backup;
    const view = new DataView(buffer, byteOffset, length);
    return readSource({
      length,
      read: (at, count) => new Uint8Array(buffer, byteOffset + at, count),
      int: (at) => view.getInt32(at),
    });
  }
  const descriptor = openSync(backup, 'r');
  try {
    return readSource({
      length: fstatSync(descriptor).size,
      read: (at, length) => readFully(descriptor, at, length),
      int: (at) => new DataView(readFully(descriptor, at, INT_BYTES).buffer).getInt32(0),
    });
  } finally {
    closeSync(descriptor);
  }
}

function readSource(source: Source): Backup {
  const isLongEnough = source.length >= HEADER_BYTES + 2 * INT_BYTES;
  if (isLongEnough && source.int(0) === MACHINE_BACKUP_MAGIC)
    throw new TypeError('this is the backup of a machine, and has no znodes: give it to startMachine or openMachine by the option restore');
  if (!isLongEnough || source.int(0) !== MAGIC)
    throw new TypeError('this is not a backup: get one from /commands/snapshot on the admin port, or from quorate backup');
  const version = source.int(INT_BYTES);
  if (version !== VERSION) throw new TypeError(`a backup of version ${version}; version ${VERSION} is known`);
  const end = source.length - INT_BYTES;
  let checksum = CRC32_START;
  for (let at = 0; at < end; at += READ_BYTES) checksum = crc32OfBytes(checksum, source.read(at, Math.min(READ_BYTES, end - at)));
  if (source.int(end) !== (crc32Of(checksum) | 0) || source.int(end - INT_BYTES) !== 0)
    throw new TypeError('the backup is cut short or damaged: its checksum does not fit');
  return { zxid: zxidOf(source), pieces: piecesOf(source, end), checksum: crc32Of(checksum) };
}

function zxidOf(source: Source): Zxid {
  try {
    return JuteReader.sharing(source.read(0, HEADER_BYTES), 2 * INT_BYTES, HEADER_BYTES).zxid();
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    throw notWritten(error.message);
  }
}

/** @param end the offset of the checksum. */
function piecesOf(source: Source, end: number): Uint8Array[] {
  const pieces: Uint8Array[] = [];
  let at = HEADER_BYTES;
  for (;;) {
    const length = source.int(at);
    at += INT_BYTES;
    if (length === 0) break;
    // Every piece is followed by the next length or by the end marker.
    if (length < 0 || at + length + INT_BYTES > end) throw notWritten(`a piece cannot have ${length} bytes at byte ${at}`);
    pieces.push(source.read(at, length));
    at += length;
  }
  if (at !== end) throw notWritten(`it ends at byte ${at}`);
  return pieces;
}

function notWritten(reason: string): TypeError {
  return new TypeError(`the backup is malformed, although its checksum matches: ${reason}`);
}

function readFully(descriptor: number, at: number, length: number): Uint8Array {
  const bytes = readAt(descriptor, at, length);
  if (bytes.length < length) throw new TypeError('the backup became shorter while it was read');
  return bytes;
}

/**
 * Returns the name of an ensemble restored from a backup. It differs from the original's name and
 * from that of any other restore. Servers with different histories therefore never follow each
 * other.
 */
export function restoredName(name: string, { zxid, checksum }: Backup): string {
  return `${name}@${formatZxid(zxid)}-${checksum.toString(16).padStart(8, '0')}`;
}

function int(value: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(INT_BYTES));
  view.setInt32(0, value | 0);
  return new Uint8Array(view.buffer);
}
