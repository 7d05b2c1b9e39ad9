/**
 * Keeps a key from having two owners while members list different partitions.
 *
 * `partitionOf` depends on the list, so two members could work on one key under two partitions.
 * Each member therefore publishes its list before any work, and until all of its work has ended.
 * Its znode in the group would not do, because that goes before the work drains. A member refuses a
 * key that an earlier list gives another partition. It sees every earlier list, so of two members
 * that disagree, the later one always refuses.
 */
import type { CallOptions, Client } from '@quorate/client';
import { type Acl, decodeUtf8Leniently, joinPath } from '@quorate/protocol/internal';
import { decodeMemberRecord, LISTS } from '../formats/partition-records.js';
import { RecipeError } from '../parts/recipe-error.js';
import { type Steps, stepByStep } from '../parts/steps.js';
import { memberChooser } from './consistent-hash.js';
import type { GroupView, MemberInfo } from './group-view.js';
import { type Joined, Membership } from './membership.js';
import type { PartitionList } from './partition-list.js';

/** Another list, with the members that have published it earlier. */
interface EarlierList {
  readonly ids: string[];
  readonly partitionOf: (key: string) => string | undefined;
}

export class ListInUse {
  readonly #client: Client;
  readonly #list: PartitionList;
  readonly #group: Membership;
  /** Defined during `use`, if there were other lists at its start. */
  #others: { readonly view: GroupView; readonly lists: readonly EarlierList[] } | undefined;

  constructor(client: Client, list: PartitionList, acl: readonly Acl[] | undefined) {
    this.#client = client;
    this.#list = list;
    this.#group = new Membership(client, joinPath(list.path, LISTS), { acl });
  }

  /** Runs all work of a member. @param id a name that no other member ever has. */
  async use(id: string, options: CallOptions, work: (published: Joined) => Promise<void>): Promise<void> {
    await using published = await this.#group.join(id, { data: this.#list.record, ...options });
    await using view = await this.#group.view(options);
    const earlier = view.members.filter(({ joined }) => joined < published.fencingToken);
    const lists = await stepByStep(this.#client.clock, otherLists(earlier, this.#list.record));
    if (lists.length > 0) this.#others = { view, lists };
    else await view[Symbol.asyncDispose]();
    try {
      await work(published);
    } finally {
      this.#others = undefined;
    }
  }

  /** @throws RecipeError CONFLICT if a member with an earlier list may be working on the key. */
  partitionOf(key: string): string {
    const partition = this.#list.partitionOf(key);
    for (const { ids, partitionOf } of this.#others?.lists ?? []) {
      if (!ids.some((id) => this.#others?.view.member(id) !== undefined)) continue;
      const theirs = partitionOf(key) ?? partition;
      if (theirs === partition) continue;
      const fact = `this key is in ${partition} of ${this.#list.path}, but in ${theirs} for a member that has begun earlier with another list`;
      throw new RecipeError('CONFLICT', `${fact}: try again when all members have the same list`);
    }
    return partition;
  }
}

function* otherLists(members: readonly MemberInfo[], ownRecord: string): Steps<EarlierList[]> {
  const byRecord = new Map<string, EarlierList>();
  for (const { id, data } of members) {
    yield;
    const record = decodeUtf8Leniently(data);
    if (record === ownRecord) continue;
    const list = byRecord.get(record) ?? { ids: [], partitionOf: memberChooser(decodeMemberRecord(record) ?? []) };
    byRecord.set(record, list);
    list.ids.push(id);
  }
  return [...byRecord.values()];
}
