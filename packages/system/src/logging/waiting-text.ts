/** Describes why a server finds no leader. */
import type { NoLeaderReasons, Sid } from '@quorate/server';
import { describeFailedElections } from '@quorate/zab/internal';

/** The interval at which an unchanged reason is logged again, in milliseconds. */
export const WAITING_REPEAT_MS = 60_000;

/** @param voters how many servers vote. */
export function waitingText(reasons: NoLeaderReasons, voters: number): string {
  const { unreached, voteless, foreign, slow = [] } = reasons;
  const parts: string[] = [];
  if (unreached.length > 0) parts.push(`${serversOf(unreached)} not been reached`);
  if (voteless.length > 0)
    parts.push(`${voteless.length} of ${voters} voters ${voteless.length === 1 ? 'has' : 'have'} no vote yet: ${voteless.join(', ')}`);
  if (foreign.length > 0) parts.push(`${serversOf(foreign)} a store of another ensemble`);
  if (slow.length > 0) parts.push(slowDisksText(slow));
  const series = describeFailedElections(reasons, (sid) => `server ${sid}`);
  if (series !== undefined) parts.push(series);
  return parts.join('; ');
}

export function slowDisksText(sids: readonly Sid[]): string {
  return `${serversOf(sids)} a disk that is slow or hangs`;
}

function serversOf(sids: readonly Sid[]): string {
  return sids.length === 1 ? `server ${sids[0]} has` : `servers ${sids.join(', ')} have`;
}
