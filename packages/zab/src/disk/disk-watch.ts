/**
 * Judges a server's own disk, and knows what the other servers say of theirs
 * (docs/decisions/elections.md#sick-disks).
 *
 * - A disk is *slow* if a write has stalled lately, whatever the other disks do.
 * - A server is *sick* if a quorum does without it, and is much quicker. So no server is sick if
 *   all disks are slow, or if every quorum needs it.
 *
 * Safety depends on neither verdict.
 *
 * A server reports its slow disk by an observer's empty vote, which every transport carries. The
 * leader does not depend on these reports, because it also watches the ACKs.
 *
 * A disk that is steadily near the limit stays sick for ten minutes at a time. Once a server serves
 * again, `may-stop` counts on it at most 4 s later. A sick server takes in 16 MiB of unwritten
 * data, or what has arrived before the verdict if that is more.
 *
 * The factor of eight in rule 52 allows for equal disks that flush at different moments, or that
 * begin a new segment.
 */
import { membersOf, type Zxid } from '@quorate/protocol/internal';
import type { Limits } from '../limits.js';
import { hasQuorum, type Sid } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import { emptyVote, type Notification, type Vote } from '../messages.js';
import type { Timing } from '../timing.js';
import { checkMs, HANG_CHECKS, STALL_CHECKS } from './checks.js';
import { beginCommitTimes, CommitTimes, type CommitTimesState } from './commit-times.js';
import type { DiskTrouble } from './disk-trouble.js';

/** The time for which a stall is remembered. A quick write takes `QUICK_CREDIT` off it. */
const MEMORY_CHECKS = 50;
const QUICK_CREDIT = 5;

/** The sum of short lags that makes a server sick. Each check with quick writes takes one off. */
const LAG_SUM_MAX = 50;

/** The number of checks with quick writes, and no slow one among them, that end a sickness. */
const CALM_CHECKS = 8;

/** The number of times that relapses double `CALM_CHECKS`. */
const RELAPSES_MAX = 4;

/** The time for which a verdict or a recovery is remembered. A sickness within it is a relapse. */
const PROBATION_CHECKS = 6_000;

/** The time between two notices of a slow disk, and the time for which a notice counts. */
const NOTICE_EVERY_CHECKS = 5;
const NOTICE_CHECKS = 3 * NOTICE_EVERY_CHECKS;

export interface DiskState {
  /** The number of checks so far. */
  checks: number;
  /** True while the timer `disk` is set. */
  isAwake: boolean;
  /** True if a write has completed since the last check. */
  hasCompleted: boolean;
  readonly commits: CommitTimesState;
  /** The age of the oldest unfinished write at the last check, and this server's lag then. */
  lastAge: number;
  lastLag: number;
  lagSum: number;
  /** The greatest age of a write since the disk has become slow. */
  worstAge: number;
  /** The checks for which the last stall of a write, and that of a read, are still remembered. */
  slowChecks: number;
  slowReadChecks: number;
  isSick: boolean;
  calmChecks: number;
  /** The number of relapses in a row, and the check at which they are forgotten. */
  relapses: number;
  probationEnd: number;
  /** The checks until the next notice. */
  noticeIn: number;
  /** The other servers whose disks are slow, with the checks for which that still counts. */
  readonly slowPeers: Map<Sid, number>;
}

export function beginDiskState(): DiskState {
  return {
    checks: 0,
    isAwake: false,
    hasCompleted: false,
    commits: beginCommitTimes(),
    lastAge: 0,
    lastLag: 0,
    lagSum: 0,
    worstAge: 0,
    slowChecks: 0,
    slowReadChecks: 0,
    isSick: false,
    calmChecks: 0,
    relapses: 0,
    probationEnd: 0,
    noticeIn: 0,
    slowPeers: new Map(),
  };
}

/** The part of a `Peer` that the watch uses. */
interface DiskHost {
  readonly sid: Sid;
  readonly membership: Membership;
  readonly timing: Timing;
  readonly limits: Limits;
  readonly state: {
    readonly disk: DiskState;
    readonly lane: readonly { readonly check: number }[];
    readonly log: { readonly lastZxid: Zxid };
    readonly durable: { readonly lastZxid: Zxid };
    readonly lastCommitted: Zxid;
    readonly currentEpoch: number;
    readonly apaches: ReadonlySet<Sid>;
  };
  saveCurrentEpoch(epoch: number): void;
  notify(to: Sid, state: Notification['state'], vote: Vote): void;
  setTimer(name: 'disk', ms: number): void;
}

/** The facts about a server's role on which the verdict depends. */
export interface DiskCheckContext {
  /** True once the role has the history of an established leader, and takes new txns. */
  readonly seesCommits: boolean;
  /** True if no handshake is under way, which a probe of the disk would delay. */
  readonly mayProbe: boolean;
  /** True if the leader has a sound quorum without this server. */
  readonly isLeftOut: boolean;
  /** The least lag that counts against the disk. */
  readonly lagMin: number;
}

/**
 * Returns true for the notice that the sender's disk is slow: an observer's empty vote for itself.
 * No election has such a message, so every transport passes over it.
 */
export function isSlowNotice(from: Sid, { state, vote, isApache }: Notification): boolean {
  return state === 'OBSERVING' && vote.leader === from && vote.peerEpoch < 0 && isApache !== true;
}

export class DiskWatch {
  readonly commits: CommitTimes;
  readonly checkMs: number;
  readonly #peer: DiskHost;
  readonly #state: DiskState;

  constructor(peer: DiskHost) {
    this.#peer = peer;
    this.#state = peer.state.disk;
    this.commits = new CommitTimes(this.#state.commits, this.#state);
    this.checkMs = checkMs(peer.timing, peer.limits);
  }

  /** The age of the oldest unfinished write, in checks; 0 if there is none. */
  get age(): number {
    const oldest = this.#peer.state.lane.at(0);
    return oldest === undefined ? 0 : this.#state.checks - oldest.check;
  }

  /** True if the last check has found an unfinished write. */
  get isBusy(): boolean {
    return this.#state.lastAge > 0;
  }

  get isSick(): boolean {
    return this.#state.isSick;
  }

  /** True if this server's disk is slow. That of a sick server always is. */
  get isSlow(): boolean {
    return this.#state.slowChecks > 0 || this.#state.isSick;
  }

  /** Returns true if the disk of server `sid`, which may be this one, is known to be slow. */
  isSlowAt(sid: Sid): boolean {
    return sid === this.#peer.sid ? this.isSlow : this.#state.slowPeers.has(sid);
  }

  get slowDisks(): readonly Sid[] {
    return [...this.#state.slowPeers.keys(), ...(this.isSlow ? [this.#peer.sid] : [])].sort((a, b) => a - b);
  }

  get trouble(): DiskTrouble | undefined {
    const { worstAge, slowReadChecks } = this.#state;
    if (this.isSlow) return { operation: 'write', waitedMs: worstAge * this.checkMs, isHung: this.age >= HANG_CHECKS };
    return slowReadChecks > 0 ? { operation: 'read', waitedMs: STALL_CHECKS * this.checkMs, isHung: false } : undefined;
  }

  /** Returns true if other servers with sound disks are a quorum, and one of them may lead. */
  hasSoundQuorum(isAvailable: (sid: Sid) => boolean = () => true): boolean {
    const { membership, sid: self } = this.#peer;
    const isSound = (sid: Sid): boolean => sid !== self && !this.isSlowAt(sid) && isAvailable(sid);
    return (
      membership.own.every((config) => hasQuorum(config, isSound)) &&
      membership.electors.some((sid) => isSound(sid) && membership.mayLead(sid))
    );
  }

  /** Makes sure that another check follows. An idle server makes none. */
  wake(): void {
    if (this.#state.isAwake) return;
    this.#state.isAwake = true;
    this.#peer.setTimer('disk', this.checkMs);
  }

  noteSlowPeer(sid: Sid): void {
    this.#state.slowPeers.set(sid, NOTICE_CHECKS);
    this.wake();
  }

  noteSlowRead(): void {
    this.#state.slowReadChecks = MEMORY_CHECKS;
    this.wake();
  }

  /** Makes one check. A server without a leader has no `context`. */
  check(context: DiskCheckContext | undefined): void {
    const state = this.#state;
    const { log, lastCommitted, lane } = this.#peer.state;
    state.isAwake = false;
    state.checks++;
    if (context?.seesCommits === true) this.commits.sample({ lastProposed: log.lastZxid, lastCommitted });
    this.#forgetSome();
    if (this.age >= STALL_CHECKS) state.slowChecks = MEMORY_CHECKS;
    // Without a leader there is no quorum to compare with, so a sickness lapses with its cause.
    if (context === undefined) state.isSick &&= state.slowChecks > 0;
    else this.#judge(context);
    state.worstAge = this.isSlow ? Math.max(state.worstAge, this.age) : 0;
    state.lastAge = this.age;
    state.hasCompleted = false;
    this.#sendNotices();
    if (lane.length > 0 || this.commits.awaitsCommit || this.trouble !== undefined || state.slowPeers.size > 0) this.wake();
  }

  #forgetSome(): void {
    const state = this.#state;
    const wasQuick = state.hasCompleted && state.lastAge <= 1 && this.age <= 1;
    state.slowChecks = Math.max(0, state.slowChecks - (wasQuick ? QUICK_CREDIT : 1));
    state.slowReadChecks = Math.max(0, state.slowReadChecks - 1);
    if (state.checks >= state.probationEnd) state.relapses = 0;
    for (const [sid, left] of state.slowPeers) {
      if (left > 1) state.slowPeers.set(sid, left - 1);
      else state.slowPeers.delete(sid);
    }
  }

  /** Decides when this server becomes sick, and when it has recovered (rules 46 and 48). */
  #judge(context: DiskCheckContext): void {
    const state = this.#state;
    const lag = this.#measureLag(context);
    const hasStalled = lag >= STALL_CHECKS || (context.isLeftOut && this.age >= STALL_CHECKS && this.age > this.commits.excusedWait);
    if (hasStalled || state.lagSum >= LAG_SUM_MAX) {
      if (!state.isSick && state.checks < state.probationEnd) state.relapses = Math.min(state.relapses + 1, RELAPSES_MAX);
      state.probationEnd = state.checks + PROBATION_CHECKS;
      state.isSick = true;
      state.slowChecks = MEMORY_CHECKS;
      state.lagSum = 0;
      state.calmChecks = 0;
    } else if (state.isSick) this.#awaitRecovery(context, lag);
  }

  /** Returns this server's lag if it counts, and else 0. Keeps the sum of the lags. */
  #measureLag({ lagMin }: DiskCheckContext): number {
    const state = this.#state;
    // Txns that were committed before they arrived have not waited for the disk all that time.
    const measured = Math.min(this.age, this.commits.lagOf(this.#peer.state.durable.lastZxid));
    const lag = measured >= lagMin ? measured : 0;
    if (lag > 0) state.lagSum += state.lastLag > 0 ? 1 : lag;
    else if (state.hasCompleted && state.lastLag === 0) state.lagSum = Math.max(0, state.lagSum - 1);
    state.lastLag = lag;
    return lag;
  }

  #awaitRecovery({ lagMin, mayProbe }: DiskCheckContext, lag: number): void {
    const state = this.#state;
    const { lane, currentEpoch } = this.#peer.state;
    // A store may need two flushes for a probe.
    const tolerated = 2 * lagMin + this.commits.excusedWait;
    // A disk near the limit would pass and fail in turn. After a relapse, it must be well within.
    const ageMax = state.relapses === 0 ? tolerated : 2 + this.commits.excusedWait / 2;
    if (lag > 0 || this.age > ageMax) state.calmChecks = 0;
    else if (state.hasCompleted) state.calmChecks++;
    else if (mayProbe) {
      // An idle disk proves nothing, so probe it by a write that changes nothing.
      if (lane.length === 0) this.#peer.saveCurrentEpoch(currentEpoch);
      // The wait after a relapse is a time, which the gaps between the probes must not stretch.
      if (state.relapses > 0) state.calmChecks++;
    }
    if (!state.hasCompleted || state.calmChecks < CALM_CHECKS * 2 ** state.relapses) return;
    state.isSick = false;
    state.probationEnd = state.checks + PROBATION_CHECKS;
    state.lagSum = 0;
  }

  #sendNotices(): void {
    const { membership, sid, state } = this.#peer;
    this.#state.noticeIn = Math.max(0, this.#state.noticeIn - 1);
    if (!this.isSlow || this.#state.noticeIn > 0) return;
    this.#state.noticeIn = NOTICE_EVERY_CHECKS;
    for (const member of membersOf(membership.newest))
      if (member !== sid && !state.apaches.has(member)) this.#peer.notify(member, 'OBSERVING', emptyVote(sid));
  }
}
