/**
 * What a server remembers of the elections since it last served. It keeps the same failure from
 * repeating, and explains the failures to the operator (docs/decisions/election-timeouts.md).
 *
 * A half connected server may have the best vote, and would then win every election. So its
 * followers *suspect* it, and vote for others. A suspicion is not shared, so the failed leader also
 * *stands back*, which frees the voters that still reach it.
 *
 * Invariants:
 *
 * - Both end after `suspicionLength` timeouts, because that server may be the only possible leader.
 * - A server that comes to serve forgets all its suspects and setbacks.
 * - Both change only votes. Safety depends on neither.
 */

import type { Config, Sid } from './membership/config.js';
import { suspicionLength, type Timing } from './timing.js';

export interface Setbacks {
  /** For each server: how often it was elected, and this server did not come to serve. */
  readonly failures: Map<Sid, number>;
  /** The number of election timeouts for which this server still stands back. */
  standsBackFor: number;
  /** For each server: the value of `failedTries` when it was last heard. Only for reports. */
  readonly heardAt: Map<Sid, number>;
}

interface Host {
  readonly sid: Sid;
  readonly config: Config;
  readonly timing: Timing;
  readonly state: { readonly setbacks: Setbacks; readonly suspects: Map<Sid, number> };
}

/** The smallest ensemble that can have two faulty voters beside a majority. */
const VOTERS_FOR_TWO_FAULTS = 5;

export function noSetbacks(): Setbacks {
  return { failures: new Map(), standsBackFor: 0, heardAt: new Map() };
}

/** Records that a server was elected in vain. */
export function noteFailure({ failures }: Setbacks, leader: Sid): void {
  failures.set(leader, (failures.get(leader) ?? 0) + 1);
}

/** Leaves the next elections to the others, because no quorum has joined this server. */
export function standBack({ config, sid, state, timing }: Host): void {
  // Two faulty servers would be elected in turn, unless each outwaits the other's attempt.
  const mayAlternate = config.voters.length >= VOTERS_FOR_TWO_FAULTS;
  // Over slow links, the followers may not even have left this server within the short pause.
  const hasFailedBefore = state.setbacks.failures.has(sid);
  state.setbacks.standsBackFor = suspicionLength(timing, mayAlternate || hasFailedBefore ? timing.syncLimit : 0);
}

/** Withdraws this server's candidacy for one election, although it is healthy. */
export function standBackBriefly({ state, timing }: Host): void {
  state.setbacks.standsBackFor = suspicionLength(timing, 0);
}

/** Counts one timeout of an election off each suspicion, and off the time of standing back. */
export function ageSetbacks({ state: { suspects, setbacks } }: Host): void {
  if (setbacks.standsBackFor > 0) setbacks.standsBackFor--;
  for (const [sid, left] of suspects) {
    if (left > 1) suspects.set(sid, left - 1);
    else suspects.delete(sid);
  }
}
