/**
 * Times elections, synchronization and unavailability. The names are those of ZooKeeper's
 * `ServerMetrics`, and times are in milliseconds.
 */
import type { ServerState } from '@quorate/server';
import type { Counter, MetricRegistry, Summary } from '../exporter/metric-registry.js';

export class StatusTimings {
  readonly #elections: Summary;
  readonly #followerSyncs: Summary;
  readonly #observerSyncs: Summary;
  readonly #unavailable: Summary;
  readonly #lookingCount: Counter;
  #lookingSinceMs: number | undefined;
  #synchronizingSinceMs: number | undefined;
  #unavailableSinceMs: number | undefined;

  constructor(registry: MetricRegistry) {
    const help = 'from the first message of its history until this server serves, in milliseconds';
    this.#elections = registry.summary('election_time', 'duration of elections, in milliseconds');
    this.#followerSyncs = registry.summary('follower_sync_time', `follower: ${help}`);
    this.#observerSyncs = registry.summary('observer_sync_time', `observer: ${help}`);
    this.#unavailable = registry.summary('unavailable_time', 'how long this server took no requests, in milliseconds');
    this.#lookingCount = registry.counter('looking_count', 'elections started');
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
