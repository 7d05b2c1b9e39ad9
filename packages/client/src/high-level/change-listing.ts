/**
 * Lists a subtree exactly as it is at a cursor.
 *
 * The reads of a walk see different moments. So the listing takes a cursor before the walk, and
 * afterwards applies the changes since then. A znode without such a change has been the same
 * throughout, and any other is as its last change has left it.
 *
 * That holds only within one history. A session can outlast a restore, which may undo what the walk
 * has read, but not its cursor. No connection outlasts one, so a listing is read over a single one.
 */
import { type Cursor, joinPath, TextMap } from '@quorate/protocol/internal';
import { unless } from '../calls/expected-errors.js';
import { inBatches } from '../calls/in-batches.js';
import type { Client } from '../client.js';
import { isConnected } from '../connection/client-state.js';
import { type Change, type ChangePages, ChangesError } from './change-pages.js';

/** The number of znodes that are read at a time. */
const READS_MAX = 256;

/** The creations that make a subtree, parents first, and the cursor after them. */
interface Listing {
  readonly cursor: Cursor;
  readonly changes: Change[];
}

export async function listSubtree(client: Client, pages: ChangePages, nodesMax: number): Promise<Listing> {
  for (;;) {
    const start = await pages.now();
    let hasLostConnection = false;
    const ignoreStates = client.onState((state) => {
      hasLostConnection ||= !isConnected(state);
    });
    const listing = await listSince(start, client, pages, nodesMax).finally(ignoreStates);
    if (!hasLostConnection) return listing;
  }
}

async function listSince(start: Cursor, client: Client, pages: ChangePages, nodesMax: number): Promise<Listing> {
  const checkCount = (count: number): void => {
    if (count > nodesMax) throw new ChangesError('TOO_MANY_NODES', pages.path, `it has more than ${nodesMax} znodes: raise nodesMax`);
  };
  const nodes = await walk(client, pages, checkCount);
  const walkedUntil = pages.lastZxidSeen;
  for (let cursor = start; ;) {
    const { items, end, hasMore } = await pages.after(cursor);
    for (const item of items) for (const change of pages.changesOf(item)) apply(nodes, change);
    checkCount(nodes.size);
    cursor = end;
    if (!hasMore || cursor.zxid >= walkedUntil) return { cursor, changes: [...nodes.values()] };
  }
}

/** Reads a subtree level by level. */
async function walk(client: Client, pages: ChangePages, checkCount: (count: number) => void): Promise<TextMap<Change>> {
  const nodes = new TextMap<Change>();
  let found = 1;
  for (let level = [pages.path]; level.length > 0;) {
    const next: string[] = [];
    const visit = async (path: string): Promise<void> => {
      const node = await unless('NO_NODE', client.getData(path, pages.options));
      if (node === undefined) return;
      nodes.set(path, { type: 'CREATED', path, data: node.data, version: node.stat.version });
      if (node.stat.numChildren === 0) return;
      for (const name of (await unless('NO_NODE', client.getChildren(path, pages.options)))?.children ?? []) {
        const child = joinPath(path, name);
        if (!pages.shows(child)) continue;
        checkCount(++found);
        next.push(child);
      }
    };
    await inBatches(level, visit, READS_MAX);
    level = next;
  }
  return nodes;
}

/** Keeps parents first: a znode that is created again moves to the end, and so do its children. */
function apply(nodes: TextMap<Change>, change: Change): void {
  if (change.type !== 'CHANGED') nodes.delete(change.path);
  if (change.type !== 'DELETED') nodes.set(change.path, { ...change, type: 'CREATED' });
}
