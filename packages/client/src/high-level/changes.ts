/**
 * The loop of `Client.changes` (docs/decisions/clients.md#changes).
 *
 * It asks for a page only when its caller wants an item, so no buffer can overflow. At the end of
 * the history it waits for an event of a recursive watch. The event is only a hint: a client gets
 * none for a znode that it may not read, so the loop also asks after a time.
 *
 * The loop syncs once at its start, so a cursor that is ahead of the server is foreign. A listing
 * takes a cursor, walks the subtree, and applies the changes since then. After a lost connection it
 * begins again, because a restore may have undone what it has read.
 */
import { type Cursor, checkOption, checkWhole, formatCursor, parseCursor, ZooKeeperError } from '@quorate/protocol/internal';
import { type CallOptions, checkPath, signalOf, takes } from '../calls/arguments.js';
import type { Client } from '../client.js';
import { isConnected } from '../connection/client-state.js';
import type { PersistentWatch } from '../persistent-watches/persistent-watch.js';
import { onAbort, throwIfAborted, waitFor } from '../waiting/aborts.js';
import { leavableLoop } from '../waiting/loops.js';
import { listSubtree } from './change-listing.js';
import { type Change, ChangePages, type Reader, showsChanges } from './change-pages.js';
import { CACHE_NODES_MAX } from './subtree-cache.js';

/** The time after which a loop reports that it has passed txns of other subtrees. */
export const PROGRESS_MS = 5_000;

/** The options of `Client.changes`. */
export interface ChangesOptions extends Pick<CallOptions, 'signal'> {
  /**
   * The cursor of the last item that was processed. With `'NOW'`, the first item is empty, and has
   * the present cursor. When absent, the first item lists the subtree.
   */
  readonly after?: string | undefined;
  /** The most znodes of that listing; 100,000 when absent. */
  readonly nodesMax?: number | undefined;
}

/** One transaction's changes in a subtree, or the listing of that subtree. */
export interface ChangesItem {
  /**
   * The place after this item. It is valid in every session and at every server. Use it with the
   * same path.
   */
  readonly cursor: string;
  /** The changes in their order. An item without any only advances the cursor. */
  readonly changes: readonly Change[];
  /** True if the changes create the whole subtree, parents first. They replace any earlier copy. */
  readonly isListing: boolean;
}

/** @throws ZooKeeperError BAD_ARGUMENTS or TypeError at the call, if the arguments are wrong. */
export function followChanges(reader: Reader, path: string, options: ChangesOptions | undefined): AsyncIterable<ChangesItem> {
  checkPath(path);
  if (!showsChanges(reader.dispatch.chroot, path))
    throw new ZooKeeperError('BAD_ARGUMENTS', `changes ${path}: the znodes in /zookeeper have no history`, { path, operation: 'changes' });
  const signal = signalOf(options, takes('changes', 'after', 'nodesMax'));
  const { after, nodesMax = CACHE_NODES_MAX } = options ?? {};
  checkWhole('nodesMax', nodesMax, 1, Number.MAX_SAFE_INTEGER);
  const start = after === 'NOW' ? after : typeof after === 'string' ? parseCursor(after) : undefined;
  checkOption(start !== undefined || after === undefined, 'after', "the cursor of an item, 'NOW' or undefined", after);
  return leavableLoop(signal, (ending) => items(reader.client, new ChangePages(reader, path, ending), start, nodesMax));
}

async function* items(
  client: Client,
  pages: ChangePages,
  start: Cursor | 'NOW' | undefined,
  nodesMax: number,
): AsyncGenerator<ChangesItem, void> {
  const { clock } = client;
  const hints = new Hints(client, pages);
  try {
    await pages.sync();
    let cursor = start;
    if (cursor === undefined || cursor === 'NOW') {
      const first = cursor === 'NOW' ? { cursor: await pages.now(), changes: [] } : await listSubtree(client, pages, nodesMax);
      cursor = first.cursor;
      yield { cursor: formatCursor(cursor), changes: first.changes, isListing: start === undefined };
    }
    for (let told = { zxid: cursor.zxid, atMs: clock.now() }; ;) {
      hints.clear();
      const page = await pages.after(cursor);
      cursor = page.end;
      for (const item of page.items) {
        yield { cursor: formatCursor(item.cursor), changes: pages.changesOf(item), isListing: false };
        throwIfAborted(pages.options.signal);
      }
      const last = page.items.at(-1);
      if (last !== undefined) {
        told = { zxid: last.cursor.zxid, atMs: clock.now() };
      } else if (cursor.zxid > told.zxid && clock.now() - told.atMs >= PROGRESS_MS) {
        yield { cursor: formatCursor(cursor), changes: [], isListing: false };
        told = { zxid: cursor.zxid, atMs: clock.now() };
      }
      if (!page.hasMore) await hints.next();
    }
  } finally {
    hints.stop();
  }
}

/** The signs that a subtree may have changed. */
class Hints {
  readonly #client: Client;
  readonly #pages: ChangePages;
  #watch: PersistentWatch | undefined;
  #hasHint = false;
  #wake: (() => void) | undefined;

  constructor(client: Client, pages: ChangePages) {
    this.#client = client;
    this.#pages = pages;
    // After an abort, the caller of a loop may never ask for another item.
    onAbort(pages.options.signal, () => this.stop());
  }

  /** Forgets the hints so far. Call it before asking for a page, so that none is missed. */
  clear(): void {
    this.#hasHint = false;
  }

  /**
   * Resolves at a hint, at a change of the client's state, or after `PROGRESS_MS`. The first call
   * only sets the watch, whose events would be of no use to a loop that is still catching up.
   */
  async next(): Promise<void> {
    const client = this.#client;
    const { path, options } = this.#pages;
    if (this.#watch === undefined) this.#watch = await client.addWatch(path, { ...options, recursive: true, watch: this.#onHint });
    else if (!this.#hasHint && isConnected(client.state))
      await waitFor<void>(options.signal, (resolve) => {
        this.#wake = resolve;
        const timer = client.clock.setTimer(PROGRESS_MS, resolve);
        const ignoreStates = client.onState(this.#onHint);
        return () => {
          timer.cancel();
          ignoreStates();
        };
      });
  }

  stop(): void {
    void this.#watch?.remove();
  }

  readonly #onHint = (): void => {
    this.#hasHint = true;
    this.#wake?.();
  };
}
