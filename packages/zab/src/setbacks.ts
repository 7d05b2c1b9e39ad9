/**
 * What a server remembers of the elections since it last served (docs/decisions/suspects.md). It
 * keeps the same failure from repeating, and explains the failures to the operator.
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
  readonly state: { readonly setbacks: Setbacks };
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
