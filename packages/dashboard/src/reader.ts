/** The reads of one task. It counts their cost. */
import { type Client, unless } from '@quorate/client/internal';
import { isZooKeeperError, NO_ZXID, type Stat } from '@quorate/protocol';
import type { Costed } from './throttled-cache.js';

/** The number of children up to which a directory is listed by one request. */
export const SHORT_LIST_MAX = 2_000;

/** The number of names that `listLong` returns. */
export const LONG_LIST_MAX = 20_000;

/** The number of names or bytes in an answer that cost about as much as a request. */
const NAMES_PER_REQUEST = 50;
const BYTES_PER_REQUEST = 16_384;

export interface Names {
  readonly children: readonly string[];
  readonly hasMore?: boolean;
}

interface Listed {
  readonly names: readonly string[];
  /** The number of all children. */
  readonly count: number;
}

/** Runs reads with a new reader. */
export type Read = <T>(work: (reader: Reader) => Promise<T>) => Promise<T>;

export class Reader {
  readonly client: Client;
  readonly options: { readonly signal: AbortSignal };
  requests = 0;
  /** True once an ACL has hidden something. */
  wasRefused = false;
  readonly #hasPages: () => Promise<boolean>;
  #pages: Promise<boolean> | undefined;

  /** @param hasPages returns true if the server lists children in pages. */
  constructor(client: Client, signal: AbortSignal, hasPages: () => Promise<boolean>) {
    this.client = client;
    this.options = { signal };
    this.#hasPages = hasPages;
  }

  /** Returns a reader for a part of the task, which counts its own cost. */
  fork(): Reader {
    return new Reader(this.client, this.options.signal, () => this.hasPages());
  }

  /** Returns the result of work, with all the requests of this reader. */
  async costOf<T>(work: (reader: Reader) => Promise<T>): Promise<Costed<T>> {
    return { value: await work(this), requests: this.requests };
  }

  /** This and the other reads return undefined if the znode is gone or may not be read. */
  stat(path: string): Promise<Stat | undefined> {
    return this.#read(this.client.exists(path, this.options));
  }

  async text(path: string): Promise<{ readonly text: string; readonly stat: Stat } | undefined> {
    const found = await this.#read(this.client.getData(path, this.options));
    this.requests += (found?.data.length ?? 0) / BYTES_PER_REQUEST;
    return found && { text: String(found.data), stat: found.stat };
  }

  /**
   * Returns the names in a directory. Of a large one it returns the oldest, or none if the server
   * has no pages.
   */
  async list(path: string, known?: Stat): Promise<Listed | undefined> {
    const stat = known ?? (await this.stat(path));
    if (stat === undefined || stat.numChildren === 0) return stat && { names: [], count: 0 };
    const isShort = stat.numChildren <= SHORT_LIST_MAX;
    if (!isShort && !(await this.hasPages())) return { names: [], count: stat.numChildren };
    const page = await this.#read(isShort ? this.shortList(path) : this.#firstPage(path));
    this.requests += (page?.children.length ?? 0) / NAMES_PER_REQUEST;
    return page && { names: page.children, count: page.hasMore === true ? stat.numChildren : page.children.length };
  }

  /** Works like `list`, but for directories of up to `namesMax` children. */
  async listLong(path: string, namesMax = LONG_LIST_MAX): Promise<Listed | undefined> {
    const stat = await this.stat(path);
    if (stat === undefined || stat.numChildren === 0) return stat && { names: [], count: 0 };
    const hasPages = await (stat.numChildren <= SHORT_LIST_MAX ? this.isSureOfPages() : this.hasPages());
    if (!hasPages && stat.numChildren > namesMax) return { names: [], count: stat.numChildren };
    const read = hasPages ? this.#pagesUpTo(path, namesMax) : this.client.getChildren(path, this.options);
    const found: Names | undefined = await this.#read(read);
    this.requests += (found?.children.length ?? 0) / NAMES_PER_REQUEST;
    return found && { names: found.children, count: found.hasMore === true ? stat.numChildren : found.children.length };
  }

  /** Lists a short directory; only its first page if possible, because its names may be huge. */
  async shortList(path: string): Promise<Names> {
    return (await this.isSureOfPages()) ? this.#firstPage(path) : this.client.getChildren(path, this.options);
  }

  /** Returns false under a chroot, where `hasPages` asks a session that may have another server. */
  async isSureOfPages(): Promise<boolean> {
    return this.client.chroot === '/' && this.hasPages();
  }

  #firstPage(path: string): Promise<Names> {
    return this.client.childrenPage(path, { after: '', czxid: NO_ZXID, childrenMax: SHORT_LIST_MAX }, this.options);
  }

  async #pagesUpTo(path: string, namesMax: number): Promise<Names> {
    const names = new Set<string>();
    for await (const { children, hasMore } of this.pages(path, SHORT_LIST_MAX)) {
      for (const name of children) names.add(name);
      if (names.size >= namesMax) return { children: [...names].slice(0, namesMax), hasMore: hasMore === true || names.size > namesMax };
    }
    return { children: [...names] };
  }

  /** Yields all pages. They begin anew if the last child of one is deleted, so names may repeat. */
  async *pages(path: string, childrenMax: number): AsyncGenerator<Names> {
    for (let after = '', czxid = NO_ZXID, hasMore = true; hasMore;) {
      const page = await this.client.childrenPage(path, { after, czxid, childrenMax }, this.options);
      yield page;
      [after, czxid, hasMore] = [page.children.at(-1) ?? '', page.czxid, page.hasMore];
    }
  }

  hasPages(): Promise<boolean> {
    this.#pages ??= this.#hasPages();
    return this.#pages;
  }

  #read<T>(call: Promise<T>): Promise<T | undefined> {
    this.requests++;
    return unless('NO_NODE', call).catch((error) => {
      if (!isZooKeeperError(error, 'NO_AUTH')) throw error;
      this.wasRefused = true;
      return undefined;
    });
  }
}
