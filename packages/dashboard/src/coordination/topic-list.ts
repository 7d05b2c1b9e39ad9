/**
 * The list of one topic. It knows the names of all things, and reads only those that somebody looks
 * at. It has rates of its own, so a costly topic makes no other one stale.
 *
 * A shown row is read again after at most five seconds, so each further page that somebody watches
 * adds about 30 requests a second. With 10,000 locks, a row takes about half a minute to move up.
 * With as many held locks and a directory of 100,000 children, `npm run bench -- dashboard` reads
 * each view within 0.3 s. The page's address holds the filter, the page and the found task.
 */
import { inBatches } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import type { Line, List, Row } from '../answers/coordination.js';
import { type ListQuery, matcherOf, PAGE_SIZE, pageOf } from '../paging.js';
import type { Read, Reader } from '../reader.js';
import { SHOWN_REUSE_MS_MAX, ThrottledMap } from '../throttled-cache.js';
import type { Catalog, Contents, Entry } from './catalog.js';
import { commonGaps, type Places } from './places.js';
import { byUrgency, READ_MAX, READERS } from './rows.js';

/** The rates that the names, the rows that are shown, and those that are searched may cause. */
const NAMES_REQUESTS_PER_SECOND = 35;
const ROWS_REQUESTS_PER_SECOND = 35;
const SEARCH_REQUESTS_PER_SECOND = 35;

/** The longest time for which a searched row is used again. It keeps a full search at its rate. */
const SEARCHED_REUSE_MS_MAX = 20_000;

interface Dated<T> {
  readonly value: T;
  readonly atMs: number;
  readonly wasRefused: boolean;
}

type RowCache = ThrottledMap<Dated<Row | undefined>>;

interface Search {
  readonly found: readonly Entry[];
  /** The rows that were searched, unless names alone have matched. They make the answer older. */
  readonly basis: readonly Dated<unknown>[];
}

export class TopicList {
  readonly #catalogs: readonly Catalog[];
  readonly #read: Read;
  readonly #contents: ThrottledMap<Dated<Contents>>;
  readonly #shown: RowCache;
  readonly #searched: RowCache;

  constructor(catalogs: readonly Catalog[], clock: Clock, read: Read) {
    this.#catalogs = catalogs;
    this.#read = read;
    this.#contents = new ThrottledMap(clock, NAMES_REQUESTS_PER_SECOND);
    this.#shown = new ThrottledMap(clock, ROWS_REQUESTS_PER_SECOND, SHOWN_REUSE_MS_MAX);
    this.#searched = new ThrottledMap(clock, SEARCH_REQUESTS_PER_SECOND, SEARCHED_REUSE_MS_MAX);
  }

  page(places: Places, { find, page }: ListQuery): Promise<List> {
    return this.#read(async (reader) => {
      const contents = await dated(this.#contents, '', reader, (own) => this.#readContents(own, places));
      const { entries } = contents.value;
      const used = entries.filter(({ standing }) => !standing?.isEmpty);
      const { found, basis } = find === '' ? { found: used, basis: [] } : await this.#search(reader, entries, used, find);
      const { shown, pages } = pageOf(found, page);
      const read = await readRows(this.#shown, reader, shown);
      const rows = read.flatMap(({ value }) => value ?? []);
      if (shown[0]?.kind === 'locks') (rows as Line[]).sort(byUrgency);
      const parts = [contents, ...basis, ...read];
      const wasRefused = parts.some((part) => part.wasRefused);
      const gaps = [...contents.value.gaps, ...commonGaps(places, wasRefused)];
      if (find !== '' && used.length > READ_MAX)
        gaps.unshift({
          text: `The filter has searched ${entries.length} names, but the other columns of only the first ${READ_MAX} rows.`,
        });
      const atMs = Math.min(...parts.map((part) => part.atMs));
      return { atMs, rows, count: found.length - shown.length + rows.length, pages, gaps };
    });
  }

  forget(): void {
    for (const cache of [this.#contents, this.#shown, this.#searched, ...this.#catalogs]) cache.forget();
  }

  async #readContents(reader: Reader, places: Places): Promise<Contents> {
    const all = await Promise.all(this.#catalogs.map((catalog) => catalog.read(reader, places, PAGE_SIZE)));
    return { entries: all.flatMap(({ entries }) => entries), gaps: all.flatMap(({ gaps }) => gaps) };
  }

  /** Searches all names, also of lines that seem empty, and the first rows in full. */
  async #search(reader: Reader, entries: readonly Entry[], used: readonly Entry[], find: string): Promise<Search> {
    const matches = matcherOf(find);
    const isNamed = ({ name, path }: Entry): boolean => matches(name) || matches(path);
    const others = used.slice(0, READ_MAX).filter((entry) => !isNamed(entry));
    // A long search would hold up the rows that it finds, if it shared their rate.
    const rows = await readRows(used.length > PAGE_SIZE ? this.#searched : this.#shown, reader, others);
    const hits = new Set(others.filter((_, at) => matches(rows[at]?.value)));
    const found = entries.filter((entry) => hits.has(entry) || isNamed(entry));
    const isIdle = ({ standing }: Entry): number => Number(standing?.isEmpty === true);
    return { found: found.sort((a, b) => isIdle(a) - isIdle(b)), basis: hits.size === 0 && found.length > 0 ? [] : rows };
  }
}

function readRows(cache: RowCache, reader: Reader, entries: readonly Entry[]): Promise<Dated<Row | undefined>[]> {
  const read = (entry: Entry) => dated(cache, entry.path, reader, (own): Promise<Row | undefined> => READERS[entry.kind](own, entry));
  return inBatches(entries, read, 8);
}

/** Returns a result from a cache, which is charged with its requests alone. */
function dated<T>(cache: ThrottledMap<Dated<T>>, key: string, reader: Reader, work: (reader: Reader) => Promise<T>): Promise<Dated<T>> {
  const read = async (own: Reader) => ({ value: await work(own), atMs: own.client.clock.wallNow(), wasRefused: own.wasRefused });
  return cache.get(key, () => reader.fork().costOf(read));
}
