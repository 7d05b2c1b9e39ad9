/** Tracks which voters a LOOKING server hears from, to explain why it finds no leader. */

import { isForeign } from '../founding/ensemble-id.js';
import type { Standing } from '../founding/founding-plan.js';
import { type Config, mayLead, type Sid } from '../membership/config.js';
import type { Notification } from '../messages.js';

/** The reasons why a server finds no leader. Each voter appears in at most one list. */
export interface Hindrance {
  /** Voters that have been silent for several ticks. */
  readonly unreached: readonly Sid[];
  /** Voters that cannot vote because their stores are new, lost or damaged. */
  readonly voteless: readonly Sid[];
  /** Voters whose stores belong to another ensemble. */
  readonly foreign: readonly Sid[];
}

export interface AttendanceState {
  /** The number of times this server has resent its vote. It backs off to once per tick. */
  calls: number;
  /** For each voter: the value of `calls` when it was last heard, and whether it can vote. */
  readonly heard: Map<Sid, { readonly call: number; readonly votes: boolean }>;
}

/** The number of resends after which a silent voter counts as unreached. */
const SILENT_CALLS_MAX = 6;

export function beginAttendance(): AttendanceState {
  return { calls: 0, heard: new Map() };
}

export function noteHeard({ heard, calls }: AttendanceState, config: Config, from: Sid, { state, vote }: Notification): void {
  // A voter that may not lead sends an empty vote until it hears of a candidate.
  const votes = state !== 'LOOKING' || vote.peerEpoch >= 0 || !mayLead(config, from);
  heard.set(from, { call: calls, votes });
}

/** Returns why no leader is found; undefined if it is too early to say or nothing is wrong. */
export function hindranceOf(
  { calls, heard }: AttendanceState,
  { config, sid, votes }: { readonly config: Config; readonly sid: Sid; readonly votes: boolean },
  standings: { readonly own: Standing; readonly others: ReadonlyMap<Sid, Standing> },
): Hindrance | undefined {
  if (calls < SILENT_CALLS_MAX) return undefined;
  const unreached: Sid[] = [];
  const voteless: Sid[] = [];
  const foreign: Sid[] = [];
  for (const voter of config.voters) {
    const lastHeard = heard.get(voter);
    const standing = standings.others.get(voter);
    if (voter === sid) {
      if (!votes) voteless.push(voter);
    } else if (standing !== undefined && isForeign(standing.ensembleId, standings.own.ensembleId)) foreign.push(voter);
    else if (lastHeard === undefined || calls - lastHeard.call >= SILENT_CALLS_MAX) unreached.push(voter);
    else if (!lastHeard.votes) voteless.push(voter);
  }
  return unreached.length + voteless.length + foreign.length === 0 ? undefined : { unreached, voteless, foreign };
}
