/** Merges an edit with the change of somebody else: JSON by fields, and other text by lines. */
import { differences } from './differences.js';
import { compact, DEPTH_MAX, fieldsOf, jsonFault } from './json-text.js';

export interface Merged {
  readonly text: string;
  /** The places at which the text undoes the other change, because both do not fit together. */
  readonly clashes: readonly string[];
}

/** The place of a clash that concerns everything. */
export const WHOLE = 'the data';

export function merge(base: string, mine: string, theirs: string): Merged {
  if ([base, mine, theirs].some((text) => jsonFault(text) !== undefined)) return mergeLines(base, mine, theirs);
  const clashes: string[] = [];
  const merged = mergeJson([base.trim(), mine.trim(), theirs.trim()], [], clashes);
  return { text: theirs.replace(theirs.trim(), () => merged as string), clashes };
}

/** A value as it was, as the edit has it, and as the other has it; undefined where it is absent. */
type Versions = readonly (string | undefined)[];

function mergeJson(versions: Versions, place: readonly string[], clashes: string[]): string | undefined {
  const [, mine, theirs] = versions;
  const [was, isMine, isTheirs] = versions.map((json) => json && compact(json));
  if (isMine === was || isMine === isTheirs) return theirs;
  if (isTheirs === was) return mine;
  // The elements of an array may have moved, so that a change of one would go into another.
  const hasFields = place.length < DEPTH_MAX && versions.every((json) => json?.startsWith('{'));
  const all = hasFields ? versions.map((json) => fieldsOf(json as string)) : [];
  const [old, own, other] = all;
  if (!old || !own || !other) {
    clashes.push(place.join('.') || WHOLE);
    return mine;
  }
  const fields = [...new Map([...other, ...own])].flatMap(([key, { head }]) => {
    const values = all.map((each) => each?.get(key)?.value);
    const value = mergeJson(values, [...place, key], clashes);
    return value === undefined ? [] : [head + value];
  });
  const frame = mine as string;
  return `{${fields.join()}${frame.slice(frame.slice(0, -1).trimEnd().length)}`;
}

/** Lines that replace those from `from` up to `to`. */
interface Hunk {
  readonly from: number;
  readonly to: number;
  readonly lines: readonly string[];
}

function mergeLines(base: string, mine: string, theirs: string): Merged {
  const [lines, ownLines, otherLines] = [base.split('\n'), mine.split('\n'), theirs.split('\n')];
  const [own, other] = [hunksOf(lines, ownLines), hunksOf(lines, otherLines)];
  if (!arePlaced(own, lines, otherLines) || !arePlaced(other, lines, ownLines)) return { text: mine, clashes: [WHOLE] };
  const [hunks, clashes] = [[...own], [] as string[]];
  for (const hunk of other) {
    const rival = own.find((each) => collide(each, hunk));
    if (rival === undefined) hunks.push(hunk);
    else if (JSON.stringify(rival) !== JSON.stringify(hunk))
      clashes.push(hunk.to > hunk.from + 1 ? `lines ${hunk.from + 1} to ${hunk.to}` : `line ${hunk.from + 1}`);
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

/**
 * Returns true if each hunk has a line that neither text repeats, and removes no record. A
 * difference may take a line for its twin in another record, such as a second `weight=1`, and would
 * then change that record. An insertion belongs to the line before it.
 */
function arePlaced(hunks: readonly Hunk[], base: readonly string[], other: readonly string[]): boolean {
  const [inBase, inOther] = [Map.groupBy(base, String), Map.groupBy(other, String)];
  const isUnique = (line: string): boolean => inBase.get(line)?.length === 1 && (inOther.get(line)?.length ?? 0) <= 1;
  return hunks.every(({ from, to, lines }) => {
    const anchors = from === to ? base.slice(Math.max(0, from - 1), Math.max(1, from)) : base.slice(from, to);
    return to - from <= lines.length + 1 && anchors.some(isUnique);
  });
}

/** An insertion collides also with what it touches, since their order would be a guess. */
function collide(a: Hunk, b: Hunk): boolean {
  const overlap = Math.min(a.to, b.to) - Math.max(a.from, b.from);
  return overlap > 0 || (overlap === 0 && (a.from === a.to || b.from === b.to));
}
