/** Reads who holds a lock, and who waits for it. */
import { type Abortable, type Client, inBatches, unless } from '@quorate/client/internal';
import { formatSessionId, joinPath, type Stat } from '@quorate/protocol';
import {
  countHolders,
  type InstanceId,
  isHash,
  type LockEntry,
  type LockMode,
  lineOf,
  speltName,
  storedName,
} from '@quorate/recipes/internal';
import { dateOf } from '../../dates.js';
import { znodeName } from '../names.js';

/** The number of holders that `readHolders` returns. */
const HOLDERS_MAX = 10;

/** A request that holds a lock or waits for it. */
export interface LockInfo extends InstanceId {
  readonly name: string;
  readonly mode: LockMode;
  /** The id of its session, as the servers show it. */
  readonly clientId: string;
  /** The time at which it was granted, or began to wait. */
  readonly since: Date;
}

/** An entry with the facts of its znode. */
export interface ObservedEntry {
  readonly info: LockInfo;
  readonly isHolder: boolean;
  readonly path: string;
  readonly stat: Stat;
}

type LineOptions = Abortable & { readonly onlyHolders?: true };

/** Returns the entries of one lock, or of all, each lock's in the order of its line. */
export async function readEntries(client: Client, parent: string, name: string | undefined, signal: AbortSignal): Promise<ObservedEntry[]> {
  await client.sync('/', { signal });
  if (name !== undefined) return readLine(client, joinPath(parent, znodeName(name)), name, { signal });
  const znodes = (await unless('NO_NODE', client.getChildren(parent, { signal })))?.children.sort() ?? [];
  const read = async (znode: string): Promise<ObservedEntry[]> => {
    const path = joinPath(parent, znode);
    const found = isHash(znode) ? await unless('NO_NODE', client.getData(path, { signal })) : undefined;
    return readLine(client, path, storedName(found?.data.toString()) ?? speltName(znode), { signal });
  };
  return (await inBatches(znodes, read)).flat();
}

/** Returns the first holders of a lock. */
export async function readHolders(client: Client, parent: string, name: string, signal?: AbortSignal): Promise<ObservedEntry[]> {
  await client.sync('/', { signal });
  return readLine(client, joinPath(parent, znodeName(name)), name, { signal, onlyHolders: true });
}

async function readLine(client: Client, directory: string, name: string, { signal, onlyHolders }: LineOptions): Promise<ObservedEntry[]> {
  const line = lineOf((await unless('NO_NODE', client.getChildren(directory, { signal })))?.children ?? []);
  const holders = countHolders(line);
  const read = async ({ znode, mode, host, pid }: LockEntry, index: number): Promise<ObservedEntry[]> => {
    const path = joinPath(directory, znode);
    const stat = await client.exists(path, { signal });
    if (stat === undefined) return [];
    const info = { name, mode, clientId: formatSessionId(stat.ephemeralOwner), host, pid, since: dateOf(stat.mtime) };
    return [{ info, isHolder: index < holders, path, stat }];
  };
  return (await Promise.all(line.slice(0, onlyHolders ? Math.min(HOLDERS_MAX, holders) : undefined).map(read))).flat();
}
