/**
 * Reads an Apache ZooKeeper data directory without changing it. Like `FileTxnSnapLog.restore`, it
 * loads the newest intact snapshot and replays the later txns from the logs.
 *
 * It rejects three cases that Apache only logs: a gap in the log, a digest mismatch, and a log that
 * ends before a txn that a snapshot mentions.
 */
import { readdirSync, statSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import {
  COUNTER_MAX,
  counterOf,
  EPOCH_MAX,
  epochOf,
  formatZxid,
  InvariantError,
  NO_ZXID,
  type TxnDigest,
  type Zxid,
  zxidFromBigInt,
} from '@quorate/protocol/internal';
import type { Database } from '@quorate/server';
import { agree, formatDigest } from '@quorate/tree/internal';
import { ignoringErrors } from '../ignoring-errors.js';
import type { OnProgress } from '../store/work-progress.js';
import { ApacheFileError } from './file-error.js';
import { type LogEnd, type LoggedTxn, type OnBytes, readLogFile } from './log-file.js';
import { type ApacheSnapshot, readSnapshotFile } from './snapshot-file.js';

export interface ApacheDirectoryOptions {
  /** The data directory, or its `version-2` subdirectory. */
  readonly directory: string;
  /**
   * The log directory (`dataLogDir`), or its `version-2` subdirectory. By default the logs must be
   * in `directory`. If there really are no logs, pass `directory` here as well.
   */
  readonly logDirectory?: string | undefined;
  /**
   * True to accept a tree whose digest differs from that of the last txn. Set it only if you know
   * why they differ.
   */
  readonly ignoreDigest?: boolean | undefined;
  readonly onProgress?: OnProgress | undefined;
}

/** The contents of a data directory, and the condition of its files. */
export interface ApacheDirectory {
  /** The state that Apache would serve. */
  readonly database: Database;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  /** The path of the snapshot that was loaded. */
  readonly snapshot: string;
  /** The zxid in the snapshot's file name. */
  readonly snapshotZxid: Zxid;
  /** The errors of newer, unreadable snapshots. The logs cover their txns, so nothing is lost. */
  readonly spared: readonly ApacheFileError[];
  /** The logs that were read, oldest first. */
  readonly logs: readonly ApacheLog[];
  /**
   * The number of digests in the snapshot and the txns that were compared with the tree, and how
   * many matched. The last one always matched, unless `ignoreDigest` is set.
   */
  readonly digests: { readonly compared: number; readonly agreed: number };
}

export interface ApacheLog extends LogEnd {
  readonly file: string;
  readonly txns: number;
}

interface NumberedFile {
  readonly file: string;
  readonly zxid: Zxid;
}

export const SNAPSHOT = /^snapshot\.([0-9a-f]{1,16})(?:\.gz|\.snappy)?$/;
export const LOG = /^log\.([0-9a-f]{1,16})$/;

/** Returns true if a directory, or its `version-2` subdirectory, holds Apache's files. */
export function isApacheDirectory(directory: string): boolean {
  const names = readdirSync(folderOf(directory));
  return names.some((name) => SNAPSHOT.test(name) || LOG.test(name));
}

/** @throws ApacheFileError if the complete state cannot be restored. */
export async function readApacheDirectory(options: ApacheDirectoryOptions): Promise<ApacheDirectory> {
  const { directory, logDirectory, ignoreDigest = false, onProgress = () => {} } = options;
  const folder = folderOf(directory);
  const snapshots = await filesOf(folder, SNAPSHOT);
  const logFolder = folderOf(logDirectory ?? directory);
  const logs = await filesOf(logFolder, LOG);
  const newest = snapshots[snapshots.length - 1];
  // A folder in which Apache has never made its version-2 may be a volume that is not mounted.
  const mayLackLogs = logDirectory !== undefined && (basename(logFolder) === 'version-2' || resolve(logFolder) === resolve(folder));
  if (newest !== undefined && logs.length === 0 && !mayLackLogs) throw withoutLogs(folder);
  const onBytes = await progressOver([...snapshots.slice(-1), ...logsAbove(logs, newest?.zxid ?? NO_ZXID)], onProgress);
  const { found, spared } = await newestSnapshot(folder, snapshots, onBytes);
  const replay = new Replay(found);
  const read: ApacheLog[] = [];
  for (const log of logsAbove(logs, found.zxid)) read.push(await replay.read(log.file, onBytes));
  replay.finish({ newest: newest ?? found, ignoreDigest });
  const { database } = found.snapshot;
  const epochs = await readEpochs(folder, database.lastZxid);
  return { database, ...epochs, snapshot: found.file, snapshotZxid: found.zxid, spared, logs: read, digests: replay.digests };
}

/** Returns the error for missing logs. A snapshot alone may be stale or empty. */
function withoutLogs(folder: string): ApacheFileError {
  return new ApacheFileError(
    'NOT_FOUND',
    { file: folder },
    'there is a snapshot, and no log: say where the logs are (dataLogDir; --logs) and mount them, or name this directory if there are none',
  );
}

export function folderOf(directory: string): string {
  const inner = join(directory, 'version-2');
  for (const folder of [inner, directory]) if (ignoringErrors(() => statSync(folder))?.isDirectory() === true) return folder;
  throw new ApacheFileError('NOT_FOUND', { file: directory }, 'there is no such folder');
}

/** Lists the matching files, sorted by zxid. */
export async function filesOf(folder: string, pattern: RegExp): Promise<NumberedFile[]> {
  const files: NumberedFile[] = [];
  for (const name of await readdir(folder)) {
    const digits = pattern.exec(name)?.[1];
    if (digits !== undefined) files.push({ file: join(folder, name), zxid: zxidFromBigInt(BigInt(`0x${digits}`)) });
  }
  return files.sort((one, other) => one.zxid - other.zxid || (one.file < other.file ? -1 : 1));
}

export interface FoundSnapshot extends NumberedFile {
  readonly snapshot: ApacheSnapshot;
}

async function newestSnapshot(
  folder: string,
  files: readonly NumberedFile[],
  onBytes: OnBytes,
): Promise<{ readonly found: FoundSnapshot; readonly spared: readonly ApacheFileError[] }> {
  const spared: ApacheFileError[] = [];
  for (const each of [...files].reverse()) {
    try {
      return { found: { ...each, snapshot: await readSnapshotFile(each.file, each.zxid, onBytes) }, spared };
    } catch (error) {
      if (!(error instanceof ApacheFileError)) throw error;
      spared.push(error);
    }
  }
  if (spared[0] !== undefined) throw spared[0];
  throw new ApacheFileError('NOT_FOUND', { file: folder }, 'there is no snapshot, without which Apache does not start either');
}

/**
 * Returns the logs that may hold txns after `zxid`: the last log that starts at or before
 * `zxid + 1`, and all later ones.
 */
export function logsAbove(logs: readonly NumberedFile[], zxid: Zxid): readonly NumberedFile[] {
  const first = logs.findLastIndex((log) => log.zxid <= zxid + 1);
  return logs.slice(Math.max(0, first));
}

/** Applies the txns of the logs to the database of a snapshot. */
export class Replay {
  readonly digests = { compared: 0, agreed: 0 };
  readonly #database: Database;
  readonly #from: FoundSnapshot;
  /** The first digest mismatch since the last match. */
  #differs: ApacheFileError | undefined;

  constructor(from: FoundSnapshot) {
    this.#from = from;
    this.#database = from.snapshot.database;
    this.#compareSnapshot();
  }

  async read(file: string, onBytes: OnBytes): Promise<ApacheLog> {
    let txns = 0;
    const onTxn = (txn: LoggedTxn): void => {
      txns++;
      this.apply(file, txn);
    };
    const end = await readLogFile(file, { onTxn, onBytes });
    return { file, txns, ...end };
  }

  /** @throws ApacheFileError if the txn is out of sequence or cannot be applied. */
  apply(file: string, { header, txn, digest, offset }: LoggedTxn): void {
    const last = this.#database.lastZxid;
    if (header.zxid <= this.#from.zxid) return;
    if (!follows(last, header.zxid))
      throw new ApacheFileError(
        'DAMAGED',
        { file, offset },
        `${formatZxid(header.zxid)} does not follow ${formatZxid(last)}: txns are missing between them`,
      );
    try {
      this.#database.apply(header, txn, () => {});
    } catch (error) {
      // A record with a valid checksum is still untrusted input, so this is not our bug.
      if (!(error instanceof InvariantError)) throw error;
      throw new ApacheFileError('DAMAGED', { file, offset }, `the txn ${formatZxid(header.zxid)} makes no sense: ${error.message}`);
    }
    this.#compareSnapshot();
    if (digest !== undefined) this.#compare(digest, { file, offset });
  }

  /** Compares the snapshot's own digest, once the replay reaches the zxid at which it was taken. */
  #compareSnapshot(): void {
    const { digest } = this.#from.snapshot;
    if (digest?.zxid === this.#database.lastZxid) this.#compare(digest, { file: this.#from.file });
  }

  /**
   * Compares a digest with the tree. Skips txns before the end of the fuzzy snapshot, because the
   * tree is not consistent until then.
   */
  #compare(expected: TxnDigest, place: { readonly file: string; readonly offset?: number }): void {
    const { tree, lastZxid } = this.#database;
    const digest = tree.digest as TxnDigest;
    if (expected.version !== digest.version || lastZxid < (this.#from.snapshot.digest?.zxid ?? NO_ZXID)) return;
    this.digests.compared++;
    if (agree(expected, digest)) {
      this.digests.agreed++;
      this.#differs = undefined;
      return;
    }
    const reason = `after ${formatZxid(lastZxid)} the tree has the digest ${formatDigest(digest)}, and Apache said ${formatDigest(expected)}`;
    this.#differs ??= new ApacheFileError('DIGEST', place, reason);
  }

  /**
   * Checks that the replay is complete. Only the last digest has to match, because Apache
   * mispredicts the digest of a few kinds of create.
   */
  finish({ newest, ignoreDigest }: { readonly newest: NumberedFile; readonly ignoreDigest: boolean }): void {
    const { lastZxid } = this.#database;
    const { file, snapshot } = this.#from;
    const reached = Math.max(lastTxn(newest.zxid), lastTxn(snapshot.digest?.zxid ?? NO_ZXID)) as Zxid;
    const source = newest.zxid > lastZxid ? newest.file : file;
    if (lastZxid < reached)
      throw new ApacheFileError(
        'DAMAGED',
        { file: source },
        `there was a txn ${formatZxid(reached)}, and the logs end with ${formatZxid(lastZxid)}`,
      );
    if (this.#differs !== undefined && !ignoreDigest) throw this.#differs;
    // All txns are applied, so the fuzzy tree is now consistent.
    this.#database.settle();
  }
}

/**
 * Returns the txn that a snapshot with this zxid is known to include. An Apache leader starts its
 * epoch at counter 0, which no txn has, so such a zxid says nothing about the last txn.
 */
export function lastTxn(zxid: Zxid): Zxid {
  return counterOf(zxid) === 0 ? NO_ZXID : zxid;
}

/**
 * Returns true if `zxid` directly follows `last` in its epoch, or is the first of a later epoch.
 */
export function follows(last: Zxid, zxid: Zxid): boolean {
  return zxid === last + 1 ? counterOf(last) !== COUNTER_MAX : epochOf(zxid) > epochOf(last) && counterOf(zxid) === 1;
}

/**
 * Reads the epoch files. A standalone server writes none, so they default to the epoch of the last
 * txn (`QuorumPeer.loadDataBase`).
 */
async function readEpochs(folder: string, lastZxid: Zxid): Promise<Pick<ApacheDirectory, 'acceptedEpoch' | 'currentEpoch'>> {
  const [accepted = 0, current = 0] = [await readEpoch(folder, 'acceptedEpoch'), await readEpoch(folder, 'currentEpoch')];
  const currentEpoch = Math.max(current, epochOf(lastZxid));
  return { acceptedEpoch: Math.max(accepted, currentEpoch), currentEpoch };
}

async function readEpoch(folder: string, name: string): Promise<number | undefined> {
  const file = join(folder, name);
  const text = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  });
  if (text === undefined) return undefined;
  const epoch = /^\d+\s*$/.test(text) ? Number(text) : Number.NaN;
  if (epoch <= EPOCH_MAX) return epoch;
  throw new ApacheFileError(
    'DAMAGED',
    { file, offset: 0 },
    `it must have an epoch, a whole number from 0 to ${EPOCH_MAX}, and has ${JSON.stringify(text)}`,
  );
}

/** Returns a function that counts the bytes read of these files, and reports progress. */
async function progressOver(files: readonly NumberedFile[], onProgress: OnProgress): Promise<OnBytes> {
  let total = 0;
  for (const { file } of files) total += (await stat(file)).size;
  let done = 0;
  return (count) => {
    done += count;
    // After an unreadable snapshot we read an older one, which the total does not include.
    onProgress({ step: 'read', done, total: Math.max(done, total), unit: 'bytes' });
  };
}
