/**
 * Decides which instances of a service are members, and which members vote
 * (docs/decisions/services.md#members).
 *
 * - Only a synchronized member gains a vote.
 * - The voters change only if a quorum of the new ones is synchronized and stays.
 * - The voters grow only if all of them are synchronized and stay.
 * - The newest members get a majority of the votes, once they have proven themselves.
 * - A member that was sick lately gains a vote only if the ensemble needs it.
 * - A member enters and exits as an observer, and a sid is reused only by a later change.
 *
 * A member's age counts from the first time that its directory joined, so a restart does not make
 * it newer. Once the newest members vote, the ensemble usually survives a kill of all old
 * instances, but not of all new ones.
 *
 * "Lately" means in the last 600 ticks, as far as the current leader knows. Such a member gets a
 * vote only to replace a voter or to make three voters, and only if no other observer can.
 *
 * Ages are compared by the order of admission, which needs no clock and is the same for
 * every leader. An instance is admitted with an empty store, so a reused sid is safe.
 */

import { SID_MAX } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/server';

/** The fewest voters that survive a failure. */
const VOTERS_TOLERANT = 3;

/** The most absent observers that keep their sids. Frequent deployments leave many behind. */
export const ABSENT_OBSERVERS_MAX = 32;

/**
 * A member's state, as the leader sees it.
 *
 * - READY: it is synchronized and could vote.
 * - SLOW: it serves, but its disk is slow. It keeps a vote, and gains none.
 * - SICK: its disk hangs, or is much slower than those of a quorum.
 * - JOINING: its process replies, but it is not synchronized.
 * - ABSENT: its process does not reply, but is expected back.
 * - GONE: its process does not reply, and it has not been synchronized for too long.
 */
export type Health = 'READY' | 'SLOW' | 'SICK' | 'JOINING' | 'ABSENT' | 'GONE';

export interface MemberState {
  readonly sid: Sid;
  readonly votes: boolean;
  readonly health: Health;
  /** True if the member has announced that it is stopping. */
  readonly isLeaving: boolean;
  /** The version of the configuration that has admitted it. A newer member has a higher one. */
  readonly admitted: number;
  /** True if it has been synchronized for a while without a break, and with a quick disk. */
  readonly isProven: boolean;
  /** True if it is sick, or has been lately. */
  readonly wasSick: boolean;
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
  const absent = sidsOf(({ votes, health }) => !votes && health === 'ABSENT');
  return {
    admit: applicants === 0 ? [] : freeSids(members).slice(0, applicants),
    promote: sidsOf((member) => !member.votes && voters.includes(member)),
    demote: sidsOf((member) => member.votes && !voters.includes(member)),
    remove: [...sidsOf(({ votes, health }) => !votes && health === 'GONE'), ...absent.slice(0, -ABSENT_OBSERVERS_MAX)],
  };
}

/** Returns the spares that would get a vote if their disks were quick. They are not ready. */
export function slowSparesDue(situation: Situation, limits: VoterLimits): Sid[] {
  const slow = situation.members.filter(({ votes, health }) => !votes && health === 'SLOW').map(({ sid }) => sid);
  if (slow.length === 0) return [];
  const members = situation.members.map((member): MemberState => (slow.includes(member.sid) ? { ...member, health: 'READY' } : member));
  return planMembership({ ...situation, members }, limits).promote.filter((sid) => slow.includes(sid));
}

function chooseVoters({ leader, members }: Situation, limits: VoterLimits): readonly MemberState[] {
  const voters = members.filter(({ votes }) => votes);
  const spares = members.filter((member) => !member.votes && isDependable(member) && member.health !== 'SLOW');
  const candidates = [...voters, ...spares].sort((a, b) => rankOf(a, leader) - rankOf(b, leader) || byMerit(a, b));
  const chosen = candidates.slice(0, countVoters(voters, candidates, limits));
  if (!hasDependableQuorum(chosen)) return voters;
  const isSettled = chosen.length === voters.length && chosen.every((member) => member.votes && isDependable(member));
  return isSettled ? withNewestMajority(chosen, { leader, members: members.filter(isTrusted) }) : chosen;
}

/**
 * Returns voters of which the newest members are a majority, because a deployment stops the oldest
 * ones, and may kill them all at once. The leader keeps its vote. Nothing changes while any newer
 * member is unproven or has stopped, because its release may be one that crashes.
 */
function withNewestMajority(voters: readonly MemberState[], { leader, members }: Omit<Situation, 'applicants'>): readonly MemberState[] {
  const byAge = members.filter(isDependable).sort((a, b) => b.admitted - a.admitted || Number(b.votes) - Number(a.votes));
  const newest = byAge.slice(0, Math.floor(voters.length / 2) + 1);
  const promoted = newest.filter(({ votes }) => !votes);
  const older = byAge.filter((member) => member.votes && member.sid !== leader && !newest.includes(member));
  if (promoted.length === 0 || older.length < promoted.length) return voters;
  const displaced = older.slice(-promoted.length);
  const newer = members.filter(({ admitted }) => displaced.every((voter) => admitted > voter.admitted));
  if (!newest.every((member) => newer.includes(member))) return voters;
  if (!newer.every((member) => isDependable(member) && member.isProven)) return voters;
  return [...voters.filter((voter) => !displaced.includes(voter)), ...promoted];
}

/** Returns the number of voters that survives the most failures. A tie changes nothing. */
function countVoters(voters: readonly MemberState[], candidates: readonly MemberState[], { votersMin, votersMax }: VoterLimits): number {
  const dependable = candidates.filter(isDependable).length;
  const strongest = oddAtMost(Math.min(dependable, votersMax));
  const wanted = Math.max(VOTERS_TOLERANT, oddAtMost(candidates.filter(isTrusted).length));
  if (strongest >= voters.length) return voters.every(isDependable) ? Math.min(strongest, wanted) : voters.length;
  // A voter that restarts keeps its vote, because its directory counts again when it returns.
  const awaitsOne = voters.length === strongest + 2 && dependable === strongest + 1 && candidates[dependable]?.health !== 'GONE';
  if (awaitsOne && voters.length <= votersMax) return voters.length;
  // A single voter acknowledges writes that have one copy. That is for the last instance only.
  const isLast = dependable === 1 && candidates.slice(1).every(({ health, isLeaving }) => isLeaving || health === 'GONE');
  return Math.min(voters.length, votersMax, Math.max(strongest, votersMin, isLast ? 1 : VOTERS_TOLERANT));
}

export function isDependable({ health, isLeaving }: MemberState): boolean {
  return isSynchronized(health) && !isLeaving;
}

export function isSynchronized(health: Health | undefined): boolean {
  return health === 'READY' || health === 'SLOW';
}

/** Returns false for a spare whose disk may fail again. Its vote would move back and forth. */
function isTrusted({ votes, wasSick }: MemberState): boolean {
  return votes || !wasSick;
}

export function hasDependableQuorum(voters: readonly MemberState[]): boolean {
  return voters.filter(isDependable).length > voters.length / 2;
}

/** Ranks a candidate for a vote; lower is better. */
function rankOf({ sid, votes, health, isLeaving }: MemberState, leader: Sid): number {
  if (health === 'GONE') return 6;
  if (isLeaving) return 5;
  if (!isSynchronized(health)) return health === 'JOINING' ? 3 : 4;
  if (!votes) return 2;
  return sid === leader ? 0 : 1;
}

/** Orders candidates of one rank: by a sound past, then the proven ones, and then the newest. */
function byMerit(a: MemberState, b: MemberState): number {
  return Number(a.wasSick) - Number(b.wasSick) || Number(b.isProven) - Number(a.isProven) || b.admitted - a.admitted || a.sid - b.sid;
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
