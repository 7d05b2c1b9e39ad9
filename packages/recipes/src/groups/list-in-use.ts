/**
 * Keeps a key from having two owners while members list different partitions.
 *
 * `partitionOf` depends on the list, so two members could work on one key under two partitions.
 * Each member therefore publishes its list before any work, and until all of its work has ended.
 * Its znode in the group would not do, because that goes before the work drains. A member refuses a
 * key that an earlier list gives another partition. It sees every earlier list, so of two members
 * that disagree, the later one always refuses.
 *
 * The refusal outlasts the earlier lists. Work that has begun beside them may have loaded a key
 * that was still written, and its token may be less than that writer's. So it must begin anew.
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

interface Others {
  readonly view: GroupView;
  readonly lists: readonly EarlierList[];
}

export class ListInUse {
  readonly #client: Client;
  readonly #list: PartitionList;
  readonly #group: Membership;
  readonly #onChange: () => void;
  /** Defined during `use`, if there were other lists at its start. */
  #others: Others | undefined;

  /** @param onChange a function that is called when `isOutlived` may have changed. */
  constructor(client: Client, list: PartitionList, acl: readonly Acl[] | undefined, onChange: () => void) {
    this.#onChange = onChange;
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
    // The listener ends with the view.
    view.onChange(this.#onChange);
    if (lists.length > 0) this.#others = { view, lists };
    else await view[Symbol.asyncDispose]();
    try {
      await work(published);
    } finally {
      this.#others = undefined;
    }
  }

  /** True from the end of the last earlier list that differs, until `acceptKeys`. */
  get isOutlived(): boolean {
    if (this.#others === undefined) return false;
    const { view, lists } = this.#others;
    return lists.every(({ ids }) => ids.every((id) => view.member(id) === undefined));
  }

  /** Ends the refusal of keys. All work that has begun beside the earlier lists must have ended. */
  acceptKeys(): void {
    this.#others = undefined;
  }

  /** @throws RecipeError CONFLICT if the key is still on its way from an earlier list. */
  partitionOf(key: string): string {
    const partition = this.#list.partitionOf(key);
    for (const { partitionOf } of this.#others?.lists ?? []) {
      const theirs = partitionOf(key) ?? partition;
      if (theirs === partition) continue;
      const fact = `this key is in ${partition} of ${this.#list.path}, but in ${theirs} for a member that has begun earlier with another list`;
      throw new RecipeError('CONFLICT', `${fact}: try again when all members have the same list, and their work has begun anew`);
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
