/**
 * Decides which replica is to answer a caller, and whether the replicas are too slow for it.
 *
 * A caller stays with one replica. If that is late, it asks all, and stays with the fastest.
 * Lateness is counted in steps of a timer, and only for requests that the log has. So neither an
 * outage nor a pause of this process is held against the replicas.
 */
import type { Clock, Random, Timer } from '@quorate/ports';
import { type Answer, EVERYBODY } from './messages.js';

const STEP_MS = 50;
/** The silence after which all replicas are asked. */
const ASK_ALL_MS = 200;
/** The lateness that is worth one more answer. A request to all costs a write for each replica. */
const ANSWER_MS = 100;
/** The share of the time in which answers may be late for ever. */
const TOLERATED_SHARE = 0.1;
/** A caller waits 1 ms longer for each 16 KiB of state, because loads and snapshots take time. */
const STATE_BYTES_PER_MS = 16 * 1024;

const GRACE_MS_MIN = 30;
const GRACE_MS_MAX = 500;
/** A replica reads the entry and writes the answer, and the caller reads that. One is spare. */
const GRACE_ROUND_TRIPS = 4;
const ENTRY_BYTES_PER_MS = 1024;

/** The waits after which a caller wants a replica of its own, if the state is small. */
export interface StandInThresholds {
  /** The time without any answer. */
  readonly silenceMs: number;
  /**
   * The sum of the delays, and the part that each replica adds to it. If many are slow at once, the
   * cause is likely an overload, which one more would add to.
   */
  readonly delayMs: number;
  readonly delayMsPerReplica: number;
}

export const BEFORE_STANDING_IN: StandInThresholds = { silenceMs: 400, delayMs: 1_000, delayMsPerReplica: 500 };
export const BEFORE_STAYING: StandInThresholds = { silenceMs: Infinity, delayMs: 0, delayMsPerReplica: 2_000 };

/** Returns the time after an append in which a replica that has nothing else to do answers. */
export function graceOf(appendMs: number, entryBytes: number): number {
  return Math.min(GRACE_MS_MAX, GRACE_MS_MIN + GRACE_ROUND_TRIPS * appendMs + entryBytes / ENTRY_BYTES_PER_MS);
}

interface RoutingParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly thresholds: StandInThresholds;
  isWaiting(): boolean;
  /** Reports a step of lateness. @param asksAgain true if it is time for another request. */
  onLate(asksAgain: boolean): void;
}

export class Routing {
  /** The replicas that can answer; undefined until they have been listed. */
  replicas: readonly string[] | undefined;
  /** The replica of this process. While there is one, no other is addressed. */
  own: string | undefined;
  /** The serial of the newest request with an answer. */
  heard = 0;
  /** The size of the state, as it was last told. */
  stateBytes = 0;
  readonly #parts: RoutingParts;
  #chosen = EVERYBODY;
  /** The newest request that the log has. */
  #appended = { serial: 0, graceMs: 0 };
  /** The request whose answer is being timed. */
  #timed: { readonly serial: number; timer: Timer } | undefined;
  /** The lateness of that request, of the recent ones, and of those since all were asked. */
  #silenceMs = 0;
  #delayMs = 0;
  #unaskedMs = Infinity;
  #answeredAtMs = 0;

  constructor(parts: RoutingParts) {
    this.#parts = parts;
  }

  get addressee(): string {
    return this.own ?? this.#chosen;
  }

  get hasReplicas(): boolean {
    return this.own !== undefined || this.#count > 0;
  }

  /** True if there is no replica, or if their answers have ceased or stay slow. */
  get needsReplica(): boolean {
    if (this.replicas === undefined) return false;
    const { silenceMs, delayMs, delayMsPerReplica } = this.#parts.thresholds;
    const overdueMs = Math.max(this.#silenceMs - silenceMs, this.#delayMs - delayMs - this.#count * delayMsPerReplica);
    return this.#count === 0 || overdueMs >= Math.floor(this.stateBytes / STATE_BYTES_PER_MS);
  }

  /** Returns true if there is a new addressee. */
  onReplicas(replicas: readonly string[]): boolean {
    const isLate = this.#silenceMs > 0 && this.#count > 0;
    const hasNewcomer = replicas.some((name) => this.replicas?.includes(name) !== true);
    this.replicas = replicas;
    if (hasNewcomer) this.resetLateness();
    if (replicas.includes(this.#chosen) || (isLate && this.#chosen === EVERYBODY)) return false;
    this.#chosen = replicas[this.#parts.random.uint32() % replicas.length] ?? EVERYBODY;
    return this.own === undefined;
  }

  /** Forgets the silence and the delay that have been measured so far. */
  resetLateness(): void {
    this.#silenceMs = this.#delayMs = 0;
    this.#unaskedMs = Infinity;
  }

  /** Stops waiting for the answers to the requests so far. */
  stopTiming(): void {
    this.#timed?.timer.cancel();
    this.#timed = undefined;
    this.#silenceMs = 0;
  }

  onAppended(serial: number, graceMs: number): void {
    this.#appended = { serial, graceMs };
    this.#timeNewest();
  }

  onAnswer({ replica, serial }: Answer): void {
    const nowMs = this.#parts.clock.now();
    this.heard = Math.max(this.heard, serial);
    if (serial < (this.#timed?.serial ?? 0)) return;
    const promptMs = this.#silenceMs > 0 ? 0 : nowMs - this.#answeredAtMs;
    this.#delayMs = Math.max(0, this.#delayMs - TOLERATED_SHARE * promptMs);
    this.#answeredAtMs = nowMs;
    if (this.#chosen === EVERYBODY) this.#chosen = replica;
    this.stopTiming();
    this.#timeNewest();
  }

  get #count(): number {
    return this.replicas?.length ?? 0;
  }

  #timeNewest(): void {
    const { serial, graceMs } = this.#appended;
    if (serial > this.heard) this.#timed ??= { serial, timer: this.#parts.clock.setTimer(graceMs, this.#step) };
  }

  readonly #step = (): void => {
    const { clock, isWaiting, onLate } = this.#parts;
    if (this.#timed === undefined || !isWaiting() || !this.hasReplicas) return this.stopTiming();
    this.#timed.timer = clock.setTimer(STEP_MS, this.#step);
    // Cap the accumulated delay, because it decays at a tenth of real time.
    if (!this.needsReplica) this.#delayMs += STEP_MS;
    this.#silenceMs += STEP_MS;
    this.#unaskedMs += STEP_MS;
    const hasChoice = this.own === undefined && this.#chosen !== EVERYBODY && this.#count > 1;
    const asksAll = this.#silenceMs === ASK_ALL_MS || (hasChoice && this.#unaskedMs >= this.#count * ANSWER_MS);
    if (asksAll) {
      this.#chosen = EVERYBODY;
      this.#unaskedMs = 0;
    }
    onLate(asksAll);
  };
}
