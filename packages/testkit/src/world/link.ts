/** One direction between two hosts: its latency, its cuts, and the traffic that a cut holds up. */
import type { Random, VirtualClock } from '@quorate/ports';
import { chance, millis } from './random-streams.js';

/** The current network conditions. All links share one object, so they can be healed together. */
export interface LinkConditions {
  readonly latencyMinMs: number;
  readonly latencyMaxMs: number;
  /** The share of messages that take up to thirty times as long, per thousand. */
  latencySpikePermille: number;
  /** The shares of datagrams that are lost, duplicated or very late, per thousand. */
  datagramLossPermille: number;
  datagramCopyPermille: number;
  datagramLatePermille: number;
}

/** The ways in which a link can be bad although it is not cut. */
export interface LinkDefect {
  /** The latency that distance adds. */
  readonly delayMs?: number;
  /** The bandwidth of each stream. */
  readonly bytesPerMs?: number;
  /** The size above which a message vanishes. As in TCP, it holds up the rest of its stream. */
  readonly messageBytesMax?: number;
  /** True if a firewall drops new streams. Open streams and datagrams pass. */
  readonly dropsDials?: boolean;
  /** True if new streams are refused at once, as by a closed port. */
  readonly refusesDials?: boolean;
  /** True if all streams are held up, while datagrams pass. */
  readonly blocksStreams?: boolean;
  /** True if all datagrams are lost, while streams pass. */
  readonly dropsDatagrams?: boolean;
}

/** The highest share of lost or late datagrams at which a link counts as healthy. */
const LOST_PERMILLE_MAX = 100;

export class Link {
  readonly from: string;
  readonly to: string;
  readonly clock: VirtualClock;
  readonly #random: Random;
  readonly #conditions: LinkConditions;
  /** The number of faults that currently cut this direction. */
  #cuts = 0;
  /** The factor on the normal latency. */
  slowness = 1;
  #defect: LinkDefect | undefined;
  /** The time at which the link was last restored or had a connection reset. */
  #disturbedAt = 0;
  /** The time at which the last delayed message arrives. */
  #lateUntil = 0;
  /** The callbacks to run when the link is restored. */
  readonly #blocked: (() => void)[] = [];

  constructor(ends: { readonly from: string; readonly to: string }, clock: VirtualClock, random: Random, conditions: LinkConditions) {
    this.from = ends.from;
    this.to = ends.to;
    this.clock = clock;
    this.#random = random;
    this.#conditions = conditions;
  }

  get isCut(): boolean {
    return this.#cuts > 0;
  }

  /** The time since which this link has been healthy, or undefined if it is not. */
  get worksSince(): number | undefined {
    const { datagramLossPermille, datagramLatePermille } = this.#conditions;
    const loses = datagramLossPermille + datagramLatePermille > LOST_PERMILLE_MAX;
    return this.isCut || this.slowness !== 1 || this.#defect !== undefined || loses ? undefined : this.#disturbedAt;
  }

  /** Records a disruption, such as a connection reset. */
  disturb(): void {
    this.#disturbedAt = this.clock.now();
  }

  drawLatencyMs(): number {
    const { latencyMinMs, latencyMaxMs, latencySpikePermille } = this.#conditions;
    let latency = millis(this.#random, latencyMinMs, latencyMaxMs);
    if (chance(this.#random, latencySpikePermille)) latency *= millis(this.#random, 2, 30);
    latency = latency * this.slowness + (this.#defect?.delayMs ?? 0);
    if (latency > latencyMaxMs) this.noteLate(this.clock.now() + latency);
    return latency;
  }

  /** Records that a fault delays a message until this time. */
  noteLate(until: number): void {
    this.#lateUntil = Math.max(this.#lateUntil, until);
  }

  /** True while a delayed message is in flight. It holds up the later ones on its connection. */
  get isLate(): boolean {
    return this.clock.now() < this.#lateUntil;
  }

  cut(): void {
    this.#cuts++;
  }

  mend(): void {
    if (this.#cuts === 0) return;
    this.#cuts--;
    this.#release();
  }

  get defect(): LinkDefect | undefined {
    return this.#defect;
  }

  set defect(defect: LinkDefect | undefined) {
    this.#defect = defect;
    this.#release();
  }

  #release(): void {
    if (this.isCut) return;
    this.disturb();
    for (const goOn of this.#blocked.splice(0)) goOn();
  }

  whenMended(goOn: () => void): void {
    this.#blocked.push(goOn);
  }
}
