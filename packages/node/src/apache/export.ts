/** The store of a server of ours as a data directory of an Apache ZooKeeper. */
import { mkdir, open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describeDamage, type Inspection, inspect } from '@quorate/log';
import type { DiskError } from '@quorate/ports';
import { decodeTxn, formatZxid, isApacheTxn, type Zxid } from '@quorate/protocol';
import { Database, type StoredImage } from '@quorate/server';
import { meteredDisk } from '../monitoring/metered-disk.js';
import { FileDisk } from '../store/file-disk.js';
import type { OnProgress } from '../store/work-progress.js';
import { checkEmpty } from './import.js';
import { LOG_FILE_HEADER } from './log-file.js';
import { apacheSnapshot } from './snapshot-writer.js';

export interface ExportOptions {
  /** The folder of the store. No process uses it. */
  readonly dataDir: string;
  /** Where to write: a folder that is empty, or is not there yet. The files are in its folder `version-2`. */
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
}

/**
 * Writes all that a store holds as a snapshot from which Apache ZooKeeper starts, and its epochs. The store stays as it is. Txns at its end that no quorum had yet are written,
 * too, as they would be taken by the next leader.
 *
 * @throws RangeError where the folder is not empty, or the store is damaged or empty; DiskError LOCKED where a process uses the store.
 */
export async function exportApache({ dataDir, directory, onProgress = () => {} }: ExportOptions): Promise<Exported> {
  const folder = join(directory, 'version-2');
  await stat(dataDir);
  await mkdir(directory, { recursive: true });
  await checkEmpty(directory);
  const { image, damage } = await inspectStore(dataDir, onProgress);
  if (damage !== undefined)
    throw new RangeError(`${dataDir} is damaged, ${describeDamage(damage)}: quorate doctor ${dataDir} says what to do`);
  const { snapshot: stored, runs, mark } = image;
  // A store that was formatted and never served has an empty tree.
  if (stored === undefined && runs.length === 0 && mark === undefined)
    throw new RangeError(`${dataDir} has nothing to export: it is no store, or an empty one`);
  const database = databaseOf(image);
  const { lastZxid, tree, sessions } = database;
  await mkdir(folder);
  const { acceptedEpoch, currentEpoch } = image;
  const snapshot = join(folder, `snapshot.${lastZxid.toString(16)}`);
  const onZnodes = (done: number): void => onProgress({ step: 'write', done, total: tree.nodeCount, unit: 'znodes' });
  await writeFlushed(snapshot, apacheSnapshot(database, onZnodes));
  // A log without txns, so that nobody has to ask where the logs of this snapshot are.
  await writeFlushed(join(folder, `log.${lastZxid.toString(16)}`), [LOG_FILE_HEADER]);
  await writeFlushed(join(folder, 'acceptedEpoch'), [new TextEncoder().encode(String(acceptedEpoch))]);
  await writeFlushed(join(folder, 'currentEpoch'), [new TextEncoder().encode(String(currentEpoch))]);
  await flushFolder(folder);
  await flushFolder(directory);
  return { snapshot, lastZxid, acceptedEpoch, currentEpoch, znodes: tree.nodeCount, sessions: sessions.size };
}

/** What a store holds, which no process may use meanwhile. Nothing in it changes. @throws DiskError. */
export async function inspectStore(dataDir: string, onProgress: OnProgress = () => {}): Promise<Inspection> {
  let done = 0;
  const files = FileDisk.open(dataDir);
  const disk = meteredDisk(files, {
    onBytes: (count) => {
      done += count;
      // How much of a segment is in use is known once it has been read.
      onProgress({ step: 'read', done, total: undefined, unit: 'bytes' });
    },
  });
  try {
    await new Promise<void>((resolve, reject) => disk.lock((error?: DiskError) => (error === undefined ? resolve() : reject(error))));
    return await new Promise((resolve, reject) => inspect(disk, (result) => (result instanceof Error ? reject(result) : resolve(result))));
  } finally {
    disk.close();
    await files.released;
  }
}

/**
 * What the bytes of a store come to.
 *
 * @throws ProtocolError, InvariantError or TxnError where they are not those of a server, though the store has given them as they were written.
 */
export function databaseOf({ snapshot, runs }: StoredImage): Database {
  const database = snapshot === undefined ? new Database() : Database.deserialize(Buffer.concat(snapshot.pieces), snapshot.zxid);
  for (const { zxid, payloads } of runs)
    for (const [i, payload] of payloads.entries()) {
      try {
        const { header, txn, digest, fromApache } = database.complete(decodeTxn(payload));
        database.apply(header, txn, () => {}, fromApache);
        database.checkDigest(digest, fromApache);
      } catch (error) {
        // A server leaves out a txn of Apache's leader that it cannot apply.
        if (!isApacheTxn(payload)) throw new TxnError((zxid + i) as Zxid, error as Error);
        database.passOver((zxid + i) as Zxid);
      }
    }
  return database;
}

/** A txn of a log cannot be applied, although all its bytes are as they were written: a server with this log ends at it at every start. */
export class TxnError extends Error {
  override readonly name = 'TxnError';
  readonly zxid: Zxid;

  constructor(zxid: Zxid, cause: Error) {
    super(`txn ${formatZxid(zxid)} cannot be applied: ${cause.message}`, { cause });
    this.zxid = zxid;
  }
}

async function writeFlushed(file: string, pieces: Iterable<Uint8Array>): Promise<void> {
  const handle = await open(file, 'wx');
  try {
    for (const piece of pieces) await handle.writeFile(piece);
    await handle.sync();
  } finally {
    await handle.close();
  }
}

async function flushFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r');
  await handle.sync();
  await handle.close();
}
