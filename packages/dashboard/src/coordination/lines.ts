/** Reads who holds a lock or leads an election, and who waits. */
import { baseNameOf, formatSessionId, joinPath } from '@quorate/protocol';
import { countHolders, isHash, speltName, storedName } from '@quorate/recipes/internal';
import type { Contender, Line, LineDetail } from '../answers/coordination.js';
import { PAGE_SIZE, pageOf } from '../paging.js';
import type { Reader } from '../reader.js';
import { textIn } from './fields.js';
import { type LineMember, parseMember } from './names.js';

/** The number of holders that a row describes, and of waiters. */
const CONTENDERS_MAX = 5;

interface LinePlace {
  readonly kind: string;
  readonly path: string;
  readonly name: string;
  readonly isGuessed?: boolean;
}

/** Returns false if a member disproves the guess that its line is a lock, or an election. */
export function isMemberOf({ kind, isGuessed }: LinePlace, { isCandidate }: LineMember): boolean {
  return !isGuessed || isCandidate === (kind === 'leaders');
}

/** Returns undefined if nobody stands in the line. */
export async function readLine(reader: Reader, line: LinePlace): Promise<Line | undefined> {
  const { path, name, isGuessed } = line;
  const { names = [], count = 0 } = (await reader.list(path)) ?? {};
  const members = membersOf(names);
  if ((isGuessed || names.length > 0) && !members.some((member) => isMemberOf(line, member))) return undefined;
  const holderCount = countHolders(members);
  const describe = async (some: readonly LineMember[]): Promise<Contender[]> =>
    (await Promise.all(some.slice(0, CONTENDERS_MAX).map((member) => readContender(reader, path, member)))).flat();
  const [holders, waiters] = await Promise.all([describe(members.slice(0, holderCount)), describe(members.slice(holderCount))]);
  const unlisted = count - names.length;
  if (holders.length + waiters.length + unlisted === 0) return undefined;
  return { name, path, holders, holderCount, waiters, waiterCount: members.length - holderCount + unlisted };
}

/** Reads a page of all who stand in a line. */
export async function readLineDetail(reader: Reader, path: string, page: number): Promise<LineDetail> {
  const { names = [], count = 0 } = (await reader.listLong(path)) ?? {};
  const members = membersOf(names);
  const holderCount = countHolders(members);
  const { shown, pages } = pageOf(members, page);
  const read = async (member: LineMember, at: number) =>
    (await readContender(reader, path, member)).map((found) => ({ ...found, position: (page - 1) * PAGE_SIZE + at + 1 }));
  const contenders = (await Promise.all(shown.map(read))).flat();
  const znode = baseNameOf(path);
  const spelt = members[0]?.instance === undefined ? path : speltName(znode);
  const name = (isHash(znode) ? await readLineName(reader, path) : undefined) ?? spelt;
  const unlistedCount = count - names.length;
  const { wasRefused } = reader;
  return { name, path, holderCount, waiterCount: members.length - holderCount, unlistedCount, wasRefused, contenders, pages };
}

/** Returns the name of a line whose directory is named by a hash. */
export async function readLineName(reader: Reader, path: string): Promise<string | undefined> {
  return textIn(storedName((await reader.text(path))?.text));
}

/** Returns the members among the children of a line, in their order. */
export function membersOf(names: readonly string[]): LineMember[] {
  return names.flatMap((name) => parseMember(name) ?? []).sort((a, b) => a.sequence - b.sequence);
}

async function readContender(reader: Reader, directory: string, { name, instance, mode }: LineMember): Promise<Contender[]> {
  const path = joinPath(directory, name);
  const found = await reader.text(path);
  if (found === undefined || found.stat.ephemeralOwner === 0n) return [];
  const session = formatSessionId(found.stat.ephemeralOwner);
  return [{ path, session, instance: instance ?? textIn(found.text) ?? '', isShared: mode === 'shared', sinceAtMs: found.stat.mtime }];
}
