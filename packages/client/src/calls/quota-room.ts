/** Reads how much a hard quota still allows, also under a chroot. */
import { limitsPathOf, numberOf, parentOf, parseQuota, statsPathOf, validatePath } from '@quorate/protocol/internal';
import { addChroot, outerPath } from '../connection/chroot.js';
import { unless } from './expected-errors.js';

/** The znodes and the bytes that may be added. Each is `Infinity` if it has no hard limit. */
export interface QuotaRoom {
  readonly count: number;
  readonly bytes: number;
}

export async function readQuotaRoom(
  chroot: string | undefined,
  path: string,
  read: (path: string) => Promise<{ readonly data: Uint8Array }>,
): Promise<QuotaRoom | undefined> {
  validatePath(path);
  const numbersAt = (znode: string) => unless('NO_NODE', read(outerPath(chroot, znode))).then((found) => found && parseQuota(found.data));
  const subtrees: string[] = [];
  for (let at = chroot === undefined ? path : addChroot(chroot, path); at !== '/'; at = parentOf(at)) subtrees.push(at);
  const found = await Promise.all(subtrees.map(async (subtree) => ({ subtree, limits: await numbersAt(limitsPathOf(subtree)) })));
  // A znode counts only in the quota with the longest path.
  const { subtree, limits } = found.find((each) => each.limits !== undefined) ?? {};
  if (subtree === undefined || limits === undefined) return undefined;
  const [count, bytes] = [numberOf(limits, 'countHardLimit'), numberOf(limits, 'byteHardLimit')];
  const used = count < 0n && bytes < 0n ? undefined : await numbersAt(statsPathOf(subtree));
  return used && { count: roomOf(count, numberOf(used, 'count')), bytes: roomOf(bytes, numberOf(used, 'bytes')) };
}

function roomOf(limit: bigint, used: bigint): number {
  return limit < 0n ? Number.POSITIVE_INFINITY : Number(limit - used);
}
