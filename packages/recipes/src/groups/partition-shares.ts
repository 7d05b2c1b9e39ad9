/** The decision which partitions a member owns. All members that see the same group agree on it. */
import { decodeUtf8Leniently } from '@quorate/protocol/internal';
import { decodeMemberRecord } from '../formats/partition-records.js';
import type { Steps } from '../parts/steps.js';
import { division } from './consistent-hash.js';
import type { MemberInfo } from './group-view.js';

export type Member = Pick<MemberInfo, 'id' | 'data'>;

export interface Share {
  readonly partitions: ReadonlySet<string>;
  /** The members that list other partitions than this one. */
  readonly differing: readonly string[];
  /** The members whose data have no list. They are taken to know every partition. */
  readonly unlisted: readonly string[];
}

/** The members with one list. */
interface Faction {
  readonly ids: string[];
  readonly list: readonly string[] | undefined;
}

/**
 * Returns the share of a member. Partitions that the same members know form a class, and each class
 * is divided among those members. A member knows all of a class or nothing of it, so it needs to
 * look only at its own partitions. If all lists are equal, the result is that of `divide`.
 */
export function* shareOf(id: string, known: ReadonlySet<string>, members: readonly Member[]): Steps<Share> {
  let classes = [{ partitions: [...known], ids: [] as readonly string[] }];
  const differing: string[] = [];
  const unlisted: string[] = [];
  for (const { ids, list } of yield* factionsOf(members)) {
    const theirs = list === undefined ? known : new Set(list);
    if (list === undefined) unlisted.push(...ids);
    else if (theirs.size !== known.size || list.some((name) => !known.has(name))) differing.push(...ids);
    classes = classes
      .flatMap((old) => [
        { partitions: old.partitions.filter((name) => theirs.has(name)), ids: [...old.ids, ...ids] },
        { partitions: old.partitions.filter((name) => !theirs.has(name)), ids: old.ids },
      ])
      .filter(({ partitions }) => partitions.length > 0);
    yield;
  }
  const partitions = new Set<string>();
  for (const each of classes) for (const name of (yield* division(each.partitions, each.ids)).get(id) ?? []) partitions.add(name);
  return { partitions, differing, unlisted };
}

function* factionsOf(members: readonly Member[]): Steps<Iterable<Faction>> {
  const byRecord = new Map<string, Faction>();
  for (const { id, data } of members) {
    const record = decodeUtf8Leniently(data);
    const faction = byRecord.get(record) ?? { ids: [], list: decodeMemberRecord(record) };
    byRecord.set(record, faction);
    faction.ids.push(id);
    yield;
  }
  return byRecord.values();
}
