/** Merges an edit with the change of somebody else: JSON by fields, and other text by lines. */
import { differences } from './differences.js';
import { compact, DEPTH_MAX, jsonFault, membersOf } from './json-text.js';

export interface Merged {
  readonly text: string;
  /** The places that both have changed differently. There the text has the own change. */
  readonly clashes: readonly string[];
}

/** The place of a clash that concerns everything. */
export const WHOLE = 'the data';

export function merge(base: string, mine: string, theirs: string): Merged {
  if ([base, mine, theirs].some((text) => jsonFault(text) !== undefined)) return mergeLines(base, mine, theirs);
  const clashes: string[] = [];
  const merged = mergeJson([base.trim(), mine.trim(), theirs.trim()], [], DEPTH_MAX, clashes);
  return { text: theirs.replace(theirs.trim(), () => merged as string), clashes };
}

/** A value as it was, as the edit has it, and as the other has it; undefined where it is absent. */
type Versions = readonly (string | undefined)[];

function mergeJson(versions: Versions, place: readonly string[], depthLeft: number, clashes: string[]): string | undefined {
  const [, mine, theirs] = versions;
  const [was, isMine, isTheirs] = versions.map((json) => json && compact(json));
  if (isMine === was || isMine === isTheirs) return theirs;
  if (isTheirs === was) return mine;
  const isOfKind = (open: string): boolean => depthLeft > 0 && versions.every((json) => json?.startsWith(open));
  const isArray = isOfKind('[');
  const all = isArray || isOfKind('{') ? versions.map((json) => membersOf(json as string)) : [];
  const [old, own, other] = all;
  if (!old || !own || !other || (isArray && (own.size !== old.size || other.size !== old.size))) {
    clashes.push(place.join('.') || WHOLE);
    return mine;
  }
  const members = [...new Map([...other, ...own])].flatMap(([key, { head }]) => {
    const values = all.map((each) => each?.get(key)?.value);
    // An element may have moved, so a field of it must not go into the one that has its place now.
    const value = mergeJson(values, [...place, key], isArray ? 0 : depthLeft - 1, clashes);
    return value === undefined ? [] : [head + value];
  });
  const frame = mine as string;
  return frame.charAt(0) + members.join() + frame.slice(frame.slice(0, -1).trimEnd().length);
}

/** Lines that replace those from `from` up to `to`. */
interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
}

function mergeLines(base: string, mine: string, theirs: string): Merged {
  const lines = base.split('\n');
  const own = hunksOf(lines, mine.split('\n'));
  const [hunks, clashes] = [[...own], [] as string[]];
  for (const hunk of hunksOf(lines, theirs.split('\n'))) {
    const rival = own.find((each) => collide(each, hunk));
    if (rival === undefined) hunks.push(hunk);
    else if (JSON.stringify(rival) !== JSON.stringify(hunk)) clashes.push(`line ${hunk.from + 1}`);
  }
  hunks.sort((a, b) => a.from - b.from);
  const merged = hunks.flatMap((hunk, index) => [...lines.slice(hunks[index - 1]?.to ?? 0, hunk.from), ...hunk.lines]);
  return { text: [...merged, ...lines.slice(hunks.at(-1)?.to ?? 0)].join('\n'), clashes };
}

function hunksOf(before: readonly string[], after: readonly string[]): Hunk[] {
  let at = 0;
  return differences(before, after).flatMap(({ same, removed, added }) => {
    const from = at + same.length;
    at = from + removed.length;
    return removed.length + added.length === 0 ? [] : [{ from, to: at, lines: added }];
  });
}

/** An insertion collides also with what it touches, since their order would be a guess. */
function collide(a: Hunk, b: Hunk): boolean {
  const overlap = Math.min(a.to, b.to) - Math.max(a.from, b.from);
  return overlap > 0 || (overlap === 0 && (a.from === a.to || b.from === b.to));
}
