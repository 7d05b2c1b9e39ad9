/** Finds out which member runs at an address. A server without a leader does not say that. */
import { hostPort } from '@quorate/protocol/internal';
import type { ServerReport } from '@quorate/server/internal';
import type { Reading } from './probe.js';

/** Gives each server that runs without a leader its sid, if only one member can be meant. */
export function withSids(readings: readonly Reading[], report: ServerReport | undefined): readonly Reading[] {
  if (report === undefined) return readings;
  const unread = [...report.voters, ...report.observers].filter((sid) => !readings.some((reading) => reading.sid === sid));
  return readings.map((reading) => {
    const { sid, state, address } = reading;
    if (sid !== undefined || state !== 'looking' || address === undefined) return reading;
    const port = Number(address.split(':').at(-1));
    const candidates = unread.length === 1 ? unread : unread.filter((one) => hostPort(report.addresses?.[one] ?? '', port) === address);
    return candidates.length === 1 ? { ...reading, sid: candidates[0] } : reading;
  });
}
