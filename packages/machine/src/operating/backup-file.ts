/**
 * The file of a machine's backup (docs/reference/data-formats.md).
 *
 *     int     "QMBK"
 *     int     format, 1
 *     double  the time of the backup, in milliseconds since the Unix epoch
 *     bytes   a snapshot of the machine
 *     int     CRC-32 of everything before it
 *
 * Numbers are big-endian. After a restore on Zab, the backup is the store's snapshot. Its zxid has
 * epoch 0, and the backup's time in seconds as its counter. After a restore into znodes, it is the
 * snapshot named `1+restore+CRC`, and the machine begins with segment 1.
 */

import { throwIfAborted } from '@quorate/client/internal';
import { type Clock, onceClosed, type PlatformFile, type PlatformFiles, platformFiles, realRandom } from '@quorate/ports/internal';
import { CRC32_START, crc32Of, crc32OfBytes } from '@quorate/protocol/internal';
import { type Machine, versionsOf } from '../core/definition.js';
import { badCall, isMachineError, MachineError, messageOf } from '../core/machine-error.js';
import { BACKUP_MAGIC } from './signatures.js';
import { headerOfSnapshot, nextBlock } from './snapshot-pieces.js';

/** The first bytes of a backup of znodes. */
const ZNODES_MAGIC = 0x5142_414b;
const FORMAT = 1;
const HEADER_BYTES = 16;
const CHECKSUM_BYTES = 4;
const PIECE_BYTES = 64 * 1024;

/** The size after which a backup is flushed. One large flush would delay those of the log. */
const FLUSH_BYTES = 8 * 1024 * 1024;

/** A backup that has been read and verified. */
export interface MachineBackup {
  readonly name: string;
  readonly version: number;
  readonly takenAtMs: number;
  readonly checksum: number;
  /** The snapshot. The same file always gives the same pieces. */
  readonly pieces: readonly Uint8Array[];
}

interface Writing {
  readonly clock: Clock;
  readonly signal: AbortSignal | undefined;
  /** Begins the snapshot. It is called once the file is open. */
  snapshot(): Iterable<Uint8Array>;
}

/** @throws MachineError BAD_CALL unless `file` is a path, on a platform that has files. */
export function checkBackupFile(file: unknown, what: string): void {
  if (typeof file !== 'string' || file === '') throw badCall(`${what} must be the path of a backup's file, like 'bank.backup'`);
  files();
}

/**
 * Writes a backup. On Unix, only this user can read it. The file is replaced once the new one is
 * flushed, and has been read back.
 *
 * @throws MachineError if the replica stops; the signal's reason; an Error about the file.
 */
export async function writeBackup(file: string, writing: Writing): Promise<void> {
  const { fs, path } = files();
  const target = path.resolve(file);
  const partial = `${target}.${realRandom.uint32().toString(36)}.partial`;
  try {
    // A rename would replace a device or a pipe.
    if ((await fs.stat(target).catch(() => undefined))?.isFile() === false) throw new Error('it is not a regular file');
    await withFile(fs.open(partial, 'wx', 0o600), (handle) => writeContents(handle, writing));
    await withFile(fs.open(partial, 'r'), (handle) => readContents(handle, () => throwIfAborted(writing.signal)));
    await onceClosed(() => fs.rename(partial, target));
    await flushDirectory(path.dirname(target));
  } catch (cause) {
    await fs.rm(partial, { force: true }).catch(() => {});
    if (isMachineError(cause) || writing.signal?.aborted === true) throw cause;
    const advice = 'Name a file in a directory that exists and has room';
    throw new Error(`the backup could not be written to ${file}: ${messageOf(cause)}. ${advice}`, { cause });
  }
}

/**
 * Reads and verifies a backup.
 *
 * @throws MachineError FAILED, WRONG_MACHINE or WRONG_VERSION.
 */
export async function readBackup(file: string): Promise<MachineBackup> {
  const pieces: Uint8Array[] = [];
  try {
    const facts = await withFile(files().fs.open(file, 'r'), (handle) => readContents(handle, (piece) => pieces.push(piece)));
    return { ...facts, ...headerOfSnapshot(pieces), pieces };
  } catch (cause) {
    throw new MachineError(isMachineError(cause) ? cause.code : 'FAILED', `the backup ${file} cannot be read: ${messageOf(cause)}`, {
      cause,
    });
  }
}

/**
 * Reads the backup that the option `restore` names.
 *
 * @throws MachineError if it cannot be read, or this definition could not use it.
 */
export async function backupToRestore(file: string, machine: Machine): Promise<MachineBackup> {
  const otherwise = 'If the machine runs elsewhere, or is to begin empty, leave out the option restore';
  const backup = await readBackup(file).catch(({ code, message, cause }: MachineError) => {
    throw new MachineError(code, `${message}. ${otherwise}`, { cause });
  });
  const { name, version } = backup;
  if (name !== machine.name) throw new MachineError('WRONG_MACHINE', `${file} is a backup of machine ${name}, not of ${machine.name}`);
  if (versionsOf(machine).some((each) => each.version === version)) return backup;
  const advice = `${version > machine.version ? 'deploy' : 'give, as previous,'} the definition of version ${version}`;
  throw new MachineError('WRONG_VERSION', `${file} has version ${version} of ${name}: ${advice}. ${otherwise}`);
}

async function writeContents(handle: PlatformFile, { clock, signal, snapshot }: Writing): Promise<void> {
  const header = new DataView(new ArrayBuffer(HEADER_BYTES));
  header.setUint32(0, BACKUP_MAGIC);
  header.setUint32(4, FORMAT);
  header.setFloat64(8, clock.wallNow());
  const pieces = snapshot()[Symbol.iterator]();
  let [remainder, unflushedBytes] = [CRC32_START, 0];
  try {
    for (let block: Uint8Array = new Uint8Array(header.buffer); block.length > 0; block = await nextBlock(pieces, clock, signal)) {
      remainder = crc32OfBytes(remainder, block);
      await handle.writeFile(block);
      unflushedBytes += block.length;
      if (unflushedBytes < FLUSH_BYTES) continue;
      await handle.sync();
      unflushedBytes = 0;
    }
  } finally {
    pieces.return?.();
  }
  const checksum = new DataView(new ArrayBuffer(CHECKSUM_BYTES));
  checksum.setUint32(0, crc32Of(remainder));
  await handle.writeFile(new Uint8Array(checksum.buffer));
  await handle.sync();
}

async function readContents(
  handle: PlatformFile,
  onPiece: (piece: Uint8Array) => void,
): Promise<Pick<MachineBackup, 'takenAtMs' | 'checksum'>> {
  const end = (await handle.stat()).size - CHECKSUM_BYTES;
  if (end < HEADER_BYTES) throw new Error('it is too short for a backup');
  const head = await readAt(handle, 0, HEADER_BYTES);
  const header = new DataView(head.buffer);
  checkHeader(header);
  let remainder = crc32OfBytes(CRC32_START, head);
  for (let at = HEADER_BYTES; at < end; at += PIECE_BYTES) {
    const piece = await readAt(handle, at, Math.min(PIECE_BYTES, end - at));
    remainder = crc32OfBytes(remainder, piece);
    onPiece(piece);
  }
  const checksum = new DataView((await readAt(handle, end, CHECKSUM_BYTES)).buffer).getUint32(0);
  if (checksum !== crc32Of(remainder)) throw new Error('it is cut short or damaged, and its checksum does not fit');
  return { takenAtMs: header.getFloat64(8), checksum };
}

function checkHeader(header: DataView): void {
  const [magic, format] = [header.getUint32(0), header.getUint32(4)];
  if (magic === ZNODES_MAGIC) throw new MachineError('WRONG_MACHINE', 'it is a backup of znodes, which quorate restore takes');
  if (magic !== BACKUP_MAGIC) throw new MachineError('WRONG_MACHINE', 'it was not written by replica.backup');
  if (format !== FORMAT)
    throw new MachineError('WRONG_VERSION', `it has format ${format}, and this release of Quorate reads ${FORMAT}: upgrade Quorate`);
}

async function readAt(handle: PlatformFile, at: number, length: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(length);
  for (let filled = 0; filled < length;) {
    const { bytesRead } = await handle.read(bytes, filled, length - filled, at + filled);
    if (bytesRead === 0) throw new Error('it became shorter while it was read');
    filled += bytesRead;
  }
  return bytes;
}

/** Makes a rename durable, except on file systems that flush no directories. */
async function flushDirectory(directory: string): Promise<void> {
  // Unix opens a directory only for reading, and Windows flushes only what is open for writing.
  for (const flags of ['r', 'r+']) {
    try {
      return await withFile(files().fs.open(directory, flags), (handle) => handle.sync());
    } catch (error) {
      if (!['EPERM', 'EACCES', 'EBUSY', 'EISDIR', 'EINVAL', 'ENOTSUP'].includes(Object(error).code)) throw error;
    }
  }
}

async function withFile<Result>(opening: Promise<PlatformFile>, work: (handle: PlatformFile) => Promise<Result>): Promise<Result> {
  const handle = await opening;
  return await work(handle).finally(() => handle.close());
}

function files(): PlatformFiles {
  const found = platformFiles();
  if (found === undefined) throw badCall('a backup is a file, and this platform has none: use a replica that runs in Node');
  return found;
}
