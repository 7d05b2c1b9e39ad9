/** Finds the paths and the names of all things of one kind, without reading the things. */
import { inBatches } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { baseNameOf, joinPath, parentOf } from '@quorate/protocol';
import { isHash, speltName } from '@quorate/recipes/internal';
import type { Gap, Topic } from '../answers/coordination.js';
import { LONG_LIST_MAX, type Reader } from '../reader.js';
import { ThrottledMap } from '../throttled-cache.js';
import { CENSUS_BATCH_SIZE, type Census, type Standing, takeCensus } from './census.js';
import { readLineName } from './lines.js';
import { parseMember } from './names.js';
import type { Places } from './places.js';
import { pathsOf } from './survey.js';

const CENSUS_REQUESTS_PER_SECOND = 300;

/** The time between two censuses above which a list says that its order may be old. */
const CENSUS_MS_FRESH = 5_000;

/** The number of recipes' lines in a directory from which on all its children count as lines. */
export const NEIGHBORS_MIN = 10;

/** The kinds of things. All but the last are named after the folders of a coordinator. */
export const KINDS = ['locks', 'leaders', 'jobs', 'values', 'machines', 'queues', 'limiters', 'partitions', 'recipeQueues'] as const;
export type Kind = (typeof KINDS)[number];

export interface Entry {
  readonly kind: Kind;
  readonly path: string;
  readonly name: string;
  /** True for a job of which a run is requested. */
  readonly isRequested?: boolean;
  /** True for a directory that only its neighbors suggest to be a line of this kind. */
  readonly isGuessed?: boolean;
  /** The state of a line at the last census. */
  readonly standing?: Standing | undefined;
}

export interface Contents {
  readonly entries: readonly Entry[];
  readonly gaps: readonly Gap[];
}

export function topicOf(kind: Kind): Topic {
  return kind === 'leaders' ? 'elections' : kind === 'recipeQueues' ? 'queues' : kind;
}

export class Catalog {
  readonly kind: Kind;
  readonly #census: ThrottledMap<Census>;
  /** The names of the lines whose znodes are hashes, by path. */
  #hashed = new Map<string, string | undefined>();

  constructor(kind: Kind, clock: Clock) {
    this.kind = kind;
    this.#census = new ThrottledMap(clock, CENSUS_REQUESTS_PER_SECOND);
  }

  /** @param shownMax the number of things that the caller reads at once, and can order itself. */
  async read(reader: Reader, places: Places, shownMax: number): Promise<Contents> {
    const { kind } = this;
    const { entries, gaps } = await findEntries(reader, places, kind);
    if (kind !== 'locks' && kind !== 'leaders') return { entries: entries.toSorted(byPath), gaps };
    const named = await this.#withNames(reader, entries);
    if (named.length <= shownMax) return { entries: named, gaps };
    const paths = named.map(({ path }) => path);
    const { standings, wasRefused } = await this.#census.get('', () => reader.fork().costOf((own) => takeCensus(own, paths)));
    reader.wasRefused ||= wasRefused;
    const everyMs = (1_000 * standings.size) / CENSUS_REQUESTS_PER_SECOND;
    const text = `It takes about ${Math.ceil(everyMs / 1_000)} s until a row is in its place. The filter finds a name sooner.`;
    return { entries: inOrder(named, standings), gaps: everyMs > CENSUS_MS_FRESH ? [...gaps, { topic: topicOf(kind), text }] : gaps };
  }

  forget(): void {
    this.#census.forget();
  }

  /** Reads each hashed name only once, so these reads need no rate. */
  async #withNames(reader: Reader, entries: readonly Entry[]): Promise<Entry[]> {
    const paths = entries.map(({ path }) => path).filter((path) => isHash(baseNameOf(path)));
    const unrated = reader.fork();
    const read = async (path: string) => [path, this.#hashed.get(path) ?? (await readLineName(unrated, path))] as const;
    this.#hashed = new Map(await inBatches(paths, read, CENSUS_BATCH_SIZE));
    reader.wasRefused ||= unrated.wasRefused;
    return entries.map((entry) => ({ ...entry, name: this.#hashed.get(entry.path) ?? entry.name }));
  }
}

export function byPath(a: { readonly path: string }, b: { readonly path: string }): number {
  return a.path < b.path ? -1 : 1;
}

async function findEntries(reader: Reader, places: Places, kind: Kind): Promise<Contents> {
  const entries = new Map<string, Entry>();
  const gaps: Gap[] = [];
  const list = async (folder: string): Promise<readonly string[]> => {
    const { names = [], count = 0 } = (await reader.listLong(folder, LONG_LIST_MAX - entries.size)) ?? {};
    const text = `Only ${names.length} of the ${count} children of ${folder} are listed and searched. The view Tree has them all.`;
    if (names.length < count) gaps.push({ topic: topicOf(kind), text });
    return names;
  };
  for (const root of kind === 'recipeQueues' ? [] : places.roots) {
    const folder = joinPath(root, kind);
    const names = await list(folder);
    const requested = new Set(kind === 'jobs' && names.length > 0 ? (await reader.listLong(joinPath(root, 'job-requests')))?.names : []);
    for (const name of names) {
      const path = joinPath(folder, name);
      entries.set(path, { kind, path, name: speltName(name), isRequested: requested.has(name) });
    }
  }
  const add = (path: string, isGuessed: boolean): unknown => entries.set(path, { kind, path, name: path, isGuessed });
  const recipes = recipesOf(places, kind);
  if (kind === 'locks' || kind === 'leaders') {
    const others = new Set(recipesOf(places, kind === 'locks' ? 'leaders' : 'locks'));
    for (const folder of crowdedFolders(recipes))
      for (const name of await list(folder)) if (!others.has(joinPath(folder, name))) add(joinPath(folder, name), true);
  }
  for (const path of recipes) add(path, false);
  return { entries: [...entries.values()], gaps };
}

/** Returns the paths of the things that are not in the folders of a coordinator. */
function recipesOf({ survey, roots, listed }: Places, kind: Kind): string[] {
  const outside = (paths: readonly string[], ...folders: Kind[]): string[] => {
    const prefixes = roots.flatMap((root) => folders.map((folder) => `${joinPath(root, folder)}/`));
    return [...new Set(paths)].filter((path) => !prefixes.some((prefix) => path.startsWith(prefix)));
  };
  if (kind === 'recipeQueues') return pathsOf(survey, 'queue');
  // The survey may have passed a queue or a limiter before it had its summary.
  if (kind === 'machines') return outside(pathsOf(survey, 'machine'), 'queues', 'limiters');
  if (kind !== 'locks' && kind !== 'leaders') return [];
  // The ephemerals of the sessions lead to lines that the survey has not reached.
  const owned = listed?.sessions.flatMap(({ ephemerals }) => ephemerals) ?? [];
  const members = owned.filter((path) => parseMember(baseNameOf(path))?.isCandidate === (kind === 'leaders'));
  return outside([...pathsOf(survey, kind === 'locks' ? 'lock' : 'election'), ...members.map(parentOf)], 'locks', 'leaders', 'partitions');
}

/** Returns the directories that may have further lines. The survey names only the first. */
function crowdedFolders(lines: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const folder of lines.filter((path) => path !== '/').map(parentOf)) counts.set(folder, (counts.get(folder) ?? 0) + 1);
  return [...counts].flatMap(([folder, count]) => (count >= NEIGHBORS_MIN ? [folder] : []));
}

/** Returns the entries in the order of a census, and then those that are newer than it. */
function inOrder(entries: readonly Entry[], standings: Census['standings']): Entry[] {
  const left = new Map(entries.map((entry) => [entry.path, entry]));
  const ordered: Entry[] = [];
  for (const [path, standing] of standings) {
    const entry = left.get(path);
    if (entry !== undefined) ordered.push({ ...entry, standing });
    left.delete(path);
  }
  return [...ordered, ...left.values()];
}
