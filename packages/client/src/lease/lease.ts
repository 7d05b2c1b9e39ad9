/**
 * The lease of a session: how long a client may rely on its session, and so on its ephemerals,
 * without asking a server (docs/decisions/clients.md#leases).
 *
 * A server expires a session one timeout after it last heard of it. The lease lasts two thirds of
 * that time. It counts from the *sending* of the last request that was answered, because no server
 * can have heard of the session from that request any earlier.
 *
 * Before the application relies on the lease (`keep`), every answer renews it. From then on only
 * syncs of the lease itself renew it, one in each third of the timeout. The reason is that a server
 * which was cut off from its leader still answers reads and pings, and the leader does not hear of
 * them.
 *
 * While the lease *guards* something, such as a lock, it must outlast the silent loss of a server.
 * So it is renewed often, which leaves half of the timeout for the ensemble to replace its leader.
 * If there is still no answer, the fault is the connected server's, and the rest of the lease is
 * the time to reach another one.
 *
 * Only one sent request is marked at a time, so that a message costs no more than a comparison.
 * Invariant: `#renewedAt` is the time at which an answered request was sent.
 *
 * The lease is checked on a timer, when the signal is read, and before each incoming message,
 * because a paused process reads its sockets before it runs its timers. Apache's servers make later
 * calls wait behind a renewal, so a distant follower of theirs calls for a longer timeout.
 *
 * Setting the wall clock forward ends a lease early, which is safe. Recipes read the signal before
 * they wait for a lock.
 */
import type { Clock, Timer } from '@quorate/ports';
import { ErrorCode, Xid } from '@quorate/protocol/internal';

/** The number of renewals in a session timeout, and that number while the lease guards. */
const RENEWALS = 3;
const GUARDING_RENEWALS = 20;

/** The share of the session timeout that a guarding lease keeps for a change of server. */
const MOVE_SHARE = 1 / 10;

/** A moment, by the monotonic clock and by the wall clock. */
export interface Moment {
  readonly now: number;
  readonly wall: number;
}

export function momentOf(clock: Clock): Moment {
  return { now: clock.now(), wall: clock.wallNow() };
}

export interface LeaseOptions {
  readonly clock: Clock;
  /**
   * Sends a sync to the leader and calls `mark`. It is called only while a server that takes writes
   * is connected.
   */
  readonly onDue: () => void;
  /** Returns true if the client knows more than one server. */
  readonly canMove: () => boolean;
  /** Called if the lease guards something, is about to end, and its sync has no answer. */
  readonly onUnanswered: () => void;
  /**
   * Called when the lease is over, once after each time that `keep` has found it good.
   *
   * @param stallMs set if this process has stood still when it should have renewed the lease. It is
   *   the time since the last renewal, which includes that stall.
   */
  readonly onOver: (stallMs?: number) => void;
}

export class Lease {
  readonly #options: LeaseOptions;
  #timeoutMs = 0;
  #renewedAt = -Infinity;
  /** The wall clock at `#renewedAt`. */
  #wallRenewedAt = -Infinity;
  /** True while a server that takes writes is connected. */
  #connected = false;
  /** True once the application relies on the lease. */
  #isReliedOn = false;
  #isGuarding = false;
  /** True once `#moveAt` has passed for the marked request. */
  #isUnansweredTold = false;
  /** True once `onOver` was called for the current lease. */
  #isOverTold = false;
  #ended = false;
  /** The xid of the request whose answer renews the lease; 0 if none is under way. */
  #markXid = 0;
  #markedAt = -Infinity;
  #wallMarkedAt = -Infinity;
  #pingsUnanswered = 0;
  #timer: Timer | undefined;
  #timerDueAt = Infinity;
  /** The end of the last event loop stall that lasted over half a lease. */
  #stalledUntil = -Infinity;

  constructor(options: LeaseOptions) {
    this.#options = options;
  }

  /**
   * Begins a lease: a server that takes writes has accepted the session. Its handshake was sent at
   * `sentAt`.
   */
  connected(timeoutMs: number, sentAt: Moment): void {
    this.#timeoutMs = timeoutMs;
    this.#renewedAt = this.#markedAt = sentAt.now;
    this.#wallRenewedAt = this.#wallMarkedAt = sentAt.wall;
    this.#connected = true;
    this.#arm();
  }

  /** Forgets the marked request: the connection has ended, and no answer will come. */
  disconnected(): void {
    this.#connected = false;
    this.#markXid = 0;
    this.#pingsUnanswered = 0;
  }

  /**
   * Notes a sent request. Its answer does not prove that the leader hears of the session, so it
   * renews the lease only before the application relies on the lease.
   */
  sent(xid: number, now: number): void {
    // All pings have the same xid. So a ping is marked only if no other ping is unanswered.
    if (xid === Xid.ping && this.#pingsUnanswered++ > 0) return;
    if (!this.#isReliedOn && this.#markXid === 0 && this.#connected) this.mark(xid, now);
  }

  /** True while a request with the xid of a ping has no answer. */
  get awaitsPing(): boolean {
    return this.#pingsUnanswered > 0;
  }

  /**
   * Sends a sync on an idle connection if one may be sent. Returns true if it did so: the caller
   * then leaves out its ping.
   */
  idle(): boolean {
    if (!this.#isReliedOn || !this.#mayAsk) return false;
    this.#options.onDue();
    this.#arm();
    return true;
  }

  /** Marks a sent request: its answer will renew the lease. */
  mark(xid: number, now: number): void {
    this.#markXid = xid;
    this.#markedAt = now;
    this.#isUnansweredTold = false;
    this.#wallMarkedAt = this.#options.clock.wallNow();
  }

  /** Handles an answer. If it is the answer to the marked request, the lease is renewed. */
  answered(xid: number, err: number): void {
    if (xid === Xid.ping) this.#pingsUnanswered--;
    if (xid !== this.#markXid) return;
    this.#markXid = 0;
    // These errors say that the server does not have the session, so they do not prove that it
    // lives.
    if (err !== ErrorCode.SESSION_EXPIRED && err !== ErrorCode.SESSION_MOVED) {
      this.#renewedAt = this.#markedAt;
      this.#wallRenewedAt = this.#wallMarkedAt;
    }
    this.#arm();
  }

  /**
   * Calls `onOver` if the lease is over. This is called before any incoming message is handled,
   * because the timers of a process that stalled run later.
   */
  look(): void {
    if (!this.#isReliedOn || this.#isOverTold || this.#holds) return;
    this.#isOverTold = true;
    this.#isGuarding = false;
    const now = this.#options.clock.now();
    const hasStalled = now - this.#timerDueAt > this.#timeoutMs / 10 || this.#stalledUntil > this.#renewedAt;
    this.#options.onOver(this.#connected && hasStalled ? now - this.#renewedAt : undefined);
  }

  /**
   * Returns true if the lease is good. From the first call on, syncs renew the lease, and `onOver`
   * is called when it is over.
   */
  keep(): boolean {
    if (this.#ended) return false;
    const holds = this.#holds;
    if (!this.#isReliedOn) {
      this.#isReliedOn = true;
      // A server that is cut off may answer the marked request, so the leader is asked at once.
      this.#markXid = 0;
      this.#markedAt = -Infinity;
      this.#onTimer();
    } else if (!holds) {
      this.look();
    } else if (this.#isOverTold) {
      this.#isOverTold = false;
      this.#arm();
    }
    return holds;
  }

  /** Notes whether anything is bound to the current lease. */
  setGuarding(isGuarding: boolean): void {
    this.#isGuarding = isGuarding && !this.#isOverTold;
    // Many locks are held for a moment, so the timer is set again only if it would be too late.
    if (this.#nextAt < this.#timerDueAt) this.#arm();
  }

  /**
   * The time that an attempt to connect may take if it begins now. Its server may be the silent
   * one, so a lease that guards something keeps time for another attempt.
   */
  get attemptMsMax(): number {
    const now = this.#options.clock.now();
    if (!this.#mayMove || now >= this.#lastChanceAt) return Infinity;
    return Math.max(this.#lastChanceAt - now, (this.#endsAt - now) / 2);
  }

  /** Ends the lease, because the session ends or the client is asked to close it. */
  end(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#timer?.cancel();
    if (this.#isOverTold) return;
    this.#isOverTold = true;
    this.#options.onOver();
  }

  get #holds(): boolean {
    const { clock } = this.#options;
    // While a computer sleeps, the monotonic clock of most systems stands still, but the wall clock
    // does not.
    return !this.#ended && clock.now() < this.#endsAt && clock.wallNow() < this.#wallRenewedAt + this.#lengthMs;
  }

  get #endsAt(): number {
    return this.#renewedAt + this.#lengthMs;
  }

  get #lengthMs(): number {
    return (this.#timeoutMs * 2) / 3;
  }

  get #dueAt(): number {
    return this.#markedAt + this.#timeoutMs / (this.#isGuarding ? GUARDING_RENEWALS : RENEWALS);
  }

  /** The time at which a server that owes the renewal is reported. */
  get #moveAt(): number {
    const isOwed = this.#markXid !== 0 && this.#mayMove && !this.#isUnansweredTold;
    return isOwed ? this.#lastChanceAt : Infinity;
  }

  get #mayMove(): boolean {
    return this.#isGuarding && this.#options.canMove();
  }

  get #lastChanceAt(): number {
    return this.#endsAt - this.#timeoutMs * MOVE_SHARE;
  }

  get #nextAt(): number {
    // A late timer is the only sign of a stall, so it is set even while a renewal is pending.
    const awaitsDue = this.#mayAsk || this.#options.clock.now() < this.#dueAt;
    return Math.min(this.#isOverTold ? Infinity : this.#endsAt, awaitsDue ? this.#dueAt : Infinity, this.#moveAt);
  }

  get #mayAsk(): boolean {
    return this.#connected && !this.#ended && this.#markXid === 0;
  }

  #arm(): void {
    if (!this.#isReliedOn || this.#ended) return;
    this.#timer?.cancel();
    const now = this.#options.clock.now();
    if (now - this.#timerDueAt > this.#lengthMs / 2) this.#stalledUntil = now;
    const at = this.#nextAt;
    this.#timerDueAt = at;
    if (at === Infinity) return;
    this.#timer = this.#options.clock.setTimer(Math.max(0, at - now), () => this.#onTimer());
    this.#timer.unref?.();
  }

  #onTimer(): void {
    this.look();
    const now = this.#options.clock.now();
    if (this.#mayAsk && now >= this.#dueAt) this.#options.onDue();
    else if (now >= this.#moveAt) this.#reportUnanswered(now);
    this.#arm();
  }

  #reportUnanswered(now: number): void {
    this.#isUnansweredTold = true;
    // A process that was blocked has asked late, which is not the server's fault.
    if (now - this.#markedAt >= this.#timeoutMs * MOVE_SHARE) this.#options.onUnanswered();
  }
}
