/**
 * Judges a learner's link to its leader (docs/decisions/elections.md#sick-disks). Behind a narrow
 * link, messages keep arriving, and nothing in them shows their age. So the learner times a SYNC.
 *
 * A slow reply alone proves nothing, because the leader waits for its quorum. But the reply is due
 * before the commit of any later txn. If a txn arrives long after the SYNC was sent, and even its
 * commit precedes the reply, then the time was spent on the link.
 *
 * The SYNC may also have waited behind the learner's own requests, which makes no data old. So it
 * is not late until as many bytes have come back in txns.
 *
 * Times are in checks, as for disks. Safety does not depend on the verdict.
 *
 * While txns arrive, a SYNC is sent every 3 s at the default tick.
 *
 * With the default tick, a learner may trail by 2.5 s. It gets up to 10 s if it is an observer, if
 * the quorum itself commits slowly, or while it passes its clients' uploads on. The verdict needs a
 * commit to get through, so it comes later if one batch of writes occupies the link for seconds.
 */
import type { Zxid } from '@quorate/protocol';
import { HANG_CHECKS, STALL_CHECKS } from '../disk/checks.js';
import type { Run } from '../log.js';
import type { Message } from '../messages.js';
import type { RoleHost } from '../role.js';

/** The time for which a reply may stay overdue. After a pause, a leader needs a moment for it. */
const OVERDUE_CHECKS_MAX = 10;

/** The time between the probes of a learner that receives txns. */
const PROBE_EVERY_CHECKS = 2 * STALL_CHECKS;

/**
 * The tag of the SYNC that is timed. A driver lets it overtake the proposals and requests that wait
 * in memory, because that wait is not the link's fault. The value fits any codec of 32 bits.
 */
export const PROBE_TAG = 0x7fff_ffff;

/** Returns true for a probe of the link, and for the reply to it. */
export function isProbe(message: Message): boolean {
  return message.type === 'SYNC' && message.tag === PROBE_TAG;
}

/** The probe that is under way. */
interface Trip {
  age: number;
  /** The size of the requests that may be ahead of it. */
  requestBytes: number;
  /** The end of the log when the probe stalled; undefined before. */
  stalledAt: Zxid | undefined;
  /** The time since a txn above `stalledAt` was committed. */
  overdue: number;
}

export interface LinkState {
  trip: Trip | undefined;
  /** True if a txn has arrived since the last trip. An idle learner makes no probes. */
  hasNewTxns: boolean;
  /** The half ticks for which that has been so. */
  untimedHalfTicks: number;
  /** The size of the requests that may be ahead of the next probe. */
  requestBytes: number;
}

export function beginLinkState(): LinkState {
  return { trip: undefined, hasNewTxns: false, untimedHalfTicks: 0, requestBytes: 0 };
}

export class LinkWatch {
  readonly #peer: RoleHost;
  readonly #state: LinkState;

  constructor(peer: RoleHost, state: LinkState) {
    this.#peer = peer;
    this.#state = state;
  }

  get isProbeDue(): boolean {
    const { state, timing, disk } = this.#peer;
    const { trip, untimedHalfTicks } = this.#state;
    const untimedMs = (untimedHalfTicks * timing.tickTimeMs) / 2;
    return trip === undefined && (state.hasBadLink || untimedMs >= PROBE_EVERY_CHECKS * disk.checkMs);
  }

  onTxns({ payloads }: Run): void {
    const state = this.#state;
    state.hasNewTxns = true;
    if (state.requestBytes === 0) return;
    const bytes = payloads.reduce((sum, { length }) => sum + length, 0);
    state.requestBytes = Math.max(0, state.requestBytes - bytes);
    if (state.trip !== undefined) state.trip.requestBytes = Math.max(0, state.trip.requestBytes - bytes);
  }

  onHalfTick(): void {
    if (this.#state.hasNewTxns) this.#state.untimedHalfTicks++;
  }

  onRequest(bytes: number): void {
    this.#state.requestBytes += bytes;
  }

  onProbeSent(): void {
    const { requestBytes } = this.#state;
    this.#state.trip = { age: 0, requestBytes, stalledAt: undefined, overdue: 0 };
  }

  /**
   * Notes the reply to a SYNC. Returns the trip that it ends, if any. An application that uses the
   * probe's tag gets its own reply or a later one.
   */
  onReply(tag: number): Readonly<Trip> | undefined {
    const state = this.#state;
    const { trip } = state;
    if (trip === undefined || tag !== PROBE_TAG) return undefined;
    state.trip = undefined;
    // A link that was nearly too slow is probed again without a pause.
    if (trip.overdue > 0) return trip;
    // Not every request becomes a txn. A quick probe shows that those before it have left.
    if (trip.age < OVERDUE_CHECKS_MAX) state.requestBytes -= trip.requestBytes;
    state.hasNewTxns = false;
    state.untimedHalfTicks = 0;
    return trip;
  }

  /** Makes one check; an arriving txn starts them. Returns true for too slow a link (rule 55). */
  check(): boolean {
    const { disk, state } = this.#peer;
    const { trip } = this.#state;
    if (trip === undefined) return false;
    disk.wake();
    const stallAge = trip.requestBytes > 0 ? HANG_CHECKS - OVERDUE_CHECKS_MAX : STALL_CHECKS;
    if (++trip.age >= stallAge) trip.stalledAt ??= state.log.lastZxid;
    if (trip.stalledAt !== undefined && state.lastCommitted > trip.stalledAt) trip.overdue++;
    return trip.overdue >= OVERDUE_CHECKS_MAX && trip.age > this.#excusedAge;
  }

  /**
   * The age that slow links of the whole quorum may explain. An observer gets a txn only at its
   * commit, so it cannot tell how long the quorum has taken, and assumes the most.
   */
  get #excusedAge(): number {
    const { disk, participates } = this.#peer;
    return participates ? Math.min(disk.commits.excusedWait, HANG_CHECKS) : HANG_CHECKS;
  }
}
