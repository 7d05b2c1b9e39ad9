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

/** The length of an interval. Intervals end at its multiples, so those of all servers align. */
export const SAMPLE_MS = 10_000;
const SAMPLES_MAX = 360;

/** The number of events that are kept. Expiries count apart, so that they push out nothing else. */
const EVENTS_MAX = 20;

export class Journal {
  readonly #changes: JournalEvent[] = [];
  readonly #expiries: JournalEvent[] = [];
  readonly #samples: Sample[] = [];
  #observed: Observation | undefined;
  /** The voters that have ever followed, each with true if it still does. */
  readonly #follows = new Map<Sid, boolean>();
  #counted: (Totals & { readonly wallMs: number }) | undefined;

  /** The events, the newest first. */
  get events(): JournalEvent[] {
    return [...this.#changes, ...this.#expiries].sort((a, b) => a.atMs - b.atMs).reverse();
  }

  /** The samples, the oldest first. */
  get samples(): readonly Sample[] {
    return this.#samples;
  }

  /** Records how the ensemble differs from the previous observation. */
  observe(atMs: number, now: Observation): void {
    const { leader, epoch, voters, observers, synchronized } = now;
    const before = this.#observed;
    this.#observed = now;
    if (before !== undefined && !(hasSameItems(before.voters, voters) && hasSameItems(before.observers, observers)))
      keep(this.#changes, { atMs, type: 'members', voters, observers }, EVENTS_MAX);
    if (leader !== before?.leader)
      keep(this.#changes, leader === undefined ? { atMs, type: 'no-leader' } : { atMs, type: 'leader', sid: leader, epoch }, EVENTS_MAX);
    // In a new epoch the followers arrive one by one.
    if (synchronized.length === 0 || leader === undefined || epoch !== before?.epoch) return;
    for (const sid of this.#follows.keys()) if (!voters.includes(sid)) this.#follows.delete(sid);
    for (const sid of voters) {
      const follows = synchronized.includes(sid);
      if (this.#follows.get(sid) === !follows) keep(this.#changes, { atMs, type: follows ? 'back' : 'lost', sid }, EVENTS_MAX);
      if (follows || this.#follows.has(sid)) this.#follows.set(sid, follows);
    }
  }

  onExpired(atMs: number, session: bigint, ephemerals: number): void {
    keep(this.#expiries, { atMs, type: 'expired', session: formatSessionId(session), ephemerals }, EVENTS_MAX);
  }

  /** Returns true if an interval has ended since the last `count`. */
  isSampleDue(wallMs: number): boolean {
    return this.#counted === undefined || endOfInterval(wallMs) !== endOfInterval(this.#counted.wallMs);
  }

  /** Adds the sample for the time since the previous call. */
  count(wallMs: number, totals: Totals): void {
    const before = this.#counted;
    const atMs = endOfInterval(wallMs);
    this.#counted = { ...totals, wallMs };
    // The wall clock may have gone back.
    while ((this.#samples.at(-1)?.atMs ?? -Infinity) >= atMs) this.#samples.pop();
    if (before === undefined || wallMs <= before.wallMs || totals.requests < before.requests) return;
    const perSecond = (count: number): number => Math.round((count * 10_000) / (wallMs - before.wallMs)) / 10;
    const requestsPerSecond = perSecond(totals.requests - before.requests);
    const writesPerSecond = perSecond(txnsBetween(before.lastZxid, totals.lastZxid));
    keep(this.#samples, { atMs, requestsPerSecond, writesPerSecond, latencyMs: totals.latencyMs }, SAMPLES_MAX);
  }
}

/** Returns the number of txns after `from` up to `to`. It counts only those of the newer epoch. */
export function txnsBetween(from: Zxid, to: Zxid): number {
  return from >= to ? 0 : from >= 0 && epochOf(from) === epochOf(to) ? to - from : counterOf(to);
}

function endOfInterval(wallMs: number): number {
  return wallMs - (wallMs % SAMPLE_MS);
}

function keep<T>(items: T[], item: T, max: number): void {
  if (items.push(item) > max) items.shift();
}
