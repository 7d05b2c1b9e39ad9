/**
 * The expiry of sessions, which only the leader decides (ZooKeeper: `SessionTrackerImpl` and
 * `ExpiryQueue`).
 *
 * The time at which a session expires is rounded up to a bucket: ((now + timeout) / tick + 1) *
 * tick. So a touch is O(1), and all sessions of a bucket expire together. A session never expires
 * before its timeout has passed, and at most one tick after it, plus the time until `expired` is
 * called.
 *
 * The tracker reads no clock. Its caller passes in all times, as monotonic milliseconds of one
 * clock. The caller calls `look` once in a tick, before `expired`. So the tracker notices if the
 * caller's process stood still: the clients are not to blame for a time in which the server could
 * not listen. After an election, the caller opens every session of the table anew.
 */
import { assert, checkMs, refuse } from '@quorate/protocol/internal';

/** The maximum number of ticks between calls of `look`. A longer gap means the server stalled. */
const TICKS_OF_A_STALL = 2;

/** The most sessions with which a rest is worth a look at each. The pings of more leave no time. */
const RESTING_SESSIONS_MAX = 100;

/**
 * A session, as the tracker keeps it. Callers may read and set its `owner`. Only the tracker uses
 * the other fields.
 */
export interface TrackedSession<Owner> {
  readonly id: bigint;
  timeoutMs: number;
  /**
   * The time of the bucket that holds the session. Once the session is closing, no bucket holds it.
   */
  expiresAt: number;
  /** True from the decision to close the session on. A touch no longer renews it. */
  closing: boolean;
  /** True if a stall has restarted its timeout, and nothing has come from its client since. */
  reprieved?: boolean;
  owner: Owner | undefined;
}

/**
 * The sessions that a leader watches over. `Owner` is the type that names the connection of a
 * session.
 *
 * A time that is no number throws a `TypeError`. So does an id like `7` in the place of `7n`.
 *
 * @example
 * const sessions = new SessionTracker(1_000); // the tick, in milliseconds
 * sessions.open(7n, 4_000, 0); // the id, the timeout, the time
 * sessions.touch(7n, 2_000);
 * console.log(sessions.expired(6_000)); // → []
 * console.log(sessions.expired(7_000)); // → [ 7n ]
 */
export class SessionTracker<Owner = number> {
  private readonly tickMs: number;
  private readonly sessions = new Map<bigint, TrackedSession<Owner>>();
  /**
   * The sessions by the time at which they expire, a multiple of the tick. Invariant: no set is
   * empty.
   */
  private readonly buckets = new Map<number, Set<bigint>>();
  private lastLookMs: number | undefined;
  /** The type of the first id. A program in JavaScript may use strings or numbers throughout. */
  private idType: string | undefined;

  /** @param tickMs the width of a bucket: ZooKeeper's tickTime. */
  constructor(tickMs: number) {
    if (!Number.isFinite(tickMs) || tickMs <= 0) refuse('tickMs', 'a number of milliseconds above 0', tickMs);
    this.tickMs = tickMs;
  }

  get size(): number {
    return this.sessions.size;
  }

  /**
   * Begins to watch over a session. If the session is known, it gets the new timeout, counted from
   * now.
   */
  open(id: bigint, timeoutMs: number, nowMs: number): void {
    checkMs('timeoutMs', timeoutMs);
    checkTime(nowMs);
    this.idType ??= typeof id;
    const known = this.lookUp(id);
    if (known === undefined) {
      const session: TrackedSession<Owner> = {
        id,
        timeoutMs,
        expiresAt: this.bucketOf(timeoutMs, nowMs),
        closing: false,
        reprieved: false,
        owner: undefined,
      };
      this.sessions.set(id, session);
      this.enter(id, session.expiresAt);
    } else if (!known.closing) {
      known.timeoutMs = timeoutMs;
      this.move(known, nowMs);
    }
  }

  has(id: bigint): boolean {
    return this.lookUp(id) !== undefined;
  }

  /**
   * Returns a session that is not closing. It is for callers that ask more than one thing about a
   * session, because a search by a bigint is not cheap.
   */
  find(id: bigint): TrackedSession<Owner> | undefined {
    const session = this.lookUp(id);
    return session?.closing === false ? session : undefined;
  }

  /** Records that something came from the client of a session that `find` has returned. */
  touchFound(session: TrackedSession<Owner>, nowMs: number): void {
    if (!session.closing) this.move(session, nowMs);
  }

  /**
   * Records that something came from the client of a session. Returns false if that is too late:
   * the session is closing or is not known.
   */
  touch(id: bigint, nowMs: number): boolean {
    const session = this.lookUp(id);
    if (session === undefined || session.closing) return false;
    this.move(session, nowMs);
    return true;
  }

  /**
   * Marks a session as closing, because a closeSession is about to be proposed. Returns false if
   * the session is closing already or is not known.
   */
  beginClosing(id: bigint): boolean {
    const session = this.lookUp(id);
    if (session === undefined || session.closing) return false;
    this.leave(id, session.expiresAt);
    session.closing = true;
    return true;
  }

  isClosing(id: bigint): boolean {
    return this.lookUp(id)?.closing ?? false;
  }

  /** Ends a session whose closeSession is committed. Returns false if the session is not known. */
  close(id: bigint): boolean {
    const session = this.lookUp(id);
    if (session === undefined) return false;
    if (!session.closing) this.leave(id, session.expiresAt);
    session.closing = true;
    return this.sessions.delete(id);
  }

  /**
   * Returns the sessions whose time is over, those of the earliest bucket first. Each session is
   * returned once, and is closing from then on.
   *
   * @param countMax the most sessions to return. The others stay open, and a touch renews them.
   */
  expired(nowMs: number, countMax = Number.POSITIVE_INFINITY): bigint[] {
    if (nowMs !== Number.POSITIVE_INFINITY) checkTime(nowMs);
    const due = [...this.buckets.keys()].filter((expiresAt) => expiresAt <= nowMs).sort((a, b) => a - b);
    const ids: bigint[] = [];
    for (const expiresAt of due) {
      for (const id of this.buckets.get(expiresAt) as Set<bigint>) {
        if (ids.length >= countMax) break;
        ids.push(id);
      }
    }
    for (const id of ids) this.beginClosing(id);
    return ids;
  }

  /**
   * The earliest time at which `expired` can return a session; undefined if no session is left that
   * could expire.
   */
  get nextExpiryMs(): number | undefined {
    let next: number | undefined;
    for (const expiresAt of this.buckets.keys()) if (next === undefined || expiresAt < next) next = expiresAt;
    return next;
  }

  /**
   * Detects a stall of the caller. After more than two ticks without a call, all timeouts restart.
   * If a session stays silent, later stalls add only their length. Otherwise a process that stalls
   * regularly would never release the locks of a dead client.
   *
   * If every call comes after more than two ticks, no session expires.
   */
  look(nowMs: number): void {
    checkTime(nowMs);
    const gapMs = nowMs - (this.lastLookMs ?? nowMs);
    this.lastLookMs = nowMs;
    if (gapMs <= TICKS_OF_A_STALL * this.tickMs) return;
    const delayMs = Math.ceil(gapMs / this.tickMs) * this.tickMs;
    for (const session of this.sessions.values()) {
      if (session.closing) continue;
      const restarted = this.bucketOf(session.timeoutMs, nowMs);
      this.moveTo(session, session.reprieved === true ? Math.min(restarted, session.expiresAt + delayMs) : restarted);
      session.reprieved = true;
    }
  }

  /**
   * Announces that the next `look` may come as late as `untilMs`, which is no stall then. Returns
   * that time, or an earlier one. A stall within a rest goes unnoticed, so a rest ends when any
   * session has used half of its timeout. A client that runs pings after a third.
   */
  rest(untilMs: number): number {
    if (typeof untilMs !== 'number' || Number.isNaN(untilMs)) refuse('untilMs', 'a number of milliseconds', untilMs);
    if (this.sessions.size > RESTING_SESSIONS_MAX) return Number.NEGATIVE_INFINITY;
    let endMs = untilMs;
    for (const { closing, expiresAt, timeoutMs } of this.sessions.values())
      if (!closing) endMs = Math.min(endMs, expiresAt - this.tickMs - timeoutMs / 2);
    if (this.lastLookMs !== undefined) this.lastLookMs = Math.max(this.lastLookMs, endMs - this.tickMs);
    return endMs;
  }

  /** Gives every session that is not closing its full timeout again, counted from now. */
  restart(nowMs: number): void {
    for (const session of this.sessions.values()) if (!session.closing) this.move(session, nowMs);
  }

  /**
   * Records the connection that a session has from now on. Returns false if the session is closing
   * or is not known.
   */
  setOwner(id: bigint, owner: Owner): boolean {
    const session = this.lookUp(id);
    if (session === undefined || session.closing) return false;
    session.owner = owner;
    return true;
  }

  /** Returns the connection of a session; undefined if none was recorded. */
  ownerOf(id: bigint): Owner | undefined {
    return this.lookUp(id)?.owner;
  }

  /** Returns a session. Refuses 7 for 7n, or the session would expire despite its heartbeats. */
  private lookUp(id: bigint): TrackedSession<Owner> | undefined {
    const session = this.sessions.get(id);
    if (session !== undefined || this.idType === undefined || typeof id === this.idType) return session;
    return refuse('a session id', `a ${this.idType} like the others`, id);
  }

  private bucketOf(timeoutMs: number, nowMs: number): number {
    return (Math.floor((nowMs + timeoutMs) / this.tickMs) + 1) * this.tickMs;
  }

  private move(session: TrackedSession<Owner>, nowMs: number): void {
    checkTime(nowMs);
    session.reprieved = false;
    this.moveTo(session, this.bucketOf(session.timeoutMs, nowMs));
  }

  private moveTo(session: TrackedSession<Owner>, expiresAt: number): void {
    if (expiresAt === session.expiresAt) return;
    this.leave(session.id, session.expiresAt);
    session.expiresAt = expiresAt;
    this.enter(session.id, expiresAt);
  }

  private enter(id: bigint, expiresAt: number): void {
    const bucket = this.buckets.get(expiresAt);
    if (bucket === undefined) this.buckets.set(expiresAt, new Set([id]));
    else bucket.add(id);
  }

  private leave(id: bigint, expiresAt: number): void {
    const bucket = this.buckets.get(expiresAt);
    assert(bucket?.delete(id) === true, 'a session is in the bucket of its expiry');
    if (bucket.size === 0) this.buckets.delete(expiresAt);
  }
}

/** Refuses a time with which a session would never expire. */
function checkTime(nowMs: number): void {
  if (!Number.isFinite(nowMs)) refuse('nowMs', 'a number of milliseconds', nowMs);
}
