/**
 * Lists and searches a directory in the order of its names, which no server knows.
 *
 * A new child can appear a second late for each 10,000 children. Apache's servers send all names in
 * one answer, which may delay their other clients.
 */
import { inBatches } from '@quorate/client/internal';
import { joinPath, type Stat, type Zxid } from '@quorate/protocol';
import type { Children } from '../answers/tree.js';
import { ApiError, badRequest } from '../api-error.js';
import { PAGE_SIZE } from '../paging.js';
import { type Names, type Reader, SHORT_LIST_MAX } from '../reader.js';
import { statOf } from './znodes.js';

/** The number of names that are read and sorted in one turn. */
const NAMES_PER_STEP = 10_000;

/** The memory of a list, and that of a name in it without its characters. */
export const LIST_BYTES_MAX = 8 * 2 ** 20;
const NAME_BYTES = 32;

/** The number of long lists that are kept. */
export const LISTS_MAX = 3;

/** The time for which a long list is used although its directory has changed, for each child. */
const REUSE_MS_PER_CHILD = 0.1;

/** The time after which a list is shown as far as it was read. */
export const LISTING_MS_MAX = 5_000;

/** The name after which a list begins, and the name after which a page of that list does. */
const CURSOR = /^([^/]*)\/([^/]*)$/;

export interface ChildQuery {
  /** A part of the names, in any case. */
  readonly find?: string | undefined;
  readonly cursor?: string | undefined;
  /** The number of the page, counted from the cursor. The first is 1. */
  readonly page?: number | undefined;
}

/** The children of `path` whose names follow `after` and contain `part`. */
interface Selection {
  readonly path: string;
  readonly after: string;
  readonly part: string;
}

interface List {
  readonly names: readonly string[];
  /** The first name that did not fit. */
  readonly cutAt: string | undefined;
  /** True if the time was over before all names were read. */
  readonly isPartial?: true;
}

interface Kept {
  /** That of the directory before the read. */
  readonly pzxid: Zxid;
  isPartial: boolean;
  readonly atMs: number;
  readonly list: Promise<List>;
}

export class ChildLists {
  /** The long lists by their selections, the most recently used last. */
  readonly #kept = new Map<string, Kept>();
  /** The end of the last long read. They take turns, so their memory does not add up. */
  #reading: Promise<unknown> = Promise.resolve();

  async page(reader: Reader, path: string, { find = '', cursor = '/', page = 1 }: ChildQuery = {}): Promise<Children> {
    const [, after, previous] = CURSOR.exec(cursor) ?? [];
    if (after === undefined || previous === undefined) throw badRequest('cursor must be the field "next" of the previous page');
    const stat = await reader.client.exists(path, reader.options);
    if (stat === undefined) throw new ApiError('NOT_FOUND', `${path} does not exist`);
    const selection = { path, after, part: find.toLowerCase() };
    const { names, cutAt, isPartial } = await (stat.numChildren > SHORT_LIST_MAX
      ? this.#longList(reader, selection, stat)
      : readList(reader, selection, await reader.isSureOfPages(), Infinity));
    // A caller who follows the cursor would take a part for the whole.
    if (isPartial && cursor !== '/')
      throw new ApiError('UNAVAILABLE', `the names in ${path} cannot be read within ${LISTING_MS_MAX} ms: list them by quorate shell`);
    const first = names.findIndex((name) => name > previous);
    const from = (first === -1 ? names.length : first) + (page - 1) * PAGE_SIZE;
    const children = await inBatches(names.slice(from, from + PAGE_SIZE), async (name) => {
      const found = await reader.stat(joinPath(path, name));
      return { name, stat: found === undefined ? null : statOf(found) };
    });
    const last = children.at(-1)?.name ?? names.at(-1);
    const isCut = cutAt !== undefined;
    const next = from + PAGE_SIZE < names.length ? `${after}/${last}` : isCut ? `${last}/${last}` : null;
    return { count: stat.numChildren, listed: names.length, pages: Math.ceil(names.length / PAGE_SIZE), isCut, isPartial, children, next };
  }

  forget(): void {
    this.#kept.clear();
  }

  #longList(reader: Reader, selection: Selection, { czxid, aversion, pzxid, numChildren }: Stat): Promise<List> {
    const key = JSON.stringify([selection, czxid, aversion]);
    const atMs = reader.client.clock.now();
    let kept = this.#kept.get(key);
    if (kept === undefined || ((kept.isPartial || kept.pzxid !== pzxid) && atMs - kept.atMs >= REUSE_MS_PER_CHILD * numChildren)) {
      const list = this.#reading.then(async () => readList(reader, selection, await reader.hasPages(), atMs + LISTING_MS_MAX));
      const fresh: Kept = { pzxid, isPartial: false, atMs, list };
      this.#reading = list.then(
        ({ isPartial = false }) => {
          fresh.isPartial = isPartial;
        },
        () => this.#kept.delete(key),
      );
      kept = fresh;
    }
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    for (const oldest of [...this.#kept.keys()].slice(0, -LISTS_MAX)) this.#kept.delete(oldest);
    return kept.list;
  }
}

/** Reads all names, and keeps as many of the first selected ones as fit. */
async function readList(reader: Reader, { path, after, part }: Selection, hasPages: boolean, endAtMs: number): Promise<List> {
  let list: List = { names: [], cutAt: undefined };
  for await (const { children, hasMore } of hasPages ? reader.pages(path, NAMES_PER_STEP) : piecesOf(reader, path)) {
    const { names, cutAt } = list;
    const selected = children.filter((name) => name > after && (cutAt === undefined || name < cutAt) && name.toLowerCase().includes(part));
    // The sort finds the sorted run, and only merges it.
    if (selected.length > 0) list = fitted(names.concat(selected).sort(), cutAt);
    if (hasMore && reader.client.clock.now() > endAtMs) return { ...list, isPartial: true };
  }
  return list;
}

function fitted(sorted: readonly string[], cutAt: string | undefined): List {
  const names: string[] = [];
  let bytes = 0;
  for (const name of sorted) {
    if (name === names.at(-1)) continue;
    bytes += NAME_BYTES + name.length;
    if (bytes > LIST_BYTES_MAX && names.length > 0) return { names, cutAt: name };
    names.push(name);
  }
  return { names, cutAt };
}

async function* piecesOf({ client, options }: Reader, path: string): AsyncGenerator<Names> {
  const { children } = await client.getChildren(path, options);
  for (let from = 0; from < children.length; from += NAMES_PER_STEP) {
    if (from > 0) await new Promise<void>((resolve) => client.clock.defer(resolve));
    yield { children: children.slice(from, from + NAMES_PER_STEP) };
  }
}
