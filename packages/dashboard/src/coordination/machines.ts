/** Reads the end of a machine's log, and how far each replica has applied it. */

import { inBatches } from '@quorate/client/internal';
import { ZnodeLayout } from '@quorate/machine/internal';
import { formatSessionId, joinPath, pathFault } from '@quorate/protocol';
import { childrenEver } from '@quorate/protocol/internal';
import { fieldsOf } from '@quorate/recipes/internal';
import type { Machine, Replica } from '../answers/coordination.js';
import type { Reader } from '../reader.js';
import { numberIn, textIn } from './fields.js';

const REPLICAS_MAX = 100;

interface Report {
  readonly replica: Replica;
  readonly inForce: number;
  /** True if the replica reports a position only while it lags. */
  readonly keepsUp: boolean;
}

export async function readMachine(reader: Reader, path: string, name: string): Promise<Machine | undefined> {
  const layout = new ZnodeLayout(path);
  const names = (await reader.list(layout.replicas))?.names.toSorted().slice(0, REPLICAS_MAX) ?? [];
  // The replicas are read before the log, so that none seems to be ahead of it.
  const found = (await inBatches(names, (replica) => readReplica(reader, layout, replica))).flat();
  const head = await reader.text(layout.head);
  if (head === undefined) return undefined;
  const { id, snapshot } = fieldsOf(head.text);
  const segment = head.stat.version;
  const segmentPath = layout.segment(textIn(id) ?? '', segment);
  if (typeof id !== 'string' || pathFault(segmentPath) !== undefined) return undefined;
  const stat = await reader.stat(segmentPath);
  const version = Math.max(numberIn(Object(snapshot).version) ?? 0, ...found.map(({ inForce }) => inForce));
  const end = { segment, entries: stat === undefined ? 0 : childrenEver(stat) };
  const replicas = found.map(({ replica, keepsUp }) => (keepsUp ? { ...replica, ...end } : replica));
  return { name, path, version: version === 0 ? null : version, ...end, replicas };
}

async function readReplica(reader: Reader, layout: ZnodeLayout, name: string): Promise<Report[]> {
  const path = joinPath(layout.replicas, name);
  const found = await reader.text(path);
  if (found === undefined) return [];
  const { code, version, segment, entry, keepsUp } = fieldsOf(found.text);
  const progress = { version: numberIn(code), segment: numberIn(segment), entries: numberIn(entry) };
  const replica = { name, path, session: formatSessionId(found.stat.ephemeralOwner), reportedAtMs: found.stat.mtime, ...progress };
  return [{ replica, inForce: numberIn(version) ?? 0, keepsUp: keepsUp === true }];
}
