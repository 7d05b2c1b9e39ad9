/**
 * Decides when the log needs an entry although nobody has submitted a command: to end a round, to
 * fire a timer, or to forget ids. Every replica would send it. They wait for different times, so
 * that mostly one does.
 */
import type { Clock } from '@quorate/ports';
import type { Limits } from '../machine-options.js';
import { crowdedLifetimeOf, type Ledger, mustWaitForEffects } from '../state/ledger.js';
import { Type } from '../state/records.js';
import { hasExpiredIds, sizeOfIds } from '../state/used-ids.js';
import type { Alarm } from './alarm.js';
import type { Proposals } from './proposals.js';
import type { StateMemory } from './state-memory.js';

/** The number of commands after which a round is ended without waiting. */
const ROUND_COMMANDS = 32_768;
/** The size of state that earns a millisecond between two comparisons of it. */
export const STATE_BYTES_PER_MS = 500;
/** The same for a state without a second copy, whose comparison holds up the commands. */
const SINGLE_COPY_BYTES_PER_MS = 50;
/** The time by which each replica lets the one before it go first. */
export const RANK_MS = 100;
/** The longest wait for a timer without a look at the wall clock, which may jump. */
const LOOK_MS = 5_000;

interface PlannerParts {
  readonly clock: Clock;
  readonly alarm: Alarm;
  readonly proposals: Proposals;
  readonly limits: Limits;
  readonly memory?: Pick<StateMemory, 'spareBytes' | 'copies'>;
}

export class Planner {
  readonly #parts: PlannerParts;
  /** The number of entries so far, and the last one's time: in the log, and when it arrived. */
  #entries = 0;
  #last = { timeMs: 0, atMs: 0 };
  #check: { readonly round: number; readonly isIdle: boolean; readonly atMs: number } | undefined;
  /** The timer that this replica's wall clock has found due, and `#entries` at that time. */
  #tried: { readonly timer: number; readonly entries: number } | undefined;

  constructor(parts: PlannerParts) {
    this.#parts = parts;
  }

  onEntry(timeMs: number): void {
    this.#entries++;
    this.#last = { timeMs, atMs: this.#parts.clock.now() };
  }

  /**
   * Ends the open round when that is due.
   *
   * @param isUnjudged true if the state is to be compared although no command has run.
   */
  planCheck({ round, index, roundIndex, measured, unmeasuredBytes, timeMs }: Ledger, rank: number, isUnjudged: boolean): void {
    const { clock, alarm, proposals, limits } = this.#parts;
    if (index === 0 || (index === measured.index && !isUnjudged)) return;
    const bytesPerMs = this.#parts.memory?.copies === 1 ? SINGLE_COPY_BYTES_PER_MS : STATE_BYTES_PER_MS;
    const stateWaitMs = measured.timeMs + measured.bytes / bytesPerMs - timeMs;
    const bytesMax = Math.min(limits.stateBytesMax, measured.bytes + Math.max(0, this.#parts.memory?.spareBytes ?? Infinity));
    const mayBeFull = unmeasuredBytes > Math.max(bytesMax - measured.bytes, bytesMax / 8);
    // An idle round waits only to compare the state. Its first command makes a new plan.
    const isIdle = index === roundIndex;
    if (this.#check?.round !== round || this.#check.isIdle !== isIdle) {
      const delayMs = (isIdle ? Math.max(0, stateWaitMs) : 0) + limits.compareEveryMs * (1 + rank / 4);
      this.#check = { round, isIdle, atMs: clock.now() + delayMs };
    }
    if (mayBeFull || index - roundIndex >= ROUND_COMMANDS || alarm.hasCome(this.#check.atMs))
      proposals.propose(`check ${round}`, [Type.CHECK, round, isIdle || mayBeFull || stateWaitMs <= limits.compareEveryMs]);
  }

  /** Sends an empty entry when a timer is due. The time that the log gives it fires the timer. */
  planTimer(ledger: Ledger, rank: number): void {
    const { clock, alarm, proposals } = this.#parts;
    const timer = ledger.timers.heap[0];
    if (timer === undefined || mustWaitForEffects(ledger, timer.command)) return;
    const nowMs = clock.now();
    const byLogMs = this.#last.atMs + (timer.dueMs <= ledger.timeMs ? 0 : timer.dueMs - this.#last.timeMs);
    // The last entry may have come late. So the own clock, which may be wrong, gets one try.
    const hasTried = this.#tried?.timer === timer.number && this.#tried.entries !== this.#entries;
    const byWallMs = hasTried ? Number.POSITIVE_INFINITY : Math.max(this.#last.atMs, nowMs + timer.dueMs - clock.wallNow());
    if (!alarm.hasCome(Math.min(Math.min(byLogMs, byWallMs) + rank * RANK_MS, nowMs + LOOK_MS))) return;
    if (!hasTried) this.#tried = { timer: timer.number, entries: this.#entries };
    proposals.propose(`time ${this.#entries}`);
  }

  /** Drops old ids if they are what makes the state too large. Returns true if it does. */
  planForgetting(ledger: Ledger, stateBytes: number): boolean {
    const { clock, proposals, limits } = this.#parts;
    if (stateBytes <= limits.stateBytesMax || stateBytes - sizeOfIds(ledger.ids) > limits.stateBytesMax) return false;
    const nowMs = Math.max(ledger.timeMs, this.#last.timeMs + clock.now() - this.#last.atMs);
    if (!hasExpiredIds(ledger.ids, { nowMs, lifetimeMs: crowdedLifetimeOf(ledger) })) return false;
    proposals.propose('forget', [Type.FORGET]);
    return true;
  }
}
