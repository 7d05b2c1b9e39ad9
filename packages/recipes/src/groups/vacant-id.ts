/**
 * The choice of an id for a member that was given none. Shares follow from ids, so a member that
 * takes the id of one that has left gets exactly its partitions, and no other partition moves.
 */
import { type CallOptions, type Client, firstOf, pause } from '@quorate/client/internal';
import { joinPath } from '@quorate/protocol';
import { MEMBERS } from '../formats/partition-records.js';
import { stepByStep } from '../parts/steps.js';
import { untilChildrenChange } from '../parts/znode-waits.js';
import { childrenOf } from '../parts/znodes.js';
import { division } from './consistent-hash.js';
import { idOf } from './group-view.js';
import type { PartitionList } from './partition-list.js';
import { readOwner } from './partition-owners.js';

/** The ids that are chosen here. Any other belongs to a program, which may come back with it. */
const CHOSEN_ID = /^#\d+$/;

/**
 * Returns an id that no member has. A deployment may stop an instance just after it has started the
 * successor. So unless there is work already, this waits until `untilMs` for a member to leave.
 *
 * The caller must keep others from choosing until it has joined.
 */
export async function vacantId(client: Client, list: PartitionList, untilMs: number, options: CallOptions): Promise<string> {
  const { clock } = client;
  const directory = joinPath(list.path, MEMBERS);
  for (let before: ReadonlySet<string> = new Set(); ;) {
    const { names, pzxid } = await childrenOf(client, directory, options);
    const ids = new Set(names.map(idOf));
    const left = [...before].find((id) => CHOSEN_ID.test(id) && !ids.has(id));
    if (left !== undefined) return left;
    const unused = firstUnused(ids);
    if (clock.now() >= untilMs || (await hasWork(client, list, { id: unused, others: ids }, options))) return unused;
    await firstOf(options, [
      (bounds) => untilChildrenChange(client, directory, pzxid, bounds),
      (bounds) => pause(clock, Math.max(0, untilMs - clock.now()), bounds),
    ]);
    before = ids;
  }
}

function firstUnused(ids: ReadonlySet<string>): string {
  let number = 0;
  while (ids.has(`#${number}`)) number++;
  return `#${number}`;
}

/** Returns true if a partition that an id would get has no owner among the other members. */
async function hasWork(
  client: Client,
  list: PartitionList,
  { id, others }: { readonly id: string; readonly others: ReadonlySet<string> },
  options: CallOptions,
): Promise<boolean> {
  const [sample] = (await stepByStep(client.clock, division(list.names, [id, ...others]))).get(id) ?? [];
  if (sample === undefined) return false;
  const owner = await readOwner(client, list.pathOf(sample), options);
  return owner === undefined || !others.has(owner.id);
}
