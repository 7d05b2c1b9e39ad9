/** Reads all data of a place, exactly as it was after one txn. */

import { type Client, unless } from '@quorate/client/internal';
import { describeDamage } from '@quorate/log';
import { hasMachineHistory } from '@quorate/machine/internal';
import { NO_ZXID, type Zxid } from '@quorate/protocol';
import { BACKUP_PATH, type Database, type Snapshot } from '@quorate/server/internal';
import {
  type ApacheDirectoryOptions,
  databaseOf,
  readApacheDirectory,
  readStore,
  refuseMachine,
  shellWord,
} from '@quorate/system/internal';
import { readInstanceDirectory } from '../join/examine-instance.js';
import { type DirectoryPlace, hasStore } from './directory-place.js';
import { type Loss, readablePart } from './readable-part.js';

/** The number of pieces of a backup that are asked for at a time. */
const PIECES_AT_ONCE = 32;

/**
 * Reads the files of a directory, whether its server runs or not.
 *
 * @throws Error if they are damaged, or have no data of their ensemble.
 */
export async function readDirectory(
  { kind, directory, storeDir }: DirectoryPlace,
  options: Omit<ApacheDirectoryOptions, 'directory'> = {},
): Promise<Database> {
  if (kind === 'apache') return (await readApacheDirectory({ ...options, directory })).database;
  const refusal = (fault: string, cause?: unknown): Error =>
    new Error(`${directory} ${fault}: quorate doctor ${shellWord(directory)} says what to do`, { cause });
  if ((await readInstanceDirectory(directory))?.instance?.isOutdated === true) throw refusal('has another history than its ensemble');
  if (!hasStore(storeDir)) throw refusal('has no data');
  const { image, damage } = await readStore(storeDir, options.onProgress);
  refuseMachine(image, directory);
  if (damage !== undefined) throw refusal(`is damaged, ${describeDamage(damage)}`);
  // A store gets its mark when it has all data of its ensemble. One that is set aside gets no more.
  const isPart = image.mark === undefined || (image.mark.ensembleId === '' && image.snapshot === undefined);
  if (isPart && (kind !== 'aside' || (image.snapshot === undefined && image.runs.length === 0)))
    throw refusal('has no data, or only a part');
  try {
    return databaseOf(image);
  } catch (error) {
    throw refusal(`is damaged, ${(error as Error).message}`, error);
  }
}

export interface PartBeforeDamage {
  readonly fault: string;
  readonly database: Database;
  readonly loss: Loss;
}

/**
 * Reads what a damaged store has before the damage. Returns undefined if that is nothing, or if
 * `readDirectory` refuses the directory for another reason.
 */
export async function readBeforeDamage({ kind, directory, storeDir }: DirectoryPlace): Promise<PartBeforeDamage | undefined> {
  if (kind === 'apache' || !hasStore(storeDir)) return undefined;
  if ((await readInstanceDirectory(directory))?.instance?.isOutdated === true) return undefined;
  const inspection = await readStore(storeDir);
  const { image, damage } = inspection;
  // An intact store without a mark is not damaged: its server is still copying the data.
  if (hasMachineHistory(image) === true || (damage === undefined && image.mark === undefined)) return undefined;
  const { fault, database, loss } = readablePart(inspection);
  return fault === undefined || database === undefined ? undefined : { fault, database, loss };
}

/**
 * Reads the state of a client's server. Returns undefined if the server offers none, like Apache's.
 *
 * @param client a client without a chroot.
 * @throws ZooKeeperError NO_AUTH if an ACL hides anything from the client, THROTTLED_OP if the
 * server is busy with other backups, or CONNECTION_LOSS.
 */
export async function readServer(client: Client, signal: AbortSignal): Promise<Snapshot | undefined> {
  const read = async (path: string): Promise<Uint8Array | undefined> => {
    const found = await unless('NO_NODE', client.getData(path, { signal, retry: false }));
    // Any client can create a real znode there.
    return found?.stat.czxid === NO_ZXID ? found.data : undefined;
  };
  await client.sync('/', { signal });
  const head = await read(BACKUP_PATH);
  if (head === undefined) return undefined;
  const { zxid } = JSON.parse(new TextDecoder().decode(head)) as { readonly zxid: Zxid };
  const pieces: Uint8Array[] = [];
  for (;;) {
    const paths = Array.from({ length: PIECES_AT_ONCE }, (_, at) => `${BACKUP_PATH}/${pieces.length + at}`);
    for (const piece of await Promise.all(paths.map(read))) {
      if (piece === undefined) throw new Error('the server has dropped the backup, because the connection broke or stalled: try again');
      if (piece.length === 0) return { zxid, pieces };
      pieces.push(piece);
    }
  }
}
