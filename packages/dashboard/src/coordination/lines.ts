/** Reads who holds a lock or leads an election, and who waits. */
import { formatSessionId, joinPath } from '@quorate/protocol';
import { countHolders } from '@quorate/recipes/internal';
import type { Contender, Line } from '../answers/coordination.js';
import type { Reader } from '../reader.js';
import { textIn } from './fields.js';
import { type LineMember, parseMember } from './names.js';

/** The number of holders that are described, and of waiters. */
const CONTENDERS_MAX = 5;

/** Returns undefined if nobody stands in the line. */
export async function readLine(reader: Reader, path: string, name: string): Promise<{ line: Line; isElection: boolean } | undefined> {
  const { names = [], count = 0 } = (await reader.list(path)) ?? {};
  const members = names.flatMap((child) => parseMember(child) ?? []).sort((a, b) => a.sequence - b.sequence);
  const holderCount = countHolders(members);
  const describe = async (some: readonly LineMember[]): Promise<Contender[]> =>
    (await Promise.all(some.slice(0, CONTENDERS_MAX).map((member) => readContender(reader, path, member)))).flat();
  const [holders, waiters] = await Promise.all([describe(members.slice(0, holderCount)), describe(members.slice(holderCount))]);
  const unlisted = count - names.length;
  if (holders.length + waiters.length + unlisted === 0) return undefined;
  const line = { name, path, holders, holderCount, waiters, waiterCount: members.length - holderCount + unlisted };
  return { line, isElection: members.some(({ isCandidate }) => isCandidate) };
}

async function readContender(reader: Reader, directory: string, { name, instance, mode }: LineMember): Promise<Contender[]> {
  const path = joinPath(directory, name);
  const found = await reader.text(path);
  if (found === undefined || found.stat.ephemeralOwner === 0n) return [];
  const session = formatSessionId(found.stat.ephemeralOwner);
  return [{ path, session, instance: instance ?? textIn(found.text) ?? '', isShared: mode === 'shared', sinceAtMs: found.stat.mtime }];
}
