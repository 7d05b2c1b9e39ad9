/** All lists of coordinators, recipes and sessions, with the caches that bound their load. */
import type { Clock } from '@quorate/ports';
import type { Coordination, LineDetail, List, Session, Topic } from '../answers/coordination.js';
import { ApiError } from '../api-error.js';
import { type ListQuery, matcherOf, pageOf } from '../paging.js';
import type { Read } from '../reader.js';
import { SHOWN_REUSE_MS_MAX, ThrottledCache, ThrottledMap } from '../throttled-cache.js';
import { Catalog, KINDS, type Kind, topicOf } from './catalog.js';
import { type Overview, readOverview } from './coordination.js';
import { readLineDetail } from './lines.js';
import { commonGaps, type Places, sessionGaps } from './places.js';
import { sessionsOf } from './sessions.js';
import { TopicList } from './topic-list.js';

/** The rates that the overview, and the pages of single lines, may cause. */
const OVERVIEW_REQUESTS_PER_SECOND = 35;
const LINE_REQUESTS_PER_SECOND = 35;

export class Lists {
  readonly #read: Read;
  readonly #places: ThrottledCache<Places>;
  readonly #overview: ThrottledCache<Overview>;
  readonly #lines: ThrottledMap<LineDetail>;
  readonly #topics: ReadonlyMap<Topic, TopicList>;
  /** The sessions as the last overview and the last places show them together. */
  #sessions: { readonly overview: Overview; readonly places: Places; readonly all: readonly Session[] } | undefined;
  /** The last overview, and the last first page of each topic. */
  readonly #lastKnown = new Map<string, object>();

  constructor(clock: Clock, read: Read, places: ThrottledCache<Places>) {
    const catalogs = KINDS.map((kind) => new Catalog(kind, clock));
    const byKind = Object.fromEntries(catalogs.map((catalog) => [catalog.kind, catalog])) as Record<Kind, Catalog>;
    const catalogsOf = (topic: Topic): Catalog[] => catalogs.filter(({ kind }) => topicOf(kind) === topic);
    this.#read = read;
    this.#places = places;
    this.#topics = new Map(KINDS.map(topicOf).map((topic) => [topic, new TopicList(catalogsOf(topic), clock, read)]));
    this.#lines = new ThrottledMap(clock, LINE_REQUESTS_PER_SECOND, SHOWN_REUSE_MS_MAX);
    this.#overview = new ThrottledCache(clock, OVERVIEW_REQUESTS_PER_SECOND, async () => {
      const found = await places.get();
      return read((reader) => reader.costOf((own) => readOverview(own, found, byKind)));
    });
  }

  coordination(): Promise<Coordination> {
    return this.#remembered('coordination', async () => (await this.#overview.get()).coordination);
  }

  /** @param hidden returns the ids of the dashboard's own sessions. */
  page(topic: Topic, query: ListQuery, hidden: () => readonly string[] = () => []): Promise<List> {
    const read = async (): Promise<List> =>
      this.#topics.get(topic)?.page(await this.#places.get(), query) ?? this.#sessionPage(query, hidden);
    return query.find === '' && query.page === 1 ? this.#remembered(topic, read) : read();
  }

  line(path: string, page: number): Promise<LineDetail> {
    return this.#lines.get(`${page} ${path}`, () => this.#read((reader) => reader.costOf((own) => readLineDetail(own, path, page))));
  }

  forget(): void {
    for (const cache of [this.#places, this.#overview, this.#lines, ...this.#topics.values()]) cache.forget();
  }

  /** The server's list is read at its own rate, so only the roles are as old as the overview. */
  async #sessionPage({ find, page }: ListQuery, hidden: () => readonly string[]): Promise<List> {
    const [overview, places] = await Promise.all([this.#overview.get(), this.#places.get()]);
    if (this.#sessions?.overview !== overview || this.#sessions.places !== places)
      this.#sessions = { overview, places, all: sessionsOf(overview.belongings, places.listed) };
    const own = hidden();
    const all = this.#sessions.all.filter(({ id }) => !own.includes(id));
    const found = all.filter(matcherOf(find));
    const gaps = [...commonGaps(places, overview.wasRefused), ...sessionGaps(places)];
    if (find !== '' && all.some(({ owns, ownedCount }) => ownedCount > owns.length))
      gaps.unshift({ text: 'The filter has searched only the ephemerals that a row names.' });
    const { shown, pages } = pageOf(found, page);
    const { atMs } = places.listed === undefined ? overview.coordination : places;
    return { atMs, rows: shown, count: found.length, pages, gaps };
  }

  /** Gives a failure the last answer that there was. */
  async #remembered<T extends object>(key: string, read: () => Promise<T>): Promise<T> {
    try {
      const answer = await read();
      this.#lastKnown.set(key, answer);
      return answer;
    } catch (error) {
      const known = ApiError.from(error);
      if (known === undefined) throw error;
      // The lists share their caches, and thereby the errors in them.
      throw Object.assign(new ApiError(known.code, known.message, known.headers), { lastKnown: this.#lastKnown.get(key) });
    }
  }
}
