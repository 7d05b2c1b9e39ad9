/** Exports a Quorate store as an Apache ZooKeeper data directory. */

import { mkdir, stat, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describeDamage } from '@quorate/log';
import { DiskError } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import { epochOf, makeZxid, NO_ZXID, refuseUnknown } from '@quorate/protocol/internal';
import { RESTORE_EPOCHS_MIN } from '@quorate/server/internal';
import { DATA_MODE } from '../store/file-modes.js';
import { sync, syncParents } from '../store/locked-directory.js';
import { makeDirectory } from '../store/make-directory.js';
import { readStore } from '../store/read-store.js';
import { refuseMachine } from '../store/refuse-machine.js';
import { databaseOf, forgetMembers, membersIn } from '../store/stored-database.js';
import type { OnProgress } from '../store/work-progress.js';
import { checkEmpty } from './import.js';
import { LOG_FILE_HEADER } from './log-file.js';
import { apacheSnapshot } from './snapshot-writer.js';

export interface ExportOptions {
  /** The directory of the store. No process may be using it. */
  readonly dataDir: string;
  /** The target directory, which must be empty or absent. The files go into `version-2`. */
  readonly directory: string;
  readonly onProgress?: OnProgress | undefined;
}

export interface Exported {
  /** The path of the snapshot. */
  readonly snapshot: string;
  readonly lastZxid: Zxid;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly znodes: number;
  readonly sessions: number;
  /** The voters of the store's ensemble, if known. The export does not name them. */
  readonly voters: readonly number[];
}

/**
 * Writes the contents of a store as an Apache ZooKeeper snapshot, with its epochs. Does not change
 * the store. Includes uncommitted txns at the end of the log, as the next leader would.
 *
 * The snapshot has its seals and its digest, and the log is empty. After a restore, the export
 * begins in the epoch to which the restore has skipped, so fencing tokens do not fall. The members
 * are left out. In the target, `lost+found`, `myid`, `initialize`, `zoo.cfg` and hidden files do
 * not count as data.
 *
 * @throws RangeError if the target is not empty, or the store is damaged or empty.
 * @throws DiskError LOCKED if a process is using the store.
 *
 * @example
 * await exportApache({ dataDir: 'data', directory: '/var/lib/zookeeper' });
 */
export async function exportApache(options: ExportOptions): Promise<Exported> {
  refuseUnknown('exportApache', options, { dataDir: true, directory: true, onProgress: true });
  const { dataDir, directory, onProgress = () => {} } = options;
  const folder = join(directory, 'version-2');
  await stat(dataDir);
  makeDirectory(directory);
  await checkEmpty(directory);
  const { image, damage, isInUse } = await readStore(dataDir, onProgress);
  refuseMachine(image, dataDir);
  if (isInUse) throw new DiskError('LOCKED', `another process uses this directory, ${dataDir}: stop it first`);
  if (damage !== undefined)
    throw new RangeError(`${dataDir} is damaged, ${describeDamage(damage)}: quorate doctor ${dataDir} says what to do`);
  const { snapshot: stored, runs, mark } = image;
  // A store that was formatted and never served has an empty tree.
  if (stored === undefined && runs.length === 0 && mark === undefined)
    throw new RangeError(`${dataDir} has nothing to export: it is not a store, or it is empty`);
  const database = databaseOf(image);
  const voters = membersIn(database)?.voters ?? mark?.voters ?? [];
  forgetMembers(database);
  const { lastZxid, tree, sessions } = database;
  await mkdir(folder, { mode: 0o775 });
  const { acceptedEpoch } = image;
  // A restore skips epochs, so that no zxid is used again. A standalone Apache ignores the files of
  // the epochs, and counts on from the snapshot's name. Its leaders name an epoch's start so too.
  const hasSkipped = lastZxid !== NO_ZXID && acceptedEpoch >= epochOf(lastZxid) + RESTORE_EPOCHS_MIN;
  const [currentEpoch, zxid] = hasSkipped ? [acceptedEpoch, makeZxid(acceptedEpoch, 0)] : [image.currentEpoch, lastZxid];
  const snapshot = join(folder, `snapshot.${zxid.toString(16)}`);
  const onZnodes = (done: number): void => onProgress({ step: 'write', done, total: tree.nodeCount, unit: 'znodes' });
  await writeFlushed(snapshot, apacheSnapshot(database, onZnodes, zxid));
  // Write an empty log, so that a later import does not report the logs as missing.
  await writeFlushed(join(folder, `log.${zxid.toString(16)}`), LOG_FILE_HEADER);
  await writeFlushed(join(folder, 'acceptedEpoch'), String(acceptedEpoch));
  await writeFlushed(join(folder, 'currentEpoch'), String(currentEpoch));
  await sync(folder);
  await syncParents(resolve(folder));
  return { snapshot, lastZxid, acceptedEpoch, currentEpoch, znodes: tree.nodeCount, sessions: sessions.size, voters };
}

function writeFlushed(file: string, data: string | Uint8Array | Iterable<Uint8Array>): Promise<void> {
  return writeFile(file, data, { flag: 'wx', flush: true, mode: DATA_MODE });
}
