/**
 * Decides which instances of a service are members, and which members vote (docs/decisions/0084).
 *
 * - Only a synchronized member gains a vote.
 * - The voters change only if a quorum of the new ones is synchronized and stays.
 * - A member enters and exits as an observer, and a sid is reused only by a later change.
 */

import { SID_MAX } from '@quorate/protocol';
import type { Sid } from '@quorate/server';

/** The fewest voters that survive a failure. */
const VOTERS_TOLERANT = 3;

/**
 * A member's state, as the leader sees it.
 *
 * - READY: it is synchronized and could vote.
 * - ABSENT: it is not synchronized, but is expected back.
 * - FAILED: it has not been synchronized for too long, or another instance has taken its address.
 * - GONE: it has not been synchronized for too long, and its process does not reply.
 */
export type Health = 'READY' | 'ABSENT' | 'FAILED' | 'GONE';

export interface MemberState {
  readonly sid: Sid;
  readonly votes: boolean;
  readonly health: Health;
  /** True if the member has announced that it is stopping. */
  readonly isLeaving: boolean;
}

export interface Situation {
  readonly leader: Sid;
  readonly members: readonly MemberState[];
  /** The number of instances that are waiting for a sid. */
  readonly applicants: number;
}

export interface VoterLimits {
  readonly votersMin: number;
  readonly votersMax: number;
}

/** One reconfiguration. All lists are empty if there is nothing to do. */
export interface MembershipPlan {
  /** The sids for the applicants, which become observers. */
  readonly admit: readonly Sid[];
  readonly promote: readonly Sid[];
  readonly demote: readonly Sid[];
  readonly remove: readonly Sid[];
}

/** Returns the next change of the members. */
export function planMembership(situation: Situation, limits: VoterLimits): MembershipPlan {
  const { members, applicants } = situation;
  const voters = chooseVoters(situation, limits);
  const sidsOf = (isMeant: (member: MemberState) => boolean): Sid[] => members.filter(isMeant).map(({ sid }) => sid);
  return {
    admit: freeSids(members).slice(0, applicants),
    promote: sidsOf((member) => !member.votes && voters.includes(member)),
    demote: sidsOf((member) => member.votes && !voters.includes(member)),
    remove: sidsOf(({ votes, health }) => !votes && health === 'GONE'),
  };
}

function chooseVoters({ leader, members }: Situation, { votersMin, votersMax }: VoterLimits): readonly MemberState[] {
  const voters = members.filter(({ votes }) => votes);
  const spares = members.filter((member) => !member.votes && isDependable(member));
  const staying = voters.filter(({ isLeaving }) => !isLeaving);
  const expected = staying.filter(({ health }) => health === 'READY' || health === 'ABSENT');

  const strongest = oddAtMost(expected.length + spares.length);
  // If three voters became one while two stay, a write would be acknowledged with a single copy.
  const fewest = Math.min(voters.length, Math.max(votersMin, Math.min(VOTERS_TOLERANT, staying.length + spares.length)));
  const count = Math.min(votersMax, Math.max(strongest, fewest));
  // A short absence causes no change. But if the voters change anyway, an absent voter ranks below
  // the synchronized members that stay.
  if (count === voters.length && expected.length === voters.length) return voters;

  const chosen = [...voters, ...spares].sort((a, b) => rankOf(a, leader) - rankOf(b, leader) || a.sid - b.sid).slice(0, count);
  return chosen.filter(isDependable).length > chosen.length / 2 ? chosen : voters;
}

function isDependable({ health, isLeaving }: MemberState): boolean {
  return health === 'READY' && !isLeaving;
}

/** Ranks a candidate for a vote; lower is better. */
function rankOf({ sid, votes, health, isLeaving }: MemberState, leader: Sid): number {
  if (isLeaving) return 5;
  if (health !== 'READY') return health === 'ABSENT' ? 3 : 4;
  if (!votes) return 2;
  return sid === leader ? 0 : 1;
}

export function oddAtMost(count: number): number {
  return count % 2 === 0 ? count - 1 : count;
}

/** Returns the unused sids. Those above the highest member come first, which delays their reuse. */
function freeSids(members: readonly MemberState[]): Sid[] {
  const used = new Set(members.map(({ sid }) => sid));
  const highest = Math.max(...used);
  return Array.from({ length: SID_MAX }, (_, index) => ((highest + index) % SID_MAX) + 1).filter((sid) => !used.has(sid));
}
