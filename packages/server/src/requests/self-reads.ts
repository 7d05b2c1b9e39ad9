/** whoAmI and getEphemerals, which need no ACL check (`FinalRequestProcessor`). */
import { type GetEphemeralsResponse, type Id, OpCode, type Response } from '@quorate/protocol';
import type { DataTree } from '@quorate/tree';
import { userOf } from '../access/digest-auth.js';
import { type AuthIds, withoutAliases } from '../messages/auth-ids.js';

/** Returns a connection's ids without their secrets (`AuthUtil.getClientInfos`). */
export function whoAmI(ids: AuthIds): Response {
  return { type: OpCode.whoAmI, clientInfo: withoutAliases(ids).map(shown) };
}

/** Returns a session's ephemerals whose paths begin with a prefix, in order of creation. */
export function ephemeralsWith(tree: DataTree, session: bigint, prefix: string): GetEphemeralsResponse {
  const all = tree.ephemeralsOf(session);
  const bare = trimmed(prefix);
  // ZooKeeper trims the prefix only to see if it matches everything. Filtering uses it untrimmed.
  const ephemerals = bare === '' || bare === '/' ? all : all.filter((path) => path.startsWith(prefix));
  return { type: OpCode.getEphemerals, ephemerals };
}

function shown({ scheme, id }: Id): Id {
  if (scheme === 'digest') return { scheme, id: userOf(id) };
  return { scheme, id };
}

const BLANK_MAX = 0x20;

/** Removes characters up to U+0020 from both ends, like Java's `trim`. */
function trimmed(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text.charCodeAt(start) <= BLANK_MAX) start++;
  while (start < end && text.charCodeAt(end - 1) <= BLANK_MAX) end--;
  return text.slice(start, end);
}
