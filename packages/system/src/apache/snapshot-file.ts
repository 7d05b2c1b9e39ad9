/**
 * Reads an Apache ZooKeeper snapshot file (`FileSnap`): the sessions, the tree, a seal and, since
 * 3.6, the digest and a second seal. A seal is the Adler-32 of all preceding bytes followed by a
 * slash, so the last seal covers the whole file.
 */
import { open } from 'node:fs/promises';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { isProtocolError, JuteReader, type TxnDigest, type Zxid } from '@quorate/protocol';
import { Database } from '@quorate/server/internal';
import { adler32 } from './adler32.js';
import { ApacheFileError } from './file-error.js';
import { type OnBytes, readFully } from './log-file.js';

/** A long, the length of a string, and the slash. */
const SEAL_BYTES = 13;
/** A zxid, a version and a digest. Earlier versions store a string, which we do not compare. */
const DIGEST_BYTES = 20;

export interface ApacheSnapshot {
  /** The fuzzy state. The txns after the zxid in the file name must be replayed over it. */
  readonly database: Database;
  /** The digest of the tree after `zxid`, the last txn applied when the snapshot was finished. */
  readonly digest: (TxnDigest & { readonly zxid: Zxid }) | undefined;
}

/**
 * Reads a plain or gzip-compressed snapshot.
 *
 * @param zxid the zxid in the file name.
 * @throws ApacheFileError DAMAGED if the file is corrupt, UNSUPPORTED for other compression.
 */
export async function readSnapshotFile(file: string, zxid: Zxid, onBytes: OnBytes): Promise<ApacheSnapshot> {
  if (file.endsWith('.snappy'))
    throw new ApacheFileError(
      'UNSUPPORTED',
      { file },
      'it is compressed by snappy: let Apache write one that is not, with snapshot.compression.method unset',
    );
  const stored = await bytesOf(file, onBytes);
  return readSnapshotBytes(file.endsWith('.gz') ? await unpacked(file, stored) : stored, file, zxid);
}

/**
 * Reads a snapshot from uncompressed bytes.
 *
 * @param file the name to use in errors.
 */
export function readSnapshotBytes(bytes: Uint8Array, file: string, zxid: Zxid): ApacheSnapshot {
  const end = bytes.length - SEAL_BYTES;
  if (end < 0 || !isSeal(bytes.subarray(end), adler32(bytes.subarray(0, end))))
    throw new ApacheFileError('DAMAGED', { file, offset: Math.max(0, end) }, 'the snapshot does not end with a valid checksum');
  const reader = JuteReader.sharing(bytes);
  try {
    const database = Database.readApache(reader, zxid);
    reader.long();
    reader.string();
    const digest = reader.remaining >= DIGEST_BYTES + SEAL_BYTES ? digestOf(reader) : undefined;
    return { database, digest };
  } catch (error) {
    if (!isProtocolError(error)) throw error;
    throw new ApacheFileError('DAMAGED', { file, offset: bytes.length - reader.remaining }, error.message);
  }
}

/** Reads the digest. Returns undefined if the server had applied no txn since it started. */
function digestOf(reader: JuteReader): ApacheSnapshot['digest'] {
  const [zxid, version, high, low] = [reader.zxid(), reader.int(), reader.int() >>> 0, reader.int() >>> 0];
  return zxid > 0 ? { zxid, version, high, low } : undefined;
}

function isSeal(bytes: Uint8Array, checksum: number): boolean {
  const reader = new JuteReader(bytes);
  return reader.long() === BigInt(checksum) && reader.int() === 1 && bytes[SEAL_BYTES - 1] === 0x2f;
}

async function bytesOf(file: string, onBytes: OnBytes): Promise<Uint8Array> {
  const handle = await open(file, 'r');
  try {
    const bytes = new Uint8Array((await handle.stat()).size);
    return bytes.subarray(0, await readFully(handle, bytes, 0, onBytes));
  } finally {
    await handle.close();
  }
}

async function unpacked(file: string, bytes: Uint8Array): Promise<Uint8Array> {
  try {
    return await promisify(gunzip)(bytes);
  } catch (error) {
    throw new ApacheFileError('DAMAGED', { file, offset: 0 }, `it cannot be unpacked: ${(error as Error).message}`);
  }
}
