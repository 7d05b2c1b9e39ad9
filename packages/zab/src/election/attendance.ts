/** Tracks which voters a LOOKING server hears from, to explain why it finds no leader. */

import { isForeign } from '../founding/ensemble-id.js';
import { type Config, mayLead, type Sid } from '../membership/config.js';
import type { FounderStanding, Notification } from '../messages.js';
import type { RoleHost } from '../role.js';

/** The reasons why a server finds no leader. Each voter appears in at most one list. */
export interface NoLeaderReasons {
  /** Voters that have been silent for several ticks. */
  readonly unreached: readonly Sid[];
  /** Voters that cannot vote because their stores are new, lost or damaged. */
  readonly voteless: readonly Sid[];
  /** Voters whose stores belong to another ensemble. */
  readonly foreign: readonly Sid[];
  /** Voters whose disks are slow, so that they may abstain. Absent if there are none. */
  readonly slow?: readonly Sid[];
}

export interface AttendanceState {
  /** The number of election timeouts, at most a tick apart. It includes an initial back-off. */
  timeouts: number;
  /** For each voter: the value of `timeouts` when it was last heard, and whether it can vote. */
  readonly heard: Map<Sid, { readonly timeout: number; readonly votes: boolean }>;
}

/** The number of timeouts after which a silent voter counts as unreached. */
const SILENT_TIMEOUTS_MAX = 6;

export function beginAttendance(): AttendanceState {
  return { timeouts: 0, heard: new Map() };
}

export function noteHeard({ heard, timeouts }: AttendanceState, config: Config, from: Sid, { state, vote }: Notification): void {
  // A voter that may not lead sends an empty vote until it hears of a candidate.
  const votes = state !== 'LOOKING' || vote.peerEpoch >= 0 || !mayLead(config, from);
  heard.set(from, { timeout: timeouts, votes });
}

/** Returns why no leader is found; undefined if it is too early to say or nothing is wrong. */
export function noLeaderReasonsOf(
  { timeouts, heard }: AttendanceState,
  { config, sid, votes, disk }: Pick<RoleHost, 'config' | 'sid' | 'votes' | 'disk'>,
  standings: { readonly own: FounderStanding; readonly others: ReadonlyMap<Sid, FounderStanding> },
): NoLeaderReasons | undefined {
  if (timeouts < SILENT_TIMEOUTS_MAX) return undefined;
  const unreached: Sid[] = [];
  const voteless: Sid[] = [];
  const foreign: Sid[] = [];
  const slow: Sid[] = [];
  for (const voter of config.voters) {
    const lastHeard = heard.get(voter);
    const standing = standings.others.get(voter);
    if (disk.isSlowAt(voter)) slow.push(voter);
    else if (voter === sid) {
      if (!votes) voteless.push(voter);
    } else if (standing !== undefined && isForeign(standing.ensembleId, standings.own.ensembleId)) foreign.push(voter);
    else if (lastHeard === undefined || timeouts - lastHeard.timeout >= SILENT_TIMEOUTS_MAX) unreached.push(voter);
    else if (!lastHeard.votes) voteless.push(voter);
  }
  if (slow.length > 0) return { unreached, voteless, foreign, slow };
  return unreached.length + voteless.length + foreign.length === 0 ? undefined : { unreached, voteless, foreign };
}
