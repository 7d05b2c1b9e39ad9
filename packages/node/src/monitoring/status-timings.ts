/**
 * Times elections, synchronization and unavailability. The names are those of ZooKeeper's
 * `ServerMetrics`, and times are in milliseconds.
 */
import type { ServerState } from '@quorate/server';
import { Counter, type Registry, type Summary } from './prom-client.js';
import { observedSummary } from './summaries.js';

export class StatusTimings {
  readonly #elections: Summary;
  readonly #followerSyncs: Summary;
  readonly #observerSyncs: Summary;
  readonly #unavailable: Summary;
  readonly #lookingCount: Counter;
  #lookingSinceMs: number | undefined;
  #synchronizingSinceMs: number | undefined;
  #unavailableSinceMs: number | undefined;

  constructor(registry: Registry) {
    const help = 'from the first message of its history until this server serves, in milliseconds';
    this.#elections = observedSummary(registry, 'election_time', 'duration of elections, in milliseconds');
    this.#followerSyncs = observedSummary(registry, 'follower_sync_time', `follower: ${help}`);
    this.#observerSyncs = observedSummary(registry, 'observer_sync_time', `observer: ${help}`);
    this.#unavailable = observedSummary(registry, 'unavailable_time', 'how long this server took no requests, in milliseconds');
    this.#lookingCount = new Counter({ name: 'looking_count', help: 'elections started', registers: [registry] });
  }

  onStatus(state: ServerState, serving: boolean, nowMs: number): void {
    if (state === 'LOOKING') {
      this.#synchronizingSinceMs = undefined;
      if (this.#lookingSinceMs === undefined) this.#lookingCount.inc();
      this.#lookingSinceMs ??= nowMs;
    } else {
      if (this.#lookingSinceMs !== undefined) this.#elections.observe(nowMs - this.#lookingSinceMs);
      this.#lookingSinceMs = undefined;
    }
    if (serving) this.#onServing(state, nowMs);
    else this.#unavailableSinceMs ??= nowMs;
  }

  /** Records that the leader has started to synchronize this server. */
  onSynchronizing(nowMs: number): void {
    this.#synchronizingSinceMs ??= nowMs;
  }

  #onServing(state: ServerState, nowMs: number): void {
    if (this.#synchronizingSinceMs !== undefined)
      (state === 'OBSERVING' ? this.#observerSyncs : this.#followerSyncs).observe(nowMs - this.#synchronizingSinceMs);
    if (this.#unavailableSinceMs !== undefined) this.#unavailable.observe(nowMs - this.#unavailableSinceMs);
    this.#synchronizingSinceMs = undefined;
    this.#unavailableSinceMs = undefined;
  }
}
