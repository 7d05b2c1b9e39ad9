/**
 * Lists a directory in pages. A short one is sorted by name. A long one comes in the server's
 * order, which in Quorate is that of creation.
 */
import { type Client, inBatches } from '@quorate/client/internal';
import { joinPath, NO_ZXID, type Stat, type Zxid } from '@quorate/protocol';
import type { Children } from '../answers/tree.js';
import { ApiError, badRequest } from '../api-error.js';
import { type Reader, SHORT_LIST_MAX } from '../reader.js';
import { statOf } from './znodes.js';

export const PAGE_SIZE = 50;

/** The time for which a long list from a server without pages is used again, for each name. */
const REUSE_MS_PER_NAME = 0.1;

/** Either an offset into a whole list, or the czxid and the name of the previous child. */
const CURSOR = /^(\d{1,16})(?::(.+))?$/s;

export class ChildLists {
  /** The last long list from a server without pages. */
  #long: { readonly path: string; readonly stat: Stat; readonly atMs: number; readonly names: Promise<string[]> } | undefined;

  async page(reader: Reader, path: string, cursor = '0'): Promise<Children> {
    const { client, options } = reader;
    const [, digits, after] = CURSOR.exec(cursor) ?? [];
    if (digits === undefined) throw badRequest('cursor must be the field "next" of the previous page');
    const stat = await client.exists(path, options);
    if (stat === undefined) throw new ApiError('NOT_FOUND', `${path} does not exist`);
    const from = Number(digits);
    const isLong = stat.numChildren > SHORT_LIST_MAX;
    let names: readonly string[];
    let next: string | null;
    const short = isLong || after !== undefined ? undefined : await reader.shortList(path);
    if ((after !== undefined || ((isLong || short?.hasMore === true) && from === 0)) && (await reader.hasPages())) {
      const start = { after: after ?? '', czxid: after === undefined ? NO_ZXID : (from as Zxid), childrenMax: PAGE_SIZE };
      const { children, czxid, hasMore } = await client.childrenPage(path, start, options);
      [names, next] = [children, hasMore ? `${czxid}:${children.at(-1)}` : null];
    } else {
      const all = short?.children.toSorted() ?? (await this.#longList(client, path, stat));
      [names, next] = [all.slice(from, from + PAGE_SIZE), from + PAGE_SIZE < all.length ? String(from + PAGE_SIZE) : null];
    }
    const children = await inBatches(names, async (name) => {
      const found = await reader.stat(joinPath(path, name));
      return { name, stat: found === undefined ? null : statOf(found) };
    });
    return { count: stat.numChildren, children, next };
  }

  forget(): void {
    this.#long = undefined;
  }

  #longList(client: Client, path: string, stat: Stat): Promise<string[]> {
    const nowMs = client.clock.now();
    const old = this.#long;
    const isSameDirectory = old?.path === path && old.stat.czxid === stat.czxid && old.stat.aversion === stat.aversion;
    if (isSameDirectory && (old.stat.pzxid === stat.pzxid || nowMs - old.atMs < REUSE_MS_PER_NAME * stat.numChildren)) return old.names;
    const names = client.getChildren(path).then(({ children }) => children);
    this.#long = { path, stat, atMs: nowMs, names };
    names.catch(() => this.forget());
    return names;
  }
}
