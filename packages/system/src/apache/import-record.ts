/**
 * Records what an import has read, so that no server serves the store after Apache ZooKeeper has
 * taken further writes.
 *
 * The note has the last `zxid` of the import, and its `timeMs`. Without the note, Apache's files in
 * the same directory are compared with the start of the ensemble's history, or else with the age of
 * `manifest-a`.
 */
import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { NO_ZXID, type TxnDigest, type Zxid } from '@quorate/protocol';
import type { Database, StoredImage } from '@quorate/server';
import { formatDigest } from '@quorate/tree/internal';
import { ignoringErrors } from '../ignoring-errors.js';
import { shellWord } from '../logging/shell-word.js';
import { readNote, saveNote } from '../store/notes.js';
import { databaseOf } from '../store/stored-database.js';
import { type ApacheDirectoryOptions, isApacheDirectory } from './directory.js';
import { type HistoryPoint, hasWritesAfter, timeAt } from './later-writes.js';

const NOTE = 'imported-from-apache';

interface ImportRecord {
  readonly format: 1;
  /** Apache's directory; absent if it is that of the store, which may be moved. */
  readonly directory?: string | undefined;
  /** Apache's log directory, if it is another one. */
  readonly logDirectory?: string | undefined;
  readonly zxid: Zxid;
  readonly timeMs: number;
  /** The digest of the imported tree. */
  readonly digest: string;
}

export async function recordImport(dataDir: string, source: ApacheDirectoryOptions, database: Database): Promise<void> {
  const [directory, logDirectory] = [resolve(source.directory), resolve(source.logDirectory ?? source.directory)];
  const record: ImportRecord = {
    format: 1,
    directory: directory === resolve(dataDir) ? undefined : directory,
    logDirectory: logDirectory === directory ? undefined : logDirectory,
    zxid: database.lastZxid,
    timeMs: await timeAt(source, database.lastZxid),
    digest: digestOf(database),
  };
  await saveNote(dataDir, NOTE, `${JSON.stringify(record)}\n`);
}

/**
 * Returns why no server may serve a store, if Apache's files have writes that it lacks.
 *
 * @param apacheLogDir the `dataLogDir` of zoo.cfg, which belongs to Apache's files in `dataDir`.
 */
export async function whyOvertaken(dataDir: string, image: StoredImage, apacheLogDir: string | undefined): Promise<string | undefined> {
  const record = ignoringErrors(() => JSON.parse(readNote(dataDir, NOTE) ?? '') as ImportRecord);
  const directory = record?.directory ?? dataDir;
  if (image.damage !== undefined || ignoringErrors(() => isApacheDirectory(directory)) !== true) return undefined;
  const isInPlace = directory === dataDir;
  const logDirectory = (isInPlace ? apacheLogDir : undefined) ?? record?.logDirectory;
  const isEmpty = image.snapshot === undefined && image.runs.length === 0;
  const point = isEmpty ? { zxid: NO_ZXID, timeMs: 0 } : (record ?? unrecordedPoint(dataDir, image));
  if (!(await hasWritesAfter({ directory, logDirectory }, point))) return undefined;
  const [clear, keep] = isInPlace
    ? [`move manifest-*, segment-* and snapshot-* out of ${dataDir}`, `move Apache's version-2 out of ${dataDir}`]
    : ['take an empty directory', `delete ${join(dataDir, NOTE)}`];
  const fact = `Apache ZooKeeper has writes in ${directory} that the store in ${dataDir} lacks.`;
  if (isEmpty)
    return (
      `${fact} The store is empty. If an import was interrupted, stop Apache, ${clear}, and import again. ` +
      `If the other servers of its ensemble serve their data, ${keep}: this one then copies theirs`
    );
  return (
    `${fact} ${ownWritesText(dataDir, image, record)}` +
    `Stop Apache, and choose the same side on every server. To go on with Apache's data, ${clear}, and import again. ` +
    `To go on with the store, and without those writes, ${keep}` +
    (isInPlace ? '' : `. Do that too if ${directory} now has other data, such as an export`)
  );
}

/**
 * Returns the latest point that a store without a record can have imported. The mark of a static
 * ensemble names it. Otherwise no import has read a txn that is younger than the store's files.
 */
function unrecordedPoint(dataDir: string, { mark }: StoredImage): HistoryPoint {
  const manifest = statSync(join(dataDir, 'manifest-a'), { throwIfNoEntry: false });
  // Some file systems have no time of birth.
  return { zxid: mark?.begins || undefined, timeMs: manifest?.birthtimeMs || Number.POSITIVE_INFINITY };
}

function ownWritesText(dataDir: string, image: StoredImage, record: ImportRecord | undefined): string {
  const isUnchanged = record === undefined ? image.mark?.isPending === true : digestOf(databaseOf(image)) === record.digest;
  if (isUnchanged) return 'No znode has changed in the store since the import. ';
  return (
    `The store ${record === undefined ? 'may have' : 'has'} later writes too, and both sides cannot be merged: ` +
    `save them by quorate backup ${shellWord(dataDir)} BACKUP. `
  );
}

function digestOf({ tree }: Database): string {
  return formatDigest(tree.digest as TxnDigest);
}
