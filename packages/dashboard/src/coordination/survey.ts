/**
 * Searches a tree for the directories of coordinators, recipes and machines, level by level.
 *
 * In a tree that reaches the limit of the visits, the search is repeated every few minutes.
 */
import { inBatches } from '@quorate/client/internal';
import { baseNameOf, formatSessionId, joinPath, parentOf } from '@quorate/protocol';
import { DEFAULT_ROOT } from '@quorate/recipes/internal';
import type { Reader } from '../reader.js';
import { type DirectoryKind, kindOf, parseMember } from './names.js';

/** The number of znodes that a survey visits, and of those in one directory. */
export const VISITS_MAX = 2_000;
export const BRANCHES_MAX = 200;

export interface Survey {
  readonly kinds: ReadonlyMap<string, DirectoryKind>;
  /** The sessions of the ephemerals that were passed, by path. */
  readonly owners: ReadonlyMap<string, string>;
  readonly isComplete: boolean;
  readonly wasRefused: boolean;
}

export async function survey(reader: Reader): Promise<Survey> {
  const kinds = new Map<string, DirectoryKind>();
  const owners = new Map<string, string>();
  let isComplete = true;

  /** Returns the children that are to be visited. */
  const visit = async (path: string): Promise<string[]> => {
    const stat = await reader.stat(path);
    if (stat === undefined) return [];
    if (stat.ephemeralOwner !== 0n) owners.set(path, formatSessionId(stat.ephemeralOwner));
    const { names = [], count = 0 } = (await reader.list(path, stat)) ?? {};
    // The items of a queue that is empty or very long cannot be seen.
    const isHidden = names.length === 0 && stat.cversion !== 0 && baseNameOf(path) === 'items';
    // A user may give a queue or a limiter any name, even that of a recipe's znode.
    const isFolder = ['queues', 'limiters'].includes(baseNameOf(path)) && kinds.get(parentOf(path)) === 'coordinator';
    const kind = isFolder ? undefined : isHidden ? 'queue' : kindOf(names);
    // The claims of a queue are named after its items.
    if (kind !== undefined && !(kind === 'queue' && baseNameOf(path) === 'claims')) kinds.set(path, kind);
    const rest = names.filter((name) => !isExplained(kind, name) && joinPath(path, name) !== '/zookeeper');
    if (kind === undefined && count > Math.min(names.length, BRANCHES_MAX)) isComplete = false;
    return rest.slice(0, BRANCHES_MAX).map((name) => joinPath(path, name));
  };

  let visitsLeft = VISITS_MAX;
  for (let level = ['/']; level.length > 0;) {
    visitsLeft -= level.length;
    const next = interleaved(await inBatches(level, visit));
    if (next.length > visitsLeft) isComplete = false;
    level = next.slice(0, visitsLeft);
  }
  return { kinds, owners, isComplete, wasRefused: reader.wasRefused };
}

export function pathsOf({ kinds }: Survey, wanted: DirectoryKind): string[] {
  return [...kinds].flatMap(([path, kind]) => (kind === wanted ? [path] : []));
}

/** Returns the roots of the coordinators. The default one may be beyond the survey, or newer. */
export async function coordinatorRoots(reader: Reader, found: Survey): Promise<string[]> {
  const roots = pathsOf(found, 'coordinator');
  if (roots.includes(DEFAULT_ROOT)) return roots;
  const { names = [] } = (await reader.list(DEFAULT_ROOT)) ?? {};
  return kindOf(names) === 'coordinator' ? [DEFAULT_ROOT, ...roots] : roots;
}

/** Returns true if the reader of a kind of directory looks at this child itself. */
function isExplained(kind: DirectoryKind | undefined, name: string): boolean {
  if (kind === 'coordinator')
    return ['locks', 'leaders', 'jobs', 'job-history', 'job-requests', 'values', 'machines', 'partitions'].includes(name);
  return kind === 'lock' || kind === 'election' ? parseMember(name) !== undefined : kind !== undefined;
}

/** Takes from all lists in turn, so that a limit cuts the long ones first. */
function interleaved(lists: readonly (readonly string[])[]): string[] {
  const ranked = lists.flatMap((list) => list.map((path, rank) => ({ path, rank })));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ path }) => path);
}
