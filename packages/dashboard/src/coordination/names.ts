/**
 * Recognises the znodes of a coordinator (docs/reference/data-formats.md), and those of the recipes
 * of Quorate, Curator and kazoo.
 */
import { type LockMode, parseEntry } from '@quorate/recipes/internal';

/** A request in the directory of a lock or an election. */
export interface LineMember {
  readonly name: string;
  readonly sequence: number;
  readonly mode: LockMode;
  readonly isCandidate: boolean;
  /** `host:pid`, if the name says it. */
  readonly instance?: string;
}

const RECIPE_ENTRY = /(?:(__READ__|read-|__rlock__)|(latch-)|lock-|__lock__|__WRIT__|write-)(\d{10}|-\d{9,10})$/;
const QUEUE_ITEM = /^(?:item\d*|qn\d*|queue|entry-\d+)-.*\d{10}$/;

export function parseMember(name: string): LineMember | undefined {
  const entry = parseEntry(name);
  if (entry !== undefined) return { ...entry, name, isCandidate: false, instance: `${entry.host}:${entry.pid}` };
  const [, read, latch, digits] = RECIPE_ENTRY.exec(name) ?? [];
  if (digits === undefined) return undefined;
  return { name, sequence: Number(digits) >>> 0, mode: read ? 'shared' : 'exclusive', isCandidate: latch !== undefined };
}

export type DirectoryKind = 'coordinator' | 'machine' | 'summarized' | 'queue' | 'lock' | 'election';

/** Returns what a directory is, by the names of its children; undefined if they say nothing. */
export function kindOf(names: readonly string[]): DirectoryKind | undefined {
  const has = (...all: string[]): boolean => all.every((name) => names.includes(name));
  if (has('locks', 'leaders', 'jobs', 'values')) return 'coordinator';
  if (has('head', 'log', 'snapshots', 'replicas')) return has('summary') ? 'summarized' : 'machine';
  if (names.length > 0 && names.every((name) => QUEUE_ITEM.test(name))) return 'queue';
  const members = names.flatMap((name) => parseMember(name) ?? []);
  if (members.length === 0) return undefined;
  return members.some(({ isCandidate }) => isCandidate) ? 'election' : 'lock';
}
