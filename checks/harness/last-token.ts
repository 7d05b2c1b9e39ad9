import { spansIn } from '@quorate/server/internal';
import type { DataTree } from '@quorate/tree';
import { tokenOf } from '../../packages/server/src/fencing/token-spans.ts';

/** Returns the token of the last txn that a tree has applied. */
export function lastTokenIn(tree: DataTree): number {
  return tokenOf(spansIn(tree), tree.lastZxid);
}
