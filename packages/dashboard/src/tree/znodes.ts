/** Reads znodes, and converts them to the shapes of the API. */
import type { Client } from '@quorate/client/internal';
import { type Acl, formatSessionId, formatZxid, isWellFormed, joinPath, permissionLetters, type Stat } from '@quorate/protocol/internal';
import { maskDigests } from '@quorate/server/internal';
import type { AclEntry, Znode, ZnodeStat } from '../answers/tree.js';
import { ApiError, badRequest } from '../api-error.js';
import type { Reader } from '../reader.js';

/** @param knownMzxid the `mzxid` of the data that the caller has. */
export async function readZnode({ client, options }: Reader, path: string, knownMzxid: string | undefined): Promise<Znode> {
  const { acl, stat } = await client.getACL(path, options);
  const shown = { path, acl: aclEntries(maskDigests(acl)), isReserved: isReserved(client, path) };
  if (formatZxid(stat.mzxid) === knownMzxid) return { ...shown, stat: statOf(stat) };
  const found = await client.getDataOrNull(path, options);
  return { ...shown, stat: statOf(found.stat), base64: Buffer.from(found.data ?? []).toString('base64'), isNull: found.data === null };
}

/** Returns the path of a znode of a subtree in the whole tree. */
export function below(top: string, path: string): string {
  return path === '/' ? top : joinPath(top, path.slice(1));
}

/** Returns the number of znodes at and below a path. */
export async function countSubtree(client: Client, path: string, options?: { readonly signal?: AbortSignal | undefined }): Promise<number> {
  return 1 + (await client.getAllChildrenNumber(path, options));
}

/** Returns true for the znodes that belong to the servers. */
export function isReserved({ chroot }: Client, path: string): boolean {
  return /^\/zookeeper(?:\/|$)/.test(chroot === '/' ? path : chroot);
}

/** Adds to the error of a request that the work before it is done. */
export function withPartialResult(error: unknown, done: string): unknown {
  const known = ApiError.from(error);
  return known === undefined ? error : new ApiError(known.code, `${known.message}. ${done}`);
}

export function statOf({ czxid, mzxid, pzxid, ephemeralOwner, ...numbers }: Stat): ZnodeStat {
  const { ctime, mtime, version, cversion, aversion, dataLength, numChildren } = numbers;
  const zxids = { czxid: formatZxid(czxid), mzxid: formatZxid(mzxid), pzxid: formatZxid(pzxid) };
  const owner = ephemeralOwner === 0n ? null : formatSessionId(ephemeralOwner);
  return { ...zxids, ctime, mtime, version, cversion, aversion, ephemeralOwner: owner, dataLength, numChildren };
}

export function aclEntries(acl: readonly Acl[]): AclEntry[] {
  return acl.map(({ perms, id: { scheme, id } }) => ({ scheme, id, permissions: permissionLetters(perms) }));
}

/** Returns the bytes of an object with `text` or `base64`; none if it has neither. */
export function bytesIn({ text, base64 }: Readonly<Record<string, unknown>>, where: string): Uint8Array {
  if (base64 === undefined && (text === undefined || (typeof text === 'string' && isWellFormed(text)))) return Buffer.from(text ?? '');
  const bytes = typeof base64 === 'string' && text === undefined ? Buffer.from(base64, 'base64') : undefined;
  // Node skips what is not Base64.
  if (bytes !== undefined && bytes.toString('base64') === base64) return bytes;
  throw badRequest(`${where} must have either "text", a string of Unicode, or "base64", a string in padded Base64`);
}

/** Returns true if an entry of an ACL lacks the hash of its digest id. */
export function isMasked({ id }: Acl): boolean {
  return id.scheme === 'digest' && id.id.endsWith(':x');
}
