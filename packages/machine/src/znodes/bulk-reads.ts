/** Reads many znodes through the window of their connection. */
import { unless } from '@quorate/client/internal';
import type { Stat } from '@quorate/protocol';
import { TURN_READS } from '../core/window-size.js';
import type { Access } from './requests.js';
import { carry } from './window.js';

/** The size of a request and its reply, besides the path and the data. */
const REQUEST_BYTES = 128;

/** The size at which a load takes no further request. */
const LOAD_BYTES = 128 * 1024;

/** The size of the data that one call of `readFirst` asks for. */
const AHEAD_BYTES_MAX = 8 * 1024 * 1024;

export interface Znode {
  readonly data: Uint8Array;
  readonly stat: Stat;
}

/** A znode that is to be read, with the size that its data is thought to have. */
export interface Wanted {
  readonly path: string;
  readonly bytes: number;
}

/** Asks for the sizes of znodes. A missing one has none. */
export async function withSizes(access: Access, paths: readonly string[]): Promise<Wanted[]> {
  const { client, once } = access;
  const measure = async ({ path }: Wanted): Promise<Wanted> => ({ path, bytes: (await client.exists(path, once))?.dataLength ?? 0 });
  const loads = loadsOf(paths.map((path) => ({ path, bytes: 0 })));
  return (
    await Promise.all(
      loads.map(({ bytes, znodes }) => carry(access, { bytes, reads: znodes.length, send: () => Promise.all(znodes.map(measure)) })),
    )
  ).flat();
}

/**
 * Reads the first few MB of `wanted`, removes those znodes from it, and gives them to `take` in
 * order.
 *
 * @returns the path of a znode that has gone; undefined if none has.
 */
export async function readFirst(access: Access, wanted: Wanted[], take: (znode: Znode, path: string) => void): Promise<string | undefined> {
  const reads = loadsOf(takeFirst(wanted, AHEAD_BYTES_MAX).znodes).map(({ bytes, znodes }) => {
    const reply = carry(access, {
      bytes,
      reads: znodes.length,
      send: () => Promise.all(znodes.map(({ path }) => readOne(access, path))),
      carried: sizeOf,
    });
    reply.catch(() => {});
    return { znodes, reply };
  });
  for (const { znodes, reply } of reads) {
    const found = await reply;
    for (const [at, { path }] of znodes.entries()) {
      const znode = found[at];
      access.signal.throwIfAborted();
      if (znode === undefined) return path;
      take(znode, path);
    }
  }
  return undefined;
}

/** Reads a znode outside the window. Resolves with undefined if there is none. */
export function readOne({ client, once }: Access, path: string): Promise<Znode | undefined> {
  return unless('NO_NODE', client.getData(path, once));
}

interface Group {
  readonly bytes: number;
  readonly znodes: Wanted[];
}

/** Empties `wanted` into groups that are sent together. */
function loadsOf(wanted: Wanted[]): Group[] {
  const loads: Group[] = [];
  while (wanted.length > 0) loads.push(takeFirst(wanted, LOAD_BYTES, TURN_READS));
  return loads;
}

function takeFirst(wanted: Wanted[], enoughBytes: number, countMax = Infinity): Group {
  let count = 0;
  let bytes = 0;
  for (const next of wanted) {
    if (bytes >= enoughBytes || count === countMax) break;
    bytes += REQUEST_BYTES + next.path.length + next.bytes;
    count++;
  }
  return { bytes, znodes: wanted.splice(0, count) };
}

function sizeOf(znodes: readonly (Znode | undefined)[]): number {
  return znodes.reduce((sum, znode) => sum + REQUEST_BYTES + (znode?.data.length ?? 0), 0);
}
