/**
 * A server's record of the elections that have failed since it last served clients. The record
 * keeps the same failure from repeating, and explains the failures to the operator
 * (docs/decisions/election-timeouts.md).
 *
 * Fast leader election is deterministic: the newest history wins, and then the greatest sid. So a
 * server that can send but not receive may win every election, and never lead. Two penalties let
 * another server win:
 *
 * - A follower *suspects* a leader that has been silent, and does not adopt votes for that leader.
 *   `Peer.suspect` begins a suspicion.
 * - A leader that no quorum has joined *stands back*: it votes for any other candidate that has its
 *   whole history. Suspicions are not shared, so only this frees the voters that still hear it.
 *
 * Both penalties change only whom a server votes for and tries to follow. A mistake here can keep
 * an ensemble without a leader, but cannot lose data: Zab's discovery phase decides who may lead.
 *
 * A penalty is counted in *resend timeouts*, the firings of the timer at which a LOOKING server
 * resends its vote. Their distance doubles from a tenth of a tick to one tick. A penalty lasts
 * `suspicionLength` timeouts: four, plus at most syncLimit. The first four take a tick and a half,
 * so even a voter that backs off for a whole tick votes meanwhile. A shorter penalty could end
 * before another server is elected. A longer one prolongs the outage if the penalized server is the
 * only one that can lead.
 *
 * Quick elections can keep that timer from firing. So after two ticks without a timeout, each tick
 * of an election counts as one. For a suspicion, so does a leader's vain wait for its followers.
 *
 * A known gap: after a failed election, this server's own back-off counts as the first timeout.
 * Four timeouts can then take only 0.8 ticks, and a penalty may end before every voter has voted.
 * A penalty that begins during an election can also lose its first timeout at once.
 *
 * Invariants, which packages/zab/test/invariants.ts checks after each step of a test ensemble:
 *
 * - Every penalty is bounded. A suspicion has between 1 and 4 + syncLimit timeouts left, and
 *   `standsBackFor` is between 0 and the same limit.
 * - A server that serves has no suspects and no failures, and does not stand back. So one outage
 *   does not influence the elections of the next.
 */

import type { Config, Sid } from './membership/config.js';
import { suspicionLength, type Timing } from './timing.js';

export interface Setbacks {
  /**
   * For each server, this one included: the number of elections that it won without then bringing
   * this server into service.
   */
  readonly failures: Map<Sid, number>;
  /** The winner of the last of those elections. */
  lastFailed: Sid | undefined;
  /** True if that server had won the one before too. */
  hasFailedInARow: boolean;
  /** The number of resend timeouts for which this server still stands back. */
  standsBackFor: number;
  /**
   * For each server: the number of this server's elections (`failedTries`) when that server's last
   * vote arrived. It tells the operator which voters are unheard, and influences no election.
   */
  readonly heardAt: Map<Sid, number>;
}

/**
 * The part of a `Peer` that the penalties need. `suspects` has the number of resend timeouts that
 * are left of each suspicion.
 */
interface Host {
  readonly sid: Sid;
  readonly config: Config;
  readonly timing: Timing;
  readonly state: { readonly setbacks: Setbacks; readonly suspects: Map<Sid, number> };
}

/**
 * The smallest ensemble that keeps a majority beside two faulty voters: 2f + 1, with f = 2. From
 * this size on, a failed leader stands back for the longest time even after its first failure.
 *
 * With a larger value, two half connected servers of five could win in turn, until each had failed
 * twice. With a smaller value, an ensemble of three would wait up to syncLimit ticks longer if the
 * failed leader is the only server that can lead.
 */
const VOTERS_FOR_TWO_FAULTS = 5;

export function noSetbacks(): Setbacks {
  return { failures: new Map(), lastFailed: undefined, hasFailedInARow: false, standsBackFor: 0, heardAt: new Map() };
}

/** Counts an election whose winner never brought this server into service. */
export function noteFailure(setbacks: Setbacks, leader: Sid): void {
  setbacks.failures.set(leader, (setbacks.failures.get(leader) ?? 0) + 1);
  setbacks.hasFailedInARow = setbacks.lastFailed === leader;
  setbacks.lastFailed = leader;
}

/**
 * Returns true if `leader` has just failed again, and another server has failed in between. It is
 * then not passed over for its closed channel, because that can be the cause of the failures.
 *
 * A leader that begins to send its history takes a new currentEpoch. If it is passed over, it joins
 * the next leader with a newer history, and so deposes it. While a third voter needs long to catch
 * up, the two would do that to each other for ever.
 *
 * A leader that fails twice in a row may be in a crash loop, and is passed over again.
 */
export function failsInTurn({ failures, hasFailedInARow }: Setbacks, leader: Sid): boolean {
  return !hasFailedInARow && (failures.get(leader) ?? 0) > 1;
}

/**
 * Withdraws this server's candidacy for a while, because it was elected and no quorum joined it.
 * Call it before `noteFailure` counts that election, or a first failure is taken for a second.
 */
export function standBack({ config, sid, state, timing }: Host): void {
  // Two faulty servers would be elected in turn, unless the penalty of each lasts until the other's
  // attempt to lead has failed too.
  const mayAlternate = config.voters.length >= VOTERS_FOR_TWO_FAULTS;
  // A second failure suggests that the shortest penalty was too short. Over slow links, it can end
  // before the followers have given up on this server.
  const hasFailedBefore = state.setbacks.failures.has(sid);
  state.setbacks.standsBackFor = suspicionLength(timing, mayAlternate || hasFailedBefore ? timing.syncLimit : 0);
}

/**
 * Withdraws the candidacy of a healthy leader that has transferred its leadership, and may be about
 * to stop. If its successor fails, the shortest penalty covers the one election that follows.
 */
export function standBackBriefly({ state, timing }: Host): void {
  state.setbacks.standsBackFor = suspicionLength(timing, 0);
}

/** Shortens every penalty by one resend timeout, and removes the suspicions that have run out. */
export function ageSetbacks({ state: { suspects, setbacks } }: Host): void {
  if (setbacks.standsBackFor > 0) setbacks.standsBackFor--;
  for (const [sid, left] of suspects) {
    if (left > 1) suspects.set(sid, left - 1);
    else suspects.delete(sid);
  }
}
