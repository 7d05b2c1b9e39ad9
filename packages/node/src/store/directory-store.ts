/** Opens the store in a directory, for a server or for a replica of a machine. */
import { describeDamage, LogStorage, type Notice } from '@quorate/log';
import { type Disk, realClock } from '@quorate/ports';
import type { Zxid } from '@quorate/protocol';
import type { Storage } from '@quorate/server';
import { type Logger, silent } from '../logging/logger.js';
import { withoutRepeats } from '../logging/without-repeats.js';
import { buildFolderWarning } from './build-folder.js';
import { FileDisk } from './file-disk.js';

/** The time for which a server with a full disk waits for commits that let it free its log. */
const ROOM_WAIT_MS = 5_000;

interface DirectoryStoreOptions {
  readonly meter?: { disk(disk: Disk): Disk } | undefined;
  readonly onSkipped?: (zxid: Zxid) => void;
  readonly intervalBytesMin?: number;
  readonly roomWaitMs?: number;
  readonly ownsLoop?: boolean | undefined;
}

/** Returns the store in a directory, which logs its notices. Recovering it takes the lock. */
export function openDirectoryStore(
  { sid, dataDir }: { readonly sid: number; readonly dataDir: string },
  log: Logger,
  { meter, onSkipped, intervalBytesMin, ownsLoop, roomWaitMs = ROOM_WAIT_MS }: DirectoryStoreOptions = {},
): { readonly storage: Storage; readonly released: Promise<void> } {
  const warning = buildFolderWarning(dataDir);
  if (warning !== undefined && log === silent) process.emitWarning(`Quorate: ${warning}`);
  else if (warning !== undefined) log.warn({ sid, dataDir }, warning);
  const disk = FileDisk.open(dataDir, { ownsLoop });
  const limited = withoutRepeats(log, { keyOf: (fields, message) => ('damage' in fields ? String(fields.damage) : message) });
  const onNotice = (notice: Notice): void => {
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
  return { storage, released: disk.released };
}

function noticeFields(notice: Notice): object {
  if (notice.type === 'spared') return { damage: describeDamage(notice.damage) };
  return notice.type === 'snapshotSkipped' ? { zxid: notice.zxid } : {};
}
