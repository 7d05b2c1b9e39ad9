/**
 * Tracks the sessions that only this server knows (`UpgradeableSessionTracker`). They need no txn,
 * cannot move to another server, and end with this server. They cannot own ephemerals, because
 * every server would have to delete those when the session ends.
 *
 * If upgrades are enabled, the first ephemeral makes a session global. From `beginUpgrade` on, the
 * leader is responsible for expiring it. This class forgets it when its createSession is applied
 * (`onUpgraded`). If the leader is lost first, the session becomes local again (`revertUpgrades`).
 *
 * An upgrade is sent with the request that needs it, so a hand-over loses both or neither.
 */
import { SessionTracker } from '@quorate/session';

export class LocalSessions {
  readonly #tracker: SessionTracker<never>;
  /** Sessions being upgraded, with timeouts in milliseconds. Invariant: none is in the tracker. */
  readonly #upgrading = new Map<bigint, number>();

  constructor({ tickTimeMs, nowMs }: { readonly tickTimeMs: number; readonly nowMs: number }) {
    this.#tracker = new SessionTracker(tickTimeMs);
    this.#tracker.look(nowMs);
  }

  get size(): number {
    return this.#tracker.size;
  }

  /** Starts a session, or restarts its timeout when the client reconnects. */
  open(id: bigint, timeoutMs: number, nowMs: number): void {
    this.#tracker.open(id, timeoutMs, nowMs);
  }

  has(id: bigint): boolean {
    return this.#tracker.has(id);
  }

  touch(id: bigint, nowMs: number): void {
    this.#tracker.touch(id, nowMs);
  }

  /** Ends a session. Returns false if it is neither local nor being upgraded. */
  end(id: bigint): boolean {
    return this.#tracker.close(id) || this.#upgrading.delete(id);
  }

  /** Ends and returns the sessions that have timed out. Called every tick. */
  expired(nowMs: number): readonly bigint[] {
    this.#tracker.look(nowMs);
    const ids = this.#tracker.expired(nowMs);
    for (const id of ids) this.#tracker.close(id);
    return ids;
  }

  beginUpgrade(id: bigint, timeoutMs: number): void {
    this.#tracker.close(id);
    this.#upgrading.set(id, timeoutMs);
  }

  /** Forgets a session whose createSession was applied. Returns false if it was not upgrading. */
  onUpgraded(id: bigint): boolean {
    return this.#upgrading.delete(id);
  }

  /** Makes upgrading sessions local again, because the previous leader will not upgrade them. */
  revertUpgrades(nowMs: number): void {
    for (const [id, timeoutMs] of this.#upgrading) this.#tracker.open(id, timeoutMs, nowMs);
    this.#upgrading.clear();
  }
}
