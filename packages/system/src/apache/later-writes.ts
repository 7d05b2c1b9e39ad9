/** Finds out if Apache ZooKeeper has changed a znode after a point of its history. */
import { stat } from 'node:fs/promises';
import { OpCode, type Txn, type Zxid } from '@quorate/protocol/internal';
import { ignoringErrors } from '../ignoring-errors.js';
import { type ApacheDirectoryOptions, filesOf, folderOf, follows, LOG, lastTxn, logsAbove, SNAPSHOT } from './directory.js';
import { type LoggedTxn, readLogFile } from './log-file.js';

/** A point in Apache's history. */
export interface HistoryPoint {
  /** The last txn up to it; undefined if only the time is known. */
  readonly zxid: Zxid | undefined;
  /**
   * The time that no txn up to it exceeds. It reveals a history that has begun anew, and so has low
   * zxids.
   */
  readonly timeMs: number;
}

/** The txns that a server makes although no client changes a znode. */
const IDLE_TXNS: readonly number[] = [OpCode.createSession, OpCode.closeSession, OpCode.deleteContainer, OpCode.error, OpCode.check];

/** Returns the latest time in the logs that `hasWritesAfter` reads, among the txns up to `zxid`. */
export async function timeAt(options: ApacheDirectoryOptions, zxid: Zxid): Promise<number> {
  let timeMs = 0;
  const onTxn = ({ header }: LoggedTxn): void => {
    if (header.zxid <= zxid) timeMs = Math.max(timeMs, header.time);
  };
  for (const { file } of logsAbove(await logsOf(options), zxid)) await readLogFile(file, { onTxn, onBytes() {} });
  return timeMs;
}

/** Returns true if Apache has changed a znode after this point, or txns after it are missing. */
export async function hasWritesAfter(options: ApacheDirectoryOptions, { zxid, timeMs }: HistoryPoint): Promise<boolean> {
  let last = zxid;
  let hasWrites = false;
  let oldestMs = Number.POSITIVE_INFINITY;
  const onTxn = ({ header, txn }: LoggedTxn): void => {
    oldestMs = Math.min(oldestMs, header.time);
    if (last !== undefined && header.zxid > last) {
      hasWrites ||= !isIdle(txn) || !follows(last, header.zxid);
      last = header.zxid;
    } else hasWrites ||= header.time > timeMs && !isIdle(txn);
  };
  const logs = await logsOf(options);
  for (const log of zxid === undefined ? logs.toReversed() : logsAbove(logs, zxid)) {
    // Apache may have kept years of logs, and a copy gives them all a new time.
    if (zxid === undefined && (oldestMs <= timeMs || (await stat(log.file)).mtimeMs < timeMs)) continue;
    // Apache begins a new log at each start. Damage to an imported one must not stop a server.
    await readLogFile(log.file, { onTxn, onBytes() {} }).catch(() => {
      hasWrites ||= zxid !== undefined && log.zxid > zxid;
    });
    if (hasWrites) return true;
  }
  const newest = (await filesOf(folderOf(options.directory), SNAPSHOT)).at(-1);
  return newest !== undefined && last !== undefined && lastTxn(newest.zxid) > last;
}

function isIdle(txn: Txn): boolean {
  return txn.type === OpCode.multi ? txn.txns.every(isIdle) : IDLE_TXNS.includes(txn.type);
}

/** Lists the logs. Their directory may have been removed since the import. */
async function logsOf({ directory, logDirectory }: ApacheDirectoryOptions): ReturnType<typeof filesOf> {
  const folder = ignoringErrors(() => folderOf(logDirectory ?? directory));
  return folder === undefined ? [] : await filesOf(folder, LOG);
}
