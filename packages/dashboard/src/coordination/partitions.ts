/** Reads who owns the partitions of a group. */
import { inBatches } from '@quorate/client/internal';
import { formatSessionId, joinPath, pathFault } from '@quorate/protocol';
import { decodeMemberRecord, decodeOwnerRecord, MEMBERS, PARTITIONS } from '@quorate/recipes/internal';
import type { PartitionGroup } from '../answers/coordination.js';
import type { Participant } from '../answers/queues.js';
import type { Reader } from '../reader.js';
import { instanceIn, textIn } from './fields.js';
import { parseMember } from './names.js';

/** The number of members whose lists are read, and of partitions whose owners are. */
const MEMBERS_MAX = 100;
const PARTITIONS_MAX = 256;

/** Returns undefined if the group has no member. */
export async function readPartitions(reader: Reader, path: string, name: string): Promise<PartitionGroup | undefined> {
  const directory = joinPath(path, MEMBERS);
  const members = (await reader.list(directory))?.names.slice(0, MEMBERS_MAX) ?? [];
  const records = new Set<string>();
  for (const member of members) {
    const found = await reader.text(joinPath(directory, member));
    if (found !== undefined) records.add(found.text);
  }
  if (records.size === 0) return undefined;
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
  return { name, path, count: all.size, readCount: read.length, hasEqualLists: records.size === 1, owners: bySession, unowned };
}

async function readOwner(reader: Reader, lock: string): Promise<Participant | undefined> {
  if (pathFault(lock) !== undefined) return undefined;
  const line = (await reader.list(lock))?.names.flatMap((name) => parseMember(name) ?? []) ?? [];
  const [first] = line.sort((a, b) => a.sequence - b.sequence);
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
