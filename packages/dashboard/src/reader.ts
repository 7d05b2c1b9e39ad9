/** The reads of one task. It counts their cost, and never lists a large directory whole. */
import { type Client, unless } from '@quorate/client/internal';
import { isZooKeeperError, NO_ZXID, type Stat } from '@quorate/protocol';

/** The number of children up to which a directory is listed by one request. */
export const SHORT_LIST_MAX = 2_000;

/** The number of names or bytes in an answer that cost about as much as a request. */
const NAMES_PER_REQUEST = 50;
const BYTES_PER_REQUEST = 16_384;

interface Names {
  readonly children: readonly string[];
  readonly hasMore?: boolean;
}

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
  async list(path: string, known?: Stat): Promise<{ readonly names: readonly string[]; readonly count: number } | undefined> {
    const stat = known ?? (await this.stat(path));
    if (stat === undefined || stat.numChildren === 0) return stat && { names: [], count: 0 };
    const isShort = stat.numChildren <= SHORT_LIST_MAX;
    if (!isShort && !(await this.hasPages())) return { names: [], count: stat.numChildren };
    const page = await this.#read(isShort ? this.shortList(path) : this.#firstPage(path));
    this.requests += (page?.children.length ?? 0) / NAMES_PER_REQUEST;
    return page && { names: page.children, count: page.hasMore === true ? stat.numChildren : page.children.length };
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
