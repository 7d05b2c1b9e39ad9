/**
 * Finds out which member is at an address. A server that is down or has no leader does not say.
 *
 * So servers of one host that have been down since the start may be named by their sids.
 */
import { hasSameItems, hostPort } from '@quorate/protocol/internal';
import type { ServerReport } from '@quorate/server/internal';
import type { Reading } from './probe.js';

/** Gives each such server its sid if only one member can be meant, or else perhaps `candidates`. */
export function withSids(given: readonly Reading[], report: ServerReport | undefined): readonly Reading[] {
  if (report === undefined) return given;
  // A server that runs has a better claim to a sid than an address at which nobody answers.
  const readings = given.map((reading) => {
    const candidates = reading.state === 'looking' ? candidatesFor(reading, given, report) : [];
    return candidates.length === 1 ? { ...reading, sid: candidates[0] } : reading;
  });
  const claims = readings.map((reading) => (reading.state === 'unreachable' ? candidatesFor(reading, readings, report) : []));
  return readings.map((reading, index) => {
    const candidates = claims[index] ?? [];
    // If the numbers differ, an address is wrong, or the address of a member is missing.
    if (claims.filter((claim) => hasSameItems(claim, candidates)).length !== candidates.length) return reading;
    return candidates.length === 1 ? { ...reading, sid: candidates[0] } : { ...reading, candidates };
  });
}

/** Returns the members that may be at the address of a reading without a sid. */
function candidatesFor({ sid, state, address }: Reading, readings: readonly Reading[], report: ServerReport): number[] {
  if (sid !== undefined || address === undefined) return [];
  // The connect string may have another name for an address that the configuration has given.
  const isTaken = (member: number): boolean =>
    readings.some(
      (other) => other.sid === member && !(other.isLearned && other.state === state && portOf(other.address ?? '') === portOf(address)),
    );
  const free = [...report.voters, ...report.observers].filter((member) => !isTaken(member));
  const atHost = free.filter((member) => isAtHost(address, member, report));
  const possible = atHost.length > 0 ? atHost : free;
  if (state === 'looking') return possible;
  // If the connect string names all others as the configuration does, this address is a stray one.
  const isStray = atHost.length === 0 && readings.every(({ sid, address = '' }) => sid === undefined || isAtHost(address, sid, report));
  // It may also be a mistyped one of a member that runs.
  return isStray || possible.some((member) => isConnected(member, report)) ? [] : possible;
}

function isConnected(sid: number, { synchronized, learners = [] }: ServerReport): boolean {
  return synchronized.includes(sid) || learners.some((learner) => learner.sid === sid);
}

function isAtHost(address: string, sid: number, { addresses }: ServerReport): boolean {
  return hostPort(addresses?.[sid] ?? '', portOf(address)) === address;
}

function portOf(address: string): number {
  return Number(address.split(':').at(-1));
}
