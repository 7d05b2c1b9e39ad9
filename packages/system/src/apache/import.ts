/** Imports an Apache ZooKeeper data directory into a Quorate store. */

import { readdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { Notice } from '@quorate/log';
import { DiskError } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import { refuseUnknown } from '@quorate/protocol/internal';
import type { Storage } from '@quorate/server';
import { saveFormerVoters } from '../store/former-voters.js';
import { isLockName } from '../store/lock/lock-names.js';
import { completed, founderMark, recovered, withStore } from '../store/store-calls.js';
import { closeEndedSessions, forgetMembers, membersIn } from '../store/stored-database.js';
import type { OnProgress } from '../store/work-progress.js';
import { type ApacheDirectory, type ApacheDirectoryOptions, readApacheDirectory } from './directory.js';
import { recordImport } from './import-record.js';
import { hasUnimportedData } from './unimported-data.js';

export interface ImportOptions extends ApacheDirectoryOptions {
  /**
   * The directory of the new store. It must exist and be empty, or be `directory` itself; the store
   * is then written next to Apache's files.
   */
  readonly dataDir: string;
  /** The name of the new ensemble, the same for all its servers. */
  readonly ensembleId: string;
}

export interface Imported extends Omit<ApacheDirectory, 'database'> {
  /** The last txn that the store has. */
  readonly lastZxid: Zxid;
  readonly znodes: number;
  readonly sessions: number;
}

/**
 * Creates the store of a voter of a new ensemble from an Apache ZooKeeper data directory. Copies
 * the tree, the sessions, the last zxid and the epochs, and does not change Apache's files. It
 * leaves out ephemerals whose session has ended, as Apache does, unless its id is negative.
 *
 * The mark is written last, so an interrupted import belongs to no ensemble. Empty its directory
 * before you retry.
 *
 * Snapshots may be plain or compressed with gzip. An incomplete last write is ignored. The content
 * of `/zookeeper/config` is removed, or clients such as Curator would return to the old servers. In
 * the target, `lost+found`, `myid`, `initialize`, `zoo.cfg` and hidden files do not count as data.
 *
 * If it refuses a damaged source, it names the file and the offset, and writes nothing.
 *
 * @throws ApacheFileError if the source cannot be read, RangeError if the target is not empty, or
 * DiskError.
 *
 * @example
 * await importApache({ directory: '/var/lib/zookeeper', dataDir: 'data', ensembleId: 'shop' });
 */
export async function importApache(options: ImportOptions): Promise<Imported> {
  refuseUnknown('importApache', options, {
    dataDir: true,
    ensembleId: true,
    directory: true,
    logDirectory: true,
    ignoreDigest: true,
    onProgress: true,
  });
  const { dataDir, ensembleId } = options;
  if (ensembleId === '') throw new RangeError('an ensemble has a name: ensembleId must not be empty');
  if (resolve(dataDir) === resolve(options.directory)) await checkNotImported(dataDir);
  else await checkEmpty(dataDir);
  const source = await readApacheDirectory(options);
  const { database, ...read } = source;
  const { tree, sessions, lastZxid } = database;
  await writeStore(source, options);
  return { ...read, lastZxid, znodes: tree.nodeCount, sessions: sessions.size };
}

/** @throws RangeError if the directory has no Apache data, or already has a Quorate store. */
async function checkNotImported(dataDir: string): Promise<void> {
  if (!(await hasUnimportedData(dataDir)))
    throw new RangeError(`${dataDir} has a store of quorate already, or no data of Apache ZooKeeper`);
}

/** Names that do not count as data: the file system or the operator creates them. */
const NAMES_OF_NO_DATA: ReadonlySet<string> = new Set(['lost+found', 'myid', 'initialize', 'zoo.cfg']);

/**
 * Checks that a directory holds no data. Ignores hidden files.
 *
 * @throws RangeError that lists the files found, or a system error if the directory is missing.
 */
export async function checkEmpty(folder: string): Promise<void> {
  const names = (await readdir(folder)).filter((name) => !(name.startsWith('.') || NAMES_OF_NO_DATA.has(name) || isLockName(name)));
  if (names.length > 0)
    throw new RangeError(`${folder} is not empty, it has ${names.slice(0, 3).join(', ')}: give a folder with nothing in it`);
}

async function writeStore(source: ApacheDirectory, options: ImportOptions): Promise<void> {
  const { dataDir, ensembleId, onProgress = () => {} } = options;
  const { database, acceptedEpoch, currentEpoch } = source;
  const { lastZxid } = database;
  const voters = membersIn(database)?.voters ?? [];
  forgetMembers(database);
  closeEndedSessions(database);
  const pieces = reported(database.snapshot(), onProgress);
  let skipped: Notice | undefined;
  const onNotice = (notice: Notice): void => {
    if (notice.type === 'snapshotSkipped') skipped = notice;
  };
  const fill = async (store: Storage): Promise<void> => {
    await recovered(store);
    await saveFormerVoters(dataDir, voters);
    await recordImport(dataDir, options, database);
    await completed((done) => store.saveSnapshot(lastZxid, pieces, done));
    if (skipped !== undefined) throw new DiskError('NO_SPACE', `there is no room for the snapshot in ${dataDir}`);
    await completed((done) => store.saveAcceptedEpoch(acceptedEpoch, done));
    await completed((done) => store.saveCurrentEpoch(currentEpoch, done));
    await completed((done) => store.saveMark(founderMark(ensembleId, lastZxid), done));
  };
  await withStore(dataDir, fill, onNotice);
}

function* reported(pieces: Iterable<Uint8Array>, onProgress: OnProgress): Generator<Uint8Array> {
  let done = 0;
  for (const piece of pieces) {
    yield piece;
    done += piece.length;
    onProgress({ step: 'write', done, total: undefined, unit: 'bytes' });
  }
}
