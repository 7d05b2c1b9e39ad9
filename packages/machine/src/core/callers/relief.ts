/**
 * Finds out when a stand-in is no longer needed. It sends empty requests, the *probes*, to another
 * replica, until that has answered promptly for a while. Alone, it sends nothing.
 */
import { type Clock, pick, type Random, randomBelow, type Timer } from '@quorate/ports/internal';
import type { Answer } from './messages.js';

/** The mean pause after a prompt answer, and after a late one. */
const PROBE_MS = 1_000;
const PAUSE_MS = 4_000;

/** The number of prompt answers that relieve a stand-in. A late one takes back as many. */
const PROMPT_ANSWERS = 10;
/** If a process stands in again within this time, it wants twice as many answers as before. */
const RELAPSE_MS = 600_000;
const PROMPT_ANSWERS_MAX = 64 * PROMPT_ANSWERS;

interface ReliefParts {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns the replicas of other processes; none while the log is out of reach. */
  others(): readonly string[];
  /** Appends a probe, and returns its serial. */
  probe(replica: string, onAppended: (graceMs: number) => void): number;
  /** Reports that `isRelieved` is true. */
  onRelieved(): void;
}

export class Relief {
  readonly #parts: ReliefParts;
  #isStandingIn = false;
  #endedAtMs = -Infinity;
  #needed = PROMPT_ANSWERS;
  /** The replica that gets the probes, and the count of prompt answers. */
  #candidate: string | undefined;
  #prompt = 0;
  /** The serial of the probe that lacks its answer. */
  #awaited: number | undefined;
  #timer: Timer | undefined;

  constructor(parts: ReliefParts) {
    this.#parts = parts;
  }

  get isRelieved(): boolean {
    return this.#prompt >= this.#needed && this.#parts.others().some((replica) => replica === this.#candidate);
  }

  begin(): void {
    const isRelapse = this.#parts.clock.now() - this.#endedAtMs < RELAPSE_MS;
    this.#needed = isRelapse ? Math.min(2 * this.#needed, PROMPT_ANSWERS_MAX) : PROMPT_ANSWERS;
    this.#isStandingIn = true;
    this.resume();
  }

  end(): void {
    if (!this.#isStandingIn) return;
    this.#isStandingIn = false;
    this.#endedAtMs = this.#parts.clock.now();
    this.#prompt = 0;
    this.#timer?.cancel();
    this.#timer = this.#awaited = undefined;
  }

  /** Call it when there may be other replicas again. */
  resume(): void {
    if (this.#isStandingIn && this.#timer === undefined && this.#parts.others().length > 0) this.#probeAfter(PROBE_MS);
  }

  onAnswer({ replica, serial }: Answer): void {
    if (replica !== this.#candidate || serial < (this.#awaited ?? Infinity)) return;
    this.#prompt++;
    this.#probeAfter(PROBE_MS);
    if (this.isRelieved) this.#parts.onRelieved();
  }

  /** The pause varies, because a steady one could always hit the gap between two tasks. */
  #probeAfter(meanMs: number): void {
    this.#awaited = undefined;
    this.#setTimer(meanMs / 2 + randomBelow(this.#parts.random, meanMs), this.#probe);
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
    // A probe that the log has lost says nothing about the replica.
    this.#setTimer(PAUSE_MS, this.#probe);
  };

  readonly #onLate = (): void => {
    this.#prompt = Math.max(0, this.#prompt - PROMPT_ANSWERS);
    this.#probeAfter(PAUSE_MS);
  };

  #setTimer(delayMs: number, task: () => void): void {
    this.#timer?.cancel();
    this.#timer = this.#parts.clock.setTimer(delayMs, task);
    this.#timer.unref?.();
  }
}
