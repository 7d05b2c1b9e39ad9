/** Opens the store in a directory, for a server or for a replica of a machine. */

import { resolve } from 'node:path';
import { describeDamage, LogStorage, type Notice } from '@quorate/log';
import { type Disk, realClock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import type { Storage } from '@quorate/server';
import type { DamageLog } from '../logging/damage-log.js';
import { type Logger, warnAloud } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { checkBuildFolder } from './build-folder.js';
import { CommitNote } from './commit-note.js';
import { DiskCalls } from './disk-calls.js';
import { FileDisk } from './file-disk.js';
import { closeToOthers } from './file-modes.js';
import { LastCopy } from './last-copy.js';

/** The time for which a server with a full disk waits for commits that let it free its log. */
const ROOM_WAIT_MS = 5_000;

interface DirectoryStoreOptions {
  readonly damageLog: DamageLog;
  readonly meter?: { disk(disk: Disk): Disk } | undefined;
  readonly onSkipped?: (zxid: Zxid) => void;
  readonly intervalBytesMin?: number;
  readonly roomWaitMs?: number;
  readonly ownsLoop?: boolean | undefined;
  /** The directory in which lost writes are kept; by default that of the store. */
  readonly lostWritesDir?: string | undefined;
}

export interface DirectoryStore {
  readonly storage: Storage;
  readonly lastCopy: LastCopy;
  readonly commitNote: CommitNote;
  /** Resolves when the store is closed, and nothing more is written to its directory. */
  readonly released: Promise<void>;
}

/** Returns the store in a directory, which logs its notices. Recovering it takes the lock. */
export function openDirectoryStore(
  { sid, dataDir }: { readonly sid: number; readonly dataDir: string },
  log: Logger,
  { damageLog, meter, onSkipped, intervalBytesMin, ownsLoop, lostWritesDir = dataDir, roomWaitMs = ROOM_WAIT_MS }: DirectoryStoreOptions,
): DirectoryStore {
  const warning = checkBuildFolder(dataDir);
  if (warning !== undefined) warnAloud(log, { sid, dataDir }, warning);
  closeToOthers(dataDir, log);
  const disk = FileDisk.open(dataDir, { ownsLoop });
  const limited = withoutRepeats(log, { keyOf: (_, message) => message });
  const onNotice = (notice: Notice): void => {
    if (notice.type === 'spared') return damageLog.onSpared(describeDamage(notice.damage));
    if (notice.type === 'unreadable') return damageLog.onUnreadable(describeDamage(notice.damage));
    if (notice.type === 'snapshotSkipped') onSkipped?.(notice.zxid);
    limited.warn({ sid, dataDir, ...noticeFields(notice) }, `store: ${notice.type}`);
  };
  const storage = new LogStorage({
    disk: meter?.disk(disk) ?? disk,
    clock: realClock,
    roomWaitMs,
    intervalBytesMin,
    onNotice,
  });
  const lastCopy = new LastCopy(storage, { sid, storeDir: resolve(dataDir), parent: resolve(lostWritesDir) }, log);
  const commitNote = new CommitNote(dataDir, new DiskCalls({ ownsLoop: ownsLoop === true }));
  const released = disk.released.then(async () => void (await Promise.all([lastCopy.kept, commitNote.written])));
  return { storage, lastCopy, commitNote, released };
}

function noticeFields(notice: Notice): object {
  return notice.type === 'snapshotSkipped' ? { zxid: notice.zxid } : {};
}
