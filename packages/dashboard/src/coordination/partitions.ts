/** Reads who owns the partitions of a group. */
import { inBatches } from '@quorate/client/internal';
import { formatSessionId, joinPath, pathFault } from '@quorate/protocol';
import { decodeMemberRecord, decodeOwnerRecord, MEMBERS, PARTITIONS } from '@quorate/recipes/internal';
import type { PartitionGroup } from '../answers/coordination.js';
import type { Participant } from '../answers/queues.js';
import type { Reader } from '../reader.js';
import { instanceIn, textIn } from './fields.js';
import { membersOf } from './lines.js';

/** The number of members whose lists are read, and of partitions whose owners are. */
const MEMBERS_MAX = 100;
const PARTITIONS_MAX = 256;

/** Returns undefined if the group has no member. */
export async function readPartitions(reader: Reader, path: string, name: string): Promise<PartitionGroup | undefined> {
  const directory = joinPath(path, MEMBERS);
  const { names = [], count: memberCount = 0 } = (await reader.list(directory)) ?? {};
  const members = names.slice(0, MEMBERS_MAX);
  const texts = await inBatches(members, (member) => reader.text(joinPath(directory, member)));
  const records = new Set(texts.flatMap((found) => found?.text ?? []));
  if (records.size === 0 && memberCount <= MEMBERS_MAX) return undefined;
  const all = new Set([...records].flatMap((record) => decodeMemberRecord(record) ?? []));
  const read = [...all].slice(0, PARTITIONS_MAX);
  const found = await inBatches(read, (partition) => readOwner(reader, joinPath(joinPath(path, PARTITIONS), partition)));
  const owners = new Map<string, PartitionGroup['owners'][number]>();
  const unowned: string[] = [];
  for (const [index, owner] of found.entries()) {
    const partition = textIn(read[index]) as string;
    if (owner === undefined) unowned.push(partition);
    else owners.set(owner.session, { ...owner, partitions: [...(owners.get(owner.session)?.partitions ?? []), partition] });
  }
  const bySession = [...owners.values()].sort((a, b) => (a.session < b.session ? -1 : 1));
  const counts = { count: all.size, readCount: read.length, memberCount, readMemberCount: members.length };
  return { name, path, ...counts, hasEqualLists: records.size <= 1, owners: bySession, unowned };
}

async function readOwner(reader: Reader, lock: string): Promise<Participant | undefined> {
  if (pathFault(lock) !== undefined) return undefined;
  const [first] = membersOf((await reader.list(lock))?.names ?? []);
  if (first === undefined) return undefined;
  const path = joinPath(lock, first.name);
  const found = await reader.text(path);
  return found && { path, session: formatSessionId(found.stat.ephemeralOwner), instance: describe(decodeOwnerRecord(found.text)?.data) };
}

function describe(data: unknown): string {
  const fields = Object(data);
  if ('host' in fields && 'pid' in fields) return instanceIn(fields);
  return textIn(data) ?? textIn(JSON.stringify(data)) ?? '';
}
