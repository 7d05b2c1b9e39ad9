/** Reads a subtree as JSON (docs/operating/dashboard.md). Others may change it meanwhile. */
import { isUtf8 } from 'node:buffer';
import { type Client, inBatches, unless } from '@quorate/client/internal';
import { type Acl, childrenEver, isZooKeeperError, joinPath, Permission, TextSet } from '@quorate/protocol/internal';
import { maskDigests } from '@quorate/server/internal';
import type { AclEntry, ExportedZnode, Subtree } from '../answers/tree.js';
import { ApiError } from '../api-error.js';
import { allowsTtls, readLifetime } from './lifetimes.js';
import { shortKey } from './short-key.js';
import { aclEntries, below, countSubtree, isReserved } from './znodes.js';

export interface ExportOptions {
  readonly znodesMax: number;
  /** The limit on the paths and the data of all znodes, and that on their different ACLs. */
  readonly bytesMax: number;
  /** True to keep the hashes of digest ids, as far as the server shows them. */
  readonly keepsDigests: boolean;
  /** True if the server lists children in pages, so that a list can end at the limit. */
  readonly hasPages?: boolean;
  /** Gets the size of each znode, and may end the export by an error. */
  readonly onRead?: (bytes: number) => void;
  /** A client of the same servers without the chroot, if the client has one. */
  readonly outer?: Client | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The counter of a znode, and the number of its children in the export. */
interface Parent {
  readonly path: string;
  readonly next: number;
  readonly isContainer: boolean;
  children: number;
}

/** A path to read. */
interface Entry {
  readonly path: string;
  readonly parent?: Parent | undefined;
}

/** @throws ApiError TOO_LARGE; ZooKeeperError NO_NODE or NO_AUTH for the top znode. */
export async function exportSubtree(
  client: Client,
  top: string,
  { znodesMax, bytesMax, keepsDigests, hasPages = false, outer = client, onRead, signal }: ExportOptions,
): Promise<Subtree> {
  const options = { signal };
  const tooLarge = (limit: string): ApiError =>
    new ApiError('TOO_LARGE', `${top} has more than ${limit}: export its parts, or take a backup of the ensemble`);
  if ((await countSubtree(client, top, options)) > znodesMax) throw tooLarge(`${znodesMax} znodes`);
  const znodes: ExportedZnode[] = [];
  const nullData: string[] = [];
  const unreadable: string[] = [];
  const lifetimes: NonNullable<Subtree['lifetimes']>[number][] = [];
  const parents: Parent[] = [];
  const lifetimeAt = (path: string) => readLifetime(outer, below(client.chroot, path), options);
  /** The znodes whose lifetime was not told. The client can move to an older server at any time. */
  let untold = 0;
  let [ephemerals, bytes, listedBytes, aclBytes] = [0, 0, 0, 0];
  const acls = new Map<string, AclEntry[]>();

  /** Returns the same entries for equal ACLs, because many znodes may have one that is large. */
  const entriesOf = (acl: readonly Acl[]): AclEntry[] => {
    const entries = aclEntries(keepsDigests ? acl : maskDigests(acl));
    const text = JSON.stringify(entries);
    const key = shortKey(text);
    if (!acls.has(key)) {
      aclBytes += text.length;
      if (aclBytes > bytesMax) throw tooLarge(`${bytesMax} bytes of ACLs`);
      acls.set(key, entries);
    }
    return acls.get(key) as AclEntry[];
  };

  const list = async (path: string): Promise<string[]> => {
    const absolute = below(top, path);
    // A name may come in several pages.
    const names = new TextSet();
    for await (const page of hasPages
      ? client.childrenPages(absolute, options)
      : [(await client.getChildren(absolute, options)).children]) {
      for (const name of page) {
        if (!names.has(name)) listedBytes += path.length + name.length;
        names.add(name);
      }
      if (listedBytes > bytesMax) throw tooLarge(`${bytesMax} bytes`);
    }
    return [...names];
  };

  /** Returns the znode, unless it is left out, and its children. */
  const read = async ({ path, parent }: Entry): Promise<{ znode?: ExportedZnode; children: Entry[] }> => {
    const absolute = below(top, path);
    const reads = [client.getDataOrNull(absolute, options), client.getACL(absolute, options)] as const;
    const found = await unless('NO_NODE', Promise.all([...reads, untold === 0 ? lifetimeAt(absolute) : undefined]));
    if (found === undefined) return { children: [] };
    const [{ data, stat }, { acl }, lifetime] = found;
    const { isContainer, ttlMs } = lifetime ?? {};
    if (lifetime === undefined) untold++;
    if (stat.ephemeralOwner !== 0n) {
      ephemerals++;
      return { children: [] };
    }
    if (data === null) nullData.push(path);
    bytes += path.length + (data?.length ?? 0);
    if (bytes > bytesMax) throw tooLarge(`${bytesMax} bytes`);
    onRead?.(path.length + (data?.length ?? 0));
    const names = stat.numChildren === 0 ? undefined : await unless('NO_NODE', list(path));
    const znode = { path, ...dataFields(data), ...(!isOpen(acl) && { acl: entriesOf(acl) }) };
    // The counter must cover the children that were created until they were listed.
    const next = childrenEver((names && (await client.exists(absolute, options))) ?? stat);
    const own = next === 0 ? undefined : { path, next, isContainer: isContainer === true, children: 0 };
    if (own !== undefined) parents.push(own);
    if (parent !== undefined) parent.children++;
    if (isContainer || ttlMs !== undefined) lifetimes.push(isContainer ? { path, isContainer } : { path, ttlMs });
    return { znode, children: names?.sort().map((name) => ({ path: joinPath(path, name), parent: own })) ?? [] };
  };
  const readIfAllowed = (entry: Entry): ReturnType<typeof read> =>
    read(entry).catch((error) => {
      if (!isZooKeeperError(error, 'NO_AUTH')) throw error;
      unreadable.push(entry.path);
      return { children: [] };
    });

  for (let level: Entry[] = [{ path: '/' }]; level.length > 0;) {
    if (znodes.length + level.length > znodesMax) throw tooLarge(`${znodesMax} znodes`);
    const results = await inBatches(level, readIfAllowed);
    for (const { znode } of results) if (znode !== undefined) znodes.push(znode);
    level = results.flatMap(({ children }) => children).filter(({ path }) => top !== '/' || !isReserved(client, path));
  }
  // An empty container is about to be deleted, with its counter.
  const behind = parents.filter(({ next, children, isContainer }) => next > children && (children > 0 || !isContainer));
  return {
    format: 1,
    znodes,
    nullData: nullData.sort(),
    sequences: behind.map(({ path, next }) => ({ path, next })).sort(byPath),
    ...(lifetimes.length > 0 && { lifetimes: lifetimes.sort(byPath) }),
    ...(untold > 0 && (await allowsTtls(client, top, options)) && { hidesTtls: true }),
    ...(ephemerals > 0 && { ephemerals }),
    ...(unreadable.length > 0 && { unreadable: unreadable.sort() }),
  };
}

/** The length at which a piece of an export's text ends. */
const PIECE_LENGTH = 65_536;

/**
 * Yields the JSON of an export in pieces, so that its text is never in memory as a whole. Each
 * znode has a line of its own, so that two exports can be compared.
 */
export function* exportText({ nullData = [], sequences, lifetimes, znodes, ...rest }: Subtree): Generator<string> {
  let piece = JSON.stringify(rest).slice(0, -1);
  for (const [name, list] of Object.entries({ nullData, sequences, lifetimes, znodes })) {
    if (list === undefined) continue;
    piece += `,"${name}":[`;
    for (const [index, item] of list.entries()) {
      piece += `${index === 0 ? '' : ','}\n${JSON.stringify(item)}`;
      if (piece.length < PIECE_LENGTH) continue;
      yield piece;
      piece = '';
    }
    piece += '\n]';
  }
  yield `${piece}}\n`;
}

function byPath(one: { readonly path: string }, other: { readonly path: string }): number {
  return one.path < other.path ? -1 : 1;
}

function dataFields(data: Uint8Array | null): Pick<ExportedZnode, 'text' | 'base64'> {
  if (data === null || data.length === 0) return {};
  const buffer = Buffer.from(data.buffer, data.byteOffset, data.length);
  // A control character takes six bytes in JSON.
  const isText = isUtf8(buffer) && !buffer.some((byte) => byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d);
  return isText ? { text: buffer.toString() } : { base64: buffer.toString('base64') };
}

function isOpen([first, ...others]: readonly Acl[]): boolean {
  return others.length === 0 && first?.id.scheme === 'world' && first.perms === Permission.ALL;
}
