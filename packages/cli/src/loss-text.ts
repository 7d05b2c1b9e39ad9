/**
 * Says what is kept and what is lost if only the part of a store before its damage is used. It
 * lists the paths that the lost txns wrote, except those of the damaged txns.
 */
import type { RecoveryOffer } from '@quorate/embedded/internal';
import { formatZxid } from '@quorate/protocol';

/** The most paths of lost writes that are listed. */
const PATHS_SHOWN_MAX = 50;

export function lossText({ fault, lastZxid, znodes, loss: { sinceMs, txns, untilMs, paths } }: Omit<RecoveryOffer, 'original'>): string {
  const at = (ms: number | undefined): string => (ms === undefined ? '' : ` at ${new Date(ms).toISOString()}`);
  const known = txns === 0 ? 'No later txn can be read' : `${txns} later txns can be read, the last${at(untilMs)}`;
  const shown = paths.slice(0, PATHS_SHOWN_MAX).map((path) => JSON.stringify(path));
  if (paths.length > shown.length) shown.push(`and ${paths.length - shown.length} more`);
  return [
    `damage     ${fault}`,
    `kept       ${znodes} znodes, as they were after txn ${formatZxid(lastZxid)}${at(sinceMs)}`,
    `lost       every write after that. ${known}${shown.length > 0 ? '. They wrote:' : ''}`,
    ...shown.map((path) => `           ${path}`),
    '',
  ].join('\n');
}
