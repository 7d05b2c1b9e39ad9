/**
 * The recent past of an ensemble as one server has seen it: its events, and the rates of the last
 * hour. It is kept in memory, and affects no behaviour.
 */
import { counterOf, epochOf, formatSessionId, hasSameItems, type Zxid } from '@quorate/protocol/internal';
import type { Sid } from '@quorate/zab';

export type JournalEvent = { readonly atMs: number } & (
  | { readonly type: 'leader'; readonly sid: Sid; readonly epoch: number }
  | { readonly type: 'no-leader' }
  | { readonly type: 'members'; readonly voters: readonly Sid[]; readonly observers: readonly Sid[] }
  | { readonly type: 'lost' | 'back'; readonly sid: Sid }
  | { readonly type: 'expired'; readonly session: string; readonly ephemerals: number }
);

/** The state of an ensemble at one moment. */
export interface Observation {
  /** The leader that serves; undefined if none does. */
  readonly leader: Sid | undefined;
  readonly epoch: number;
  readonly voters: readonly Sid[];
  readonly observers: readonly Sid[];
  /** The voters that follow the leader, and the leader. Empty if they are not known yet. */
  readonly synchronized: readonly Sid[];
}

/** The counts of a server since its start, and its latency since the previous reading. */
export interface Totals {
  readonly requests: number;
  readonly lastZxid: Zxid;
  readonly latencyMs: number | null;
}

/** The load of a server during the interval that ends at `atMs`. */
export interface Sample {
  readonly atMs: number;
  readonly requestsPerSecond: number;
  readonly writesPerSecond: number;
  readonly latencyMs: number | null;
}

/** The length of an interval. Each ends at a multiple of this, so all servers use the same ones. */
export const SAMPLE_MS = 10_000;
const SAMPLES_MAX = 360;

/** The length of each list of events. Expiries have their own, so they replace no other event. */
const EVENTS_MAX = 20;

export class Journal {
  readonly #changes: JournalEvent[] = [];
  readonly #expiries: JournalEvent[] = [];
  readonly #samples: Sample[] = [];
  #observed: Observation | undefined;
  /** The voters that have ever followed. The value is true if the voter still follows. */
  readonly #follows = new Map<Sid, boolean>();
  #lastTotals: (Totals & { readonly wallMs: number }) | undefined;

  /** The events, the newest first. */
  get events(): JournalEvent[] {
    return [...this.#changes, ...this.#expiries].sort((a, b) => a.atMs - b.atMs).reverse();
  }

  /** The samples, the oldest first. */
  get samples(): readonly Sample[] {
    return this.#samples;
  }

  /** Records how the ensemble differs from the previous observation. */
  observe(atMs: number, observation: Observation): void {
    const { leader, epoch, voters, observers, synchronized } = observation;
    const before = this.#observed;
    this.#observed = observation;
    if (before !== undefined && !(hasSameItems(before.voters, voters) && hasSameItems(before.observers, observers)))
      pushBounded(this.#changes, { atMs, type: 'members', voters, observers }, EVENTS_MAX);
    if (leader !== before?.leader)
      pushBounded(
        this.#changes,
        leader === undefined ? { atMs, type: 'no-leader' } : { atMs, type: 'leader', sid: leader, epoch },
        EVENTS_MAX,
      );
    // In a new epoch the followers arrive one by one, so a missing one is not yet lost.
    if (synchronized.length === 0 || leader === undefined || epoch !== before?.epoch) return;
    for (const sid of this.#follows.keys()) if (!voters.includes(sid)) this.#follows.delete(sid);
    for (const sid of voters) {
      const follows = synchronized.includes(sid);
      const hasChanged = this.#follows.has(sid) && this.#follows.get(sid) !== follows;
      if (hasChanged) pushBounded(this.#changes, { atMs, type: follows ? 'back' : 'lost', sid }, EVENTS_MAX);
      if (follows || this.#follows.has(sid)) this.#follows.set(sid, follows);
    }
  }

  onExpired(atMs: number, session: bigint, ephemerals: number): void {
    pushBounded(this.#expiries, { atMs, type: 'expired', session: formatSessionId(session), ephemerals }, EVENTS_MAX);
  }

  /** Returns true if an interval has ended since the last `count`. */
  isSampleDue(wallMs: number): boolean {
    return this.#lastTotals === undefined || endOfInterval(wallMs) !== endOfInterval(this.#lastTotals.wallMs);
  }

  /** Adds the sample for the time since the previous call. */
  count(wallMs: number, totals: Totals): void {
    const before = this.#lastTotals;
    const atMs = endOfInterval(wallMs);
    this.#lastTotals = { ...totals, wallMs };
    // The wall clock may have gone back.
    while ((this.#samples.at(-1)?.atMs ?? -Infinity) >= atMs) this.#samples.pop();
    if (before === undefined || wallMs <= before.wallMs || totals.requests < before.requests) return;
    // The rates are rounded to one decimal.
    const perSecond = (count: number): number => Math.round((count * 10_000) / (wallMs - before.wallMs)) / 10;
    const requestsPerSecond = perSecond(totals.requests - before.requests);
    const writesPerSecond = perSecond(txnsBetween(before.lastZxid, totals.lastZxid));
    pushBounded(this.#samples, { atMs, requestsPerSecond, writesPerSecond, latencyMs: totals.latencyMs }, SAMPLES_MAX);
  }
}

/** Counts the txns after `from` up to `to`. If the epochs differ, only the epoch of `to` counts. */
export function txnsBetween(from: Zxid, to: Zxid): number {
  if (from >= to) return 0;
  return from >= 0 && epochOf(from) === epochOf(to) ? to - from : counterOf(to);
}

function endOfInterval(wallMs: number): number {
  return wallMs - (wallMs % SAMPLE_MS);
}

function pushBounded<T>(items: T[], item: T, max: number): void {
  if (items.push(item) > max) items.shift();
}
