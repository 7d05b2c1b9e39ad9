/** Prepares an empty store for a new ensemble. */
import { realClock } from '@quorate/ports';
import { epochOf, isProtocolError, type Zxid } from '@quorate/protocol/internal';
import { epochAfterLoss, type Sid, type Snapshot, type Storage, type StoredImage } from '@quorate/server/internal';
import { nameOf } from '@quorate/zab/internal';
import { checkImported } from '../../apache/unimported-data.js';
import { type Backup, readBackup, restoredName } from '../../store/backup-file.js';
import { saveFormerVoters } from '../../store/former-voters.js';
import { refuseMachine } from '../../store/refuse-machine.js';
import { completed, fillStore, founderMark, recovered, withStore } from '../../store/store-calls.js';
import { databaseOf, forgetMembers, membersIn } from '../../store/stored-database.js';

/**
 * Prepares an empty directory for a new ensemble, with a name and optional initial data.
 *
 * The ensemble starts only when all voters are reachable and none has ever belonged to an ensemble.
 * It is therefore harmless to format the replacement disk of an existing member.
 *
 * @param backup the initial data: the output of the admin command `snapshot`, or the path of such a
 * file. At least one voter needs it, and all may get the same. It becomes part of the ensemble's
 * name.
 * @returns the name of the ensemble.
 * @throws RangeError if the store is not empty, TypeError if the backup is invalid, or DiskError.
 */
export async function formatStore(dataDir: string, ensembleId: string, backup?: Uint8Array | string): Promise<string> {
  return formatStoreWith(dataDir, ensembleId, backup === undefined ? undefined : readBackup(backup));
}

/** Does what `formatStore` does, with a backup that has been read. */
export async function formatStoreWith(dataDir: string, ensembleId: string, backup: Backup | undefined): Promise<string> {
  await checkImported(dataDir);
  return withStore(dataDir, (storage) => prepareStore(storage, ensembleId, backup, (voters) => saveFormerVoters(dataDir, voters)));
}

/**
 * Formats a directory like `formatStore`, unless its ensemble already has this name.
 *
 * @returns true if it formatted the directory.
 * @throws the same errors as `formatStore`.
 */
export async function ensureFormatted(dataDir: string, ensembleId: string): Promise<boolean> {
  checkName(ensembleId);
  await checkImported(dataDir);
  return withStore(dataDir, async (storage) => {
    const image = await recovered(storage);
    if (nameOf(image.mark?.ensembleId ?? '') === ensembleId) return false;
    checkUnused(image);
    await completed((done) => storage.saveMark(founderMark(ensembleId, 0 as Zxid), done));
    return true;
  });
}

/**
 * Formats any kind of store as `formatStore` does. It must not have been recovered yet.
 *
 * @param onFormerVoters receives the voters of the backup, before anything is written.
 */
export async function prepareStore(
  storage: Storage,
  ensembleId: string,
  begin?: Backup,
  onFormerVoters?: (voters: readonly Sid[]) => Promise<void>,
): Promise<string> {
  checkName(ensembleId);
  const name = begin === undefined ? ensembleId : restoredName(ensembleId, begin);
  checkUnused(await recovered(storage));
  const restored = begin && restoredFrom(begin);
  await onFormerVoters?.(restored?.voters ?? []);
  if (restored !== undefined) await fillStore(storage, restored.snapshot, restored.acceptedEpoch, epochOf(restored.snapshot.zxid));
  // Write the mark last, so that a partly filled store belongs to no ensemble.
  await completed((done) => storage.saveMark(founderMark(name, begin?.zxid ?? (0 as Zxid)), done));
  return name;
}

/** A backup without the members of its ensemble. */
interface Restored {
  readonly snapshot: Snapshot;
  /** The voters among those members. */
  readonly voters: readonly Sid[];
  readonly acceptedEpoch: number;
}

function restoredFrom(snapshot: Snapshot): Restored {
  const epoch = epochOf(snapshot.zxid);
  try {
    const database = databaseOf({ snapshot, runs: [] });
    const voters = membersIn(database)?.voters ?? [];
    const acceptedEpoch = epochAfterLoss(database.tree, epoch, realClock.wallNow());
    const pieces = forgetMembers(database) ? [...database.snapshot()] : snapshot.pieces;
    return { voters, acceptedEpoch, snapshot: { zxid: snapshot.zxid, pieces } };
  } catch (error) {
    // The server reports an unreadable snapshot when it starts.
    if (isProtocolError(error)) return { snapshot, voters: [], acceptedEpoch: epoch };
    throw error;
  }
}

function checkName(ensembleId: string): void {
  if (ensembleId === '') throw new RangeError('an ensemble has a name: ensembleId must not be empty');
}

/**
 * @throws RangeError if the store has been used or formatted. A store whose server has only waited
 * for its peers counts as unused.
 */
function checkUnused(image: StoredImage): void {
  refuseMachine(image, 'this store');
  const { acceptedEpoch, mark, snapshot, runs, damage } = image;
  const isFree = mark === undefined || (mark.isPending === true && mark.ensembleId === '');
  if (acceptedEpoch !== 0 || !isFree || snapshot !== undefined || runs.length > 0 || damage !== undefined)
    throw new RangeError('only an empty store can be formatted: this one has been in use');
}
