/**
 * Leaves out the heartbeats of an ensemble in virtual time, while they cannot change anything.
 *
 * Servers and leases count their timeouts on a stopwatch. The stopwatch stops once the ensemble has
 * been healthy and unchanged for longer than any timeout, and runs again at the next change. No
 * time passes for a stopped watch, so nothing is due and nothing expires. Requests are answered as
 * ever, because they need no timer.
 */
import type { Clock } from '@quorate/ports';
import { CONTAINER_CHECK_INTERVAL_MS, type Server } from '@quorate/server/internal';
import type { EnsembleOptions } from './ensemble-options.js';
import type { Place } from './place.js';
import { Stopwatch } from './stopwatch.js';

/** A clock whose time moves in jumps, such as that of `virtualEnsemble`. */
interface JumpingClock extends Clock {
  /** Calls `listener` whenever an instant is over, before time moves on. */
  beforeJump(listener: () => void): void;
}

/** The options with which something may be due at any time, although nothing has changed. */
const RESTLESS_OPTIONS = [
  'medium',
  'transport',
  'storage',
  'requestThrottle',
  'connectionThrottle',
  'containersPerMinuteMax',
  'containerNeverUsedMaxMs',
] as const;

export class Rest {
  /** The clock of the servers. Its wall time never stops, because it stamps the znodes. */
  readonly serverClock: Clock;
  /** The clock of the clients' heartbeats and leases. */
  readonly heartbeatClock: Stopwatch;
  readonly #calmMs: number;
  readonly #places: () => readonly Place[];
  /** A summary of the servers' state at the last jump; undefined after a disturbance. */
  #seen: string | undefined;
  #calmSinceMs = 0;
  #isForbidden = false;

  /**
   * Returns undefined for an ensemble that can never rest.
   *
   * @param timeoutsMs a time within which every timeout of sessions and peers has run out.
   */
  static of(options: EnsembleOptions, timeoutsMs: number, places: () => readonly Place[]): Rest | undefined {
    const { clock, containerCheckIntervalMs = CONTAINER_CHECK_INTERVAL_MS } = options;
    if (clock === undefined || !('beforeJump' in clock) || RESTLESS_OPTIONS.some((name) => options[name] !== undefined)) return undefined;
    return new Rest(clock as JumpingClock, timeoutsMs + containerCheckIntervalMs, places);
  }

  private constructor(clock: JumpingClock, calmMs: number, places: () => readonly Place[]) {
    const stopwatch = new Stopwatch(clock);
    this.heartbeatClock = stopwatch;
    this.serverClock = {
      now: () => stopwatch.now(),
      wallNow: () => clock.wallNow(),
      setTimer: (delayMs, task) => stopwatch.setTimer(delayMs, task),
      defer: (task) => clock.defer(task),
    };
    this.#calmMs = calmMs;
    this.#places = places;
    clock.beforeJump(() => (this.#isCalm() ? stopwatch.stop() : stopwatch.start()));
  }

  /** Notes an event whose consequences may take time. */
  disturb(): void {
    this.#seen = undefined;
  }

  /** Ends all resting. A connection that the caller controls can fall silent at any time. */
  forbid(): void {
    this.#isForbidden = true;
  }

  #isCalm(): boolean {
    if (this.#isForbidden) return false;
    const nowMs = this.heartbeatClock.now();
    let state = '';
    for (const { server, flushMs } of this.#places()) {
      if (server === undefined) continue;
      if (flushMs > 0 || isBusy(server)) this.disturb();
      state += `${server.lastZxid} ${server.connectionCount},`;
    }
    if (state !== this.#seen) this.#calmSinceMs = nowMs;
    this.#seen = state;
    return nowMs - this.#calmSinceMs > this.#calmMs;
  }
}

function isBusy(server: Server): boolean {
  if (!server.status.serving || server.outstandingCount > 0 || server.isChanging) return true;
  const { added, removed } = server.tree.ttlCounts;
  return added > removed;
}
