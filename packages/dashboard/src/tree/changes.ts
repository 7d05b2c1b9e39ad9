/**
 * Changes znodes as their caller has seen them. A version is not enough for that, since it begins
 * anew with each znode at a path. No request compares a zxid, so a read just before the write does.
 *
 * That does not protect a znode that is replaced between the read and the write, or created while
 * its subtree is being deleted. An edit or an import that meets this says so.
 */
import { allChildren, type CallOptions, type Client, inBatches, unless } from '@quorate/client/internal';
import { type Acl, formatZxid, joinPath, parentOf, type Stat, type Zxid } from '@quorate/protocol/internal';
import type { Count } from '../answers/tree.js';
import { ApiError, badRequest } from '../api-error.js';
import { countSubtree, isMasked, isReserved, withPartialResult } from './znodes.js';

/** The number of znodes that a deletion looks at in one step. */
const READS_PER_STEP = 256;

/** The state in which a caller has seen a znode. */
export interface Seen {
  readonly version: number;
  readonly mzxid?: Zxid | undefined;
}

/** Replaces the data of a znode. The caller must have called `sync`. */
export async function writeData(client: Client, path: string, data: Uint8Array | null, seen: Seen, options?: CallOptions): Promise<Stat> {
  const before = await checkUnchanged(client, path, seen.mzxid, options);
  const checked = { ...options, version: seen.version };
  const after = await (data === null ? client.setNull(path, checked) : client.setData(path, data, checked));
  if (before === undefined || before.czxid === after.czxid) return after;
  throw new ApiError('CONFLICT', `${path} was created anew during this write, which has replaced the new data: tell its owner`);
}

/** Creates a znode with the ACL of its parent, so that it is no more open than that. */
export async function createChild(client: Client, path: string, data: Uint8Array | null): Promise<void> {
  if (path === '/' || isReserved(client, path)) throw badRequest(`${path} belongs to the servers: choose another path`);
  const acl = await aclToCopy(client, parentOf(path));
  await (data === null ? client.createNull(path, { acl }) : client.create(path, data, { acl }));
}

export async function aclToCopy(client: Client, path: string, options?: CallOptions): Promise<Acl[]> {
  const { acl } = await client.getACL(path, options);
  if (!acl.some(isMasked)) return acl;
  throw new ApiError('FORBIDDEN', `this copies the ACL of ${path}, and only a client with the permission admin there sees its digests`);
}

export async function countNow(client: Client, path: string, options: CallOptions): Promise<Count> {
  return { znodes: await countSubtree(client, path, options), zxid: formatZxid(client.lastZxidSeen) };
}

/** The things that a caller has agreed to delete. */
export interface Deletion {
  readonly znodesMax: number;
  /** That of the top znode. */
  readonly mzxid?: Zxid | undefined;
  /** The last transaction that may have created or changed a znode of the subtree. */
  readonly zxid?: Zxid | undefined;
}

export async function deleteSubtree(client: Client, path: string, { znodesMax, mzxid, zxid }: Deletion): Promise<{ deleted: number }> {
  if (path === '/' || isReserved(client, path)) throw badRequest(`${path} cannot be deleted: choose a path below the root`);
  await client.sync();
  const newer = zxid === undefined ? undefined : await findNewer(client, path, zxid);
  if (newer !== undefined) throw new ApiError('CONFLICT', `${newer} was created or changed meanwhile: nothing was deleted`);
  const count = await countSubtree(client, path);
  if (count > znodesMax) throw new ApiError('CONFLICT', `${path} has ${count} znodes by now, not ${znodesMax}: nothing was deleted`);
  await checkUnchanged(client, path, mzxid);
  await client.deleteSubtree(path).catch((error) => {
    throw withPartialResult(error, 'Some znodes may be deleted already');
  });
  return { deleted: count };
}

/** Returns the Stat, if there is an `mzxid` to check. */
async function checkUnchanged(client: Client, path: string, mzxid: Zxid | undefined, options?: CallOptions): Promise<Stat | undefined> {
  if (mzxid === undefined) return undefined;
  const stat = await client.exists(path, options);
  if (stat === undefined) throw new ApiError('NOT_FOUND', `${path} does not exist any more`);
  if (stat.mzxid === mzxid) return stat;
  const what = stat.czxid > mzxid ? 'was deleted and created again' : 'has another version by now';
  throw new ApiError('CONFLICT', `${path} ${what}, and was left as it is`);
}

/** Returns the path of a readable znode of a subtree whose data is newer than a transaction. */
async function findNewer(client: Client, top: string, zxid: Zxid): Promise<string | undefined> {
  const unlessHidden = <T>(read: Promise<T>): Promise<T | undefined> => unless('NO_AUTH', unless('NO_NODE', read));
  let newer: string | undefined;
  const parents: string[] = [];
  const visit = async (path: string): Promise<void> => {
    const stat = await unlessHidden(client.exists(path));
    if (stat !== undefined && stat.mzxid > zxid) newer ??= path;
    if (stat?.numChildren) parents.push(path);
  };
  await visit(top);
  for (let parent = parents.pop(); parent !== undefined && newer === undefined; parent = parents.pop()) {
    const names = (await unlessHidden(allChildren(client, parent))) ?? [];
    await inBatches(names, (name) => visit(joinPath(parent, name)), READS_PER_STEP);
  }
  return newer;
}
