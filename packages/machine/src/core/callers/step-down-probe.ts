/**
 * Finds out when a stand-in is no longer needed. It sends empty requests, the *probes*, to another
 * replica, until that has answered promptly for a while. Alone, it sends nothing.
 */
import { type Clock, pick, type Random, randomBelow, type Timer } from '@quorate/ports/internal';
import type { Answer } from './messages.js';

/** The mean pause between two probes. */
const PROBE_MS = 1_000;

/** The prompt answers after which a stand-in steps down. A late one subtracts as many. */
const PROMPT_ANSWERS = 10;
/** If a process stands in again within this time, it stays twice as long, up to this time. */
const RELAPSE_MS = 600_000;

interface StepDownProbeParts {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns the replicas of other processes; none while the log is out of reach. */
  others(): readonly string[];
  /** Appends a probe, and returns its serial. */
  probe(replica: string, onAppended: (graceMs: number) => void): number;
  /** Reports that `hasPassed` is true. */
  onPassed(): void;
}

export class StepDownProbe {
  readonly #parts: StepDownProbeParts;
  #isStandingIn = false;
  #endedAtMs = -Infinity;
  #needed = PROMPT_ANSWERS;
  /** The replica that gets the probes, and the count of prompt answers. */
  #candidate: string | undefined;
  #prompt = 0;
  /** The serial of the probe that lacks its answer. */
  #awaited: number | undefined;
  #timer: Timer | undefined;

  constructor(parts: StepDownProbeParts) {
    this.#parts = parts;
  }

  get hasPassed(): boolean {
    return this.#prompt >= this.#needed && this.#parts.others().some((replica) => replica === this.#candidate);
  }

  begin(): void {
    const isRelapse = this.#parts.clock.now() - this.#endedAtMs < RELAPSE_MS;
    this.#needed = isRelapse ? Math.min(2 * this.#needed, RELAPSE_MS / PROBE_MS) : PROMPT_ANSWERS;
    this.#isStandingIn = true;
    this.resume();
  }

  end(): void {
    if (!this.#isStandingIn) return;
    this.#isStandingIn = false;
    this.#endedAtMs = this.#parts.clock.now();
    this.#prompt = 0;
    this.suspend();
  }

  /** Stops the probes until `resume`. One that the log has lost says nothing about the replica. */
  suspend(): void {
    this.#timer?.cancel();
    this.#timer = this.#awaited = undefined;
  }

  /** Call it when there may be other replicas again. */
  resume(): void {
    const isProbing = this.#timer !== undefined || this.#awaited !== undefined;
    if (this.#isStandingIn && !isProbing && this.#parts.others().length > 0) this.#probeLater();
  }

  onAnswer({ replica, serial }: Answer): void {
    if (replica !== this.#candidate || serial < (this.#awaited ?? Infinity)) return;
    this.#prompt++;
    this.#probeLater();
    if (this.hasPassed) this.#parts.onPassed();
  }

  /** The pause varies, because a steady one could always hit the gap between two tasks. */
  #probeLater(): void {
    this.#awaited = undefined;
    this.#setTimer(PROBE_MS / 2 + randomBelow(this.#parts.random, PROBE_MS), this.#probe);
  }

  readonly #probe = (): void => {
    const { random, others, probe } = this.#parts;
    const replicas = others();
    this.#timer = undefined;
    if (replicas.length === 0) return;
    if (this.#candidate === undefined || this.#prompt === 0 || !replicas.includes(this.#candidate)) {
      this.#candidate = pick(random, replicas);
      this.#prompt = 0;
    }
    const serial = probe(this.#candidate, (graceMs) => {
      if (this.#awaited === serial) this.#setTimer(graceMs, this.#onLate);
    });
    this.#awaited = serial;
  };

  readonly #onLate = (): void => {
    this.#prompt = Math.max(0, this.#prompt - PROMPT_ANSWERS);
    this.#probeLater();
  };

  #setTimer(delayMs: number, task: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#parts.clock.setTimer(delayMs, task);
    this.#timer.unref?.();
  }
}
