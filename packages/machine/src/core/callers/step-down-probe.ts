/**
 * Decides when a *stand-in* is no longer needed (docs/decisions/services.md#callers). A stand-in is
 * a process that normally only calls a state machine, but has loaded a replica of its own because
 * no other replica answered in time. Stepping down frees that replica's memory.
 *
 * That another replica exists is not enough, because its event loop may be busy with a long task.
 * So the stand-in picks one, the *candidate*, and sends it empty requests through the log: the
 * *probes*. An answer is *prompt* if it comes within the grace period that an ordinary call gets.
 * Prompt answers raise the candidate's score, and late ones lower it. At a score of 0 the candidate
 * is drawn anew, and at the needed score the stand-in may step down. Without another replica, no
 * probe is sent.
 *
 * A wrong decision loses no data. Stepping down too early delays calls until the state is loaded
 * again, and stepping down too late holds memory.
 *
 * Invariants, which packages/machine/test/step-down-probe.test.ts checks after each step of random
 * histories, by `invariants()`:
 *
 * - A process that does not stand in has no timer, awaits no probe, and has a score of 0. So each
 *   period as a stand-in needs evidence of its own.
 * - The score is never negative. A positive score or an awaited probe has a candidate.
 * - The needed score is between `PROMPT_ANSWERS` and `RELAPSE_MS / PROBE_MS`.
 *
 * The three constants are judgements. The option `standIn` states the times that they give.
 */
import { type Clock, pick, type Random, randomBelow, type Timer } from '@quorate/ports/internal';
import { assert } from '@quorate/protocol/internal';
import type { Answer } from './messages.js';

/**
 * The mean pause between two probes. A probe and its answer each cost a write, so a shorter pause
 * puts more load on the servers, and watches the candidate for a shorter time. A longer pause keeps
 * the stand-in's memory in use for longer.
 */
const PROBE_MS = 1_000;

/**
 * The score at which a stand-in steps down, unless it has relapsed: about 10 s of prompt answers. A
 * late answer subtracts as much, so the first time they must come in a row. A higher needed score
 * survives a rare late answer.
 *
 * A replica that is busy half of the time passes ten independent probes once in a thousand tries.
 * With a smaller value, it would soon pass by luck. With a larger one, a healthy replica with
 * occasional pauses might never pass.
 */
const PROMPT_ANSWERS = 10;

/**
 * The time after stepping down within which standing in again is a *relapse*. Each relapse doubles
 * the needed score, as an exponential back-off, until the probes take about this long themselves.
 *
 * With a smaller value, a worker that is busy every few minutes would make this process load and
 * drop the state each time. With a larger one, unrelated incidents would count as relapses, and the
 * memory could stay in use for that long after the last of them.
 */
const RELAPSE_MS = 600_000;

interface StepDownProbeParts {
  readonly clock: Clock;
  readonly random: Random;
  /** Returns the replicas of other processes; none while the log is out of reach. */
  others(): readonly string[];
  /**
   * Appends a probe to the log, and returns the serial number of that request. Once the log has the
   * probe, `onAppended` is called with the time that the replica has for its answer.
   */
  probe(replica: string, onAppended: (graceMs: number) => void): number;
  /** Reports that `hasPassed` is true. */
  onPassed(): void;
}

export class StepDownProbe {
  readonly #parts: StepDownProbeParts;
  #isStandingIn = false;
  /** The time at which this process last ceased to stand in. */
  #endedAtMs = -Infinity;
  /** The score at which the stand-in may step down. */
  #needed = PROMPT_ANSWERS;
  /** The replica that gets the probes. */
  #candidate: string | undefined;
  /** The candidate's score: its prompt answers, less the penalties for late ones. */
  #prompt = 0;
  /** The serial number of the unanswered probe. Only one probe is awaited at a time. */
  #awaited: number | undefined;
  /**
   * The deadline of the awaited probe, or else the pause before the next probe. No deadline runs
   * while the probe is being appended, because a slow log is not the candidate's fault.
   */
  #timer: Timer | undefined;

  constructor(parts: StepDownProbeParts) {
    this.#parts = parts;
  }

  /** True if the candidate has reached the needed score, and is still there. */
  get hasPassed(): boolean {
    return this.#prompt >= this.#needed && this.#parts.others().some((replica) => replica === this.#candidate);
  }

  /** Starts probing, because this process has become a stand-in. */
  begin(): void {
    const isRelapse = this.#parts.clock.now() - this.#endedAtMs < RELAPSE_MS;
    this.#needed = isRelapse ? Math.min(2 * this.#needed, RELAPSE_MS / PROBE_MS) : PROMPT_ANSWERS;
    this.#isStandingIn = true;
    this.resume();
  }

  /** Stops probing and forgets the score, because this process is no longer a stand-in. */
  end(): void {
    if (!this.#isStandingIn) return;
    this.#isStandingIn = false;
    this.#endedAtMs = this.#parts.clock.now();
    this.#prompt = 0;
    this.suspend();
  }

  /**
   * Stops probing until `resume`, and keeps the score. The awaited probe does not count as late,
   * because the log may have lost it.
   */
  suspend(): void {
    this.#timer?.cancel();
    this.#timer = this.#awaited = undefined;
  }

  /** Schedules a probe, unless one is under way. Call it when there may be other replicas again. */
  resume(): void {
    const isProbing = this.#timer !== undefined || this.#awaited !== undefined;
    if (this.#isStandingIn && !isProbing && this.#parts.others().length > 0) this.#probeLater();
  }

  /** Counts the candidate's answer to the awaited probe, or to a later request, as prompt. */
  onAnswer({ replica, serial }: Answer): void {
    if (replica !== this.#candidate || serial < (this.#awaited ?? Infinity)) return;
    this.#prompt++;
    this.#probeLater();
    if (this.hasPassed) this.#parts.onPassed();
  }

  /**
   * Schedules the next probe after 0.5 to 1.5 times `PROBE_MS`. Without that jitter, every probe
   * could fall into the gap between two tasks of a busy worker.
   */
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

  /** Asserts the invariants. Only tests call this. */
  invariants(): void {
    const isBlank = this.#awaited === undefined && this.#prompt === 0;
    assert(this.#isStandingIn || (isBlank && this.#timer === undefined), 'only a stand-in probes and keeps a score');
    assert(this.#prompt >= 0, 'the score is never negative');
    assert(isBlank || this.#candidate !== undefined, 'a score or a probe has a candidate');
    assert(this.#needed >= PROMPT_ANSWERS && this.#needed <= RELAPSE_MS / PROBE_MS, 'the needed score is bounded');
  }
}
