/**
 * Recognises the znodes of a coordinator (docs/reference/data-formats.md), and those of the recipes
 * of Quorate, Curator and kazoo.
 */

/** A request in the directory of a lock or an election. */
export interface LineMember {
  readonly name: string;
  readonly sequence: number;
  readonly isShared: boolean;
  readonly isCandidate: boolean;
  /** `host:pid`, if the name says it. */
  readonly instance: string | undefined;
}

const COORDINATOR_ENTRY = /(exclusive|shared)@([^@]*)@(\d+)@(-?\d+)$/;
const RECIPE_ENTRY = /(?:(__READ__|read-|__rlock__)|(latch-)|lock-|__lock__|__WRIT__|write-)(\d{10}|-\d{9,10})$/;
const QUEUE_ITEM = /^(?:item\d*|qn\d*|queue|entry-\d+)-.*\d{10}$/;

export function parseMember(name: string): LineMember | undefined {
  const [, mode, host, pid, number] = COORDINATOR_ENTRY.exec(name) ?? [];
  if (mode !== undefined)
    return { name, sequence: Number(number) >>> 0, isShared: mode === 'shared', isCandidate: false, instance: `${host}:${pid}` };
  const [, read, latch, digits] = RECIPE_ENTRY.exec(name) ?? [];
  if (digits === undefined) return undefined;
  return { name, sequence: Number(digits) >>> 0, isShared: read !== undefined, isCandidate: latch !== undefined, instance: undefined };
}

export type DirectoryKind = 'coordinator' | 'machine' | 'summarized' | 'queue' | 'line';

/** Returns what a directory is, by the names of its children; undefined if they say nothing. */
export function kindOf(names: readonly string[]): DirectoryKind | undefined {
  const has = (...all: string[]): boolean => all.every((name) => names.includes(name));
  if (has('locks', 'leaders', 'jobs', 'values')) return 'coordinator';
  if (has('head', 'log', 'snapshots', 'replicas')) return has('summary') ? 'summarized' : 'machine';
  if (names.length > 0 && names.every((name) => QUEUE_ITEM.test(name))) return 'queue';
  return names.some((name) => parseMember(name) !== undefined) ? 'line' : undefined;
}

/** Returns the name that a coordinator has percent-encoded. */
export function decodeName(znode: string): string {
  try {
    return decodeURIComponent(znode);
  } catch {
    return znode;
  }
}

export type Fields = Readonly<Record<string, unknown>>;

/** Returns the fields of a JSON object. Any client may have written the text. */
export function fieldsOf(text: string): Fields {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}

/** The number of characters of a stored text that an answer has. */
const TEXT_LENGTH_MAX = 1_000;
export const STACK_LENGTH_MAX = 4_000;

/** The number of entries of a stored list that an answer has. */
const ENTRIES_MAX = 100;

export function textIn(value: unknown, lengthMax = TEXT_LENGTH_MAX): string | undefined {
  return typeof value === 'string' ? value.slice(0, lengthMax) : undefined;
}

export function numberIn(value: unknown): number | undefined {
  return Number.isSafeInteger(value) ? (value as number) : undefined;
}

export function listIn(value: unknown): Fields[] {
  return Array.isArray(value) ? value.slice(-ENTRIES_MAX).map(Object) : [];
}

export function instanceIn({ host, pid }: Fields): string {
  return `${textIn(host)}:${numberIn(pid)}`;
}

/** The greatest time that a `Date` can hold. */
const TIME_MS_MAX = 8.64e15;

export function timeIn(value: unknown): number | undefined {
  return Math.abs(numberIn(value) ?? Infinity) <= TIME_MS_MAX ? (value as number) : undefined;
}
