/**
 * Lets `file:` go on with the readable part of a damaged store. The original is only renamed.
 *
 * If the process is killed between the two renames, the directory has no store. Its server then
 * refuses to start, and the next recovery begins by taking the original back.
 */
import { join } from 'node:path';
import type { Zxid } from '@quorate/protocol';
import { membersIn, move, readStore, removeFolder, sync } from '@quorate/system/internal';
import { STORE } from '../join/instance-files.js';
import { DAMAGED_STORE, interruptedCommand, lastOriginal } from './directory-place.js';
import { interruptionAdvice, restoreAdvice } from './file-advice.js';
import { lockStopped } from './host-lock.js';
import { installStore } from './next-store.js';
import { type Loss, readablePart } from './readable-part.js';

export interface RecoveryOffer {
  readonly fault: string;
  /** The last txn that is kept. */
  readonly lastZxid: Zxid;
  readonly znodes: number;
  readonly loss: Loss;
  /** The path that the original gets. */
  readonly original: string;
}

/**
 * Returns what a recovery would do, and changes nothing; undefined if the store needs none.
 *
 * @throws Error if nothing can be read, or the store is not that of `file:`.
 */
export async function offerRecovery(directory: string): Promise<RecoveryOffer | undefined> {
  return (await planRecovery(directory))?.offer;
}

/**
 * Recovers a store. Returns false if it needs no recovery.
 *
 * @param onOffer called before anything changes.
 * @throws the errors of `offerRecovery`; Error if the directory is in use.
 */
export async function recoverFile(directory: string, onOffer: (offer: RecoveryOffer) => void): Promise<boolean> {
  await using _lock = await lockStopped(directory);
  const plan = await planRecovery(directory);
  if (plan === undefined) return false;
  const { offer, database } = plan;
  const store = join(directory, STORE);
  onOffer(offer);
  if (interruptedCommand(directory) === 'recover') {
    await removeFolder(store);
    await move(offer.original, store);
    await sync(directory);
  }
  const makeWay = () => move(store, offer.original).then(() => sync(directory));
  await installStore(directory, { zxid: database.lastZxid, pieces: [...database.snapshot()] }, { command: 'recover', makeWay });
  return true;
}

async function planRecovery(directory: string) {
  const interrupted = interruptedCommand(directory);
  if (interrupted === 'restore') throw new Error(interruptionAdvice(directory, interrupted));
  const original = join(directory, DAMAGED_STORE + (lastOriginal(directory) + (interrupted === undefined ? 1 : 0)));
  const inspection = await readStore(interrupted === undefined ? join(directory, STORE) : original);
  const { fault, database, loss } = readablePart(inspection);
  if (fault === undefined) return undefined;
  if (database === undefined)
    throw new Error(
      `nothing can be recovered, ${fault}. To begin without data, move ${join(directory, STORE)} away. ${restoreAdvice(directory)}`,
    );
  const voters = membersIn(database)?.voters ?? inspection.image.mark?.voters ?? [];
  if (voters.length > 1)
    throw new Error(
      `${directory} has the store of one of ${voters.length} voters, not that of file:. Start its server: the others mend it`,
    );
  return { database, offer: { fault, lastZxid: database.lastZxid, znodes: database.tree.nodeCount, loss, original } };
}
