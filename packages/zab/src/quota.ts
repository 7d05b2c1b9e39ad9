/**
 * Bounds the votes and dials that a server sends to each other server in one tick (rule 57,
 * docs/decisions/elections.md#the-quota).
 *
 * Servers that disagree about the members, or that hear each other in one direction only, can
 * provoke each other for ever: a vote causes an answer or a dial, and that causes the next vote.
 * The quota ends every such loop, so no rule of the election has to avoid them.
 *
 * Invariants:
 *
 * - The quota never limits what a server hears. A vote that it withholds is like one that the
 *   network has lost, and a LOOKING server sends its vote again within a tick.
 * - Each kind of work has a count of its own. So an idle exchange of repeated votes delays neither
 *   a changed vote nor a dial.
 * - The timer `quota` is pending whenever something is counted. It clears all counts.
 */
import type { Status } from './application.js';
import { sameVote } from './election/vote.js';
import type { Sid } from './membership/config.js';
import type { Notification } from './messages.js';
import type { PeerState, SpentQuota } from './peer-state.js';
import type { Timing } from './timing.js';

/**
 * The limits for one receiver in one tick. Each lies above what an election needs. The back-off
 * lets a server begin four rounds in a tick, or send its vote four times.
 */
const PER_TICK_MAX = {
  /** Votes that differ from the one before: four rounds, with eight candidates in each. */
  changes: 32,
  /** Other votes: twice as many as four resends, and the answers to the receiver's four. */
  repeats: 16,
  /** Dials to a leader: one for each of four rounds, a hand-over, and a reconnection. */
  dials: 6,
};

/**
 * The factor on the limits of a server that serves. Such a server only answers, and a test may
 * restart one of its peers hundreds of times within a tick.
 */
const SERVING_FACTOR = 64;

type Work = keyof typeof PER_TICK_MAX;

/** The part of a `Peer` that the quota uses. */
interface QuotaHost {
  readonly timing: Timing;
  readonly status: Status;
  readonly state: Pick<PeerState, 'quota'>;
  setTimer(name: 'quota', ms: number): void;
}

/** Counts a vote. Returns false if it must not be sent. */
export function spendVote(peer: QuotaHost, to: Sid, notification: Notification): boolean {
  const spent = spentOn(peer, to);
  const work = spent.last !== undefined && isSame(spent.last, notification) ? 'repeats' : 'changes';
  if (!hasRoom(peer, to, work)) return false;
  spent[work]++;
  spent.last = notification;
  return true;
}

/** Counts a dial to a leader. */
export function spendDial(peer: QuotaHost, leader: Sid): void {
  spentOn(peer, leader).dials++;
}

/** Returns true if a vote may make this server follow `leader` now. */
export function mayDial(peer: QuotaHost, leader: Sid): boolean {
  return hasRoom(peer, leader, 'dials');
}

function hasRoom({ state, status }: QuotaHost, to: Sid, work: Work): boolean {
  return (state.quota.get(to)?.[work] ?? 0) < PER_TICK_MAX[work] * (status.serving ? SERVING_FACTOR : 1);
}

function spentOn(peer: QuotaHost, to: Sid): SpentQuota {
  const { quota } = peer.state;
  if (quota.size === 0) peer.setTimer('quota', peer.timing.tickTimeMs);
  const spent = quota.get(to) ?? { changes: 0, repeats: 0, dials: 0, last: undefined };
  quota.set(to, spent);
  return spent;
}

function isSame(a: Notification, b: Notification): boolean {
  const hasSameConfigs = a.configs?.committed === b.configs?.committed && a.configs?.pending === b.configs?.pending;
  return a.state === b.state && a.electionEpoch === b.electionEpoch && sameVote(a.vote, b.vote) && hasSameConfigs;
}
