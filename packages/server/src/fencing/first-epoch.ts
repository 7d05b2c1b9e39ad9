/**
 * Chooses the epoch in which a new or restored store begins, so that its zxids exceed those of the
 * store that it replaces (docs/decisions/services.md#fencing-tokens).
 *
 * A restore takes the epoch of the present time, or the store's own if that is greater. It adds
 * 256, and 16 times the square root of the data's age in seconds. etcd's `--bump-revision` has the
 * same purpose.
 *
 * A new ensemble of separate servers begins at epoch 1, as in ZooKeeper, unless it has a
 * `minFencingToken`.
 */
import { EPOCH_MAX, epochOf, joinPath, type Zxid } from '@quorate/protocol/internal';
import type { DataTree, NodeHandle } from '@quorate/tree';

/**
 * The greatest token that a clock or an operator can ask for: the year 2112 in microseconds. It
 * leaves half of all epochs.
 */
export const TOKEN_FLOOR_MAX = 2 ** 52;

/** The least number of epochs that a restore skips. */
export const RESTORE_EPOCHS_MIN = 256;

/** The further epochs that a restore skips, per square root of the data's age in seconds. */
const EPOCHS_PER_ROOT_SECOND = 16;

/** The age above which a restore skips no further epochs: a year, or 90,000 epochs. */
const AGE_MS_MAX = 365 * 24 * 3_600_000;

/** The epochs that a restore leaves for elections, however late its data ends. */
const SPARE_EPOCHS = 65_536;

/** Returns the token that belongs to a time: its microseconds since 1970. */
export function clockToken(wallMs: number): number {
  return Math.min(Math.max(0, Math.floor(wallMs * 1_000)), TOKEN_FLOOR_MAX);
}

/**
 * Returns the epoch after which a store continues if its history was cut short. The lost part may
 * have had many elections, and the same data may have been restored before. So the gap grows with
 * the age of the data.
 */
export function epochAfterLoss(tree: DataTree, epoch: number, wallMs: number): number {
  const ageMs = Math.min(Math.max(0, wallMs - lastChangeMs(tree)), AGE_MS_MAX);
  const gap = RESTORE_EPOCHS_MIN + rootAbove(EPOCHS_PER_ROOT_SECOND * EPOCHS_PER_ROOT_SECOND * (ageMs / 1_000));
  const wanted = Math.max(epoch, epochOf(clockToken(wallMs) as Zxid)) + gap;
  return Math.max(epoch, Math.min(wanted, EPOCH_MAX - SPARE_EPOCHS));
}

/** Returns the square root, rounded up. `Math.sqrt` may differ between engines. */
function rootAbove(square: number): number {
  let root = 0;
  while (root * root < square) root++;
  return root;
}

function lastChangeMs(tree: DataTree): number {
  let latest = 0;
  const paths = ['/'];
  for (let path = paths.pop(); path !== undefined; path = paths.pop()) {
    const node = tree.find(path) as NodeHandle;
    latest = Math.max(latest, tree.stat(node).mtime);
    for (const name of tree.children(node)) paths.push(joinPath(path, name));
  }
  return latest;
}
