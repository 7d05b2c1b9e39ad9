/**
 * Measures how long the ensemble has no leader although it could have one: from the moment at which
 * a quorum of servers is healthy and mutually connected until a leader serves. Nothing that the
 * other servers do makes a longer time right. If a leader crashes, the time begins anew, even if it
 * was only elected: each silent crash takes syncLimit to detect, whatever the protocol.
 */
import type { VirtualClock } from '@quorate/ports';
import { type Config, type Effect, hasQuorum, type Sid } from '@quorate/zab';
import type { Verdict } from '../check/verdict.js';
import type { SimNetwork } from '../world/sim-network.js';
import { hostOf } from '../world/sim-transport.js';
import type { Machine, SimEnsemble } from './sim-ensemble.js';

/** The longest outage that is allowed. */
export const OUTAGE_TICKS_MAX = 10;
/** How many looks a tick has. */
const LOOKS_PER_TICK = 4;

export class Availability {
  readonly #tickTimeMs: number;
  readonly #clock: VirtualClock;
  readonly #network: SimNetwork;
  readonly #ensemble: SimEnsemble<Machine>;
  readonly #verdict: Verdict;
  /** Every quorum that is none any more if one of its servers is taken away. */
  readonly #quorums: readonly (readonly Sid[])[];
  /** Since when the disk and the clock of each server have been as they should be, as far as was seen. */
  readonly #soundSince = new Map<Sid, number>();
  #lastServedAt = 0;
  /** The process of each server that considers itself the leader. */
  readonly #elected = new Map<Sid, unknown>();
  #leaderCrashedAt = 0;
  #isOut = false;
  /** Since when the ensemble could serve; undefined if it could not at the last look. */
  #couldServeSince: number | undefined;
  readonly #outages: number[] = [];

  constructor(options: {
    readonly tickTimeMs: number;
    readonly clock: VirtualClock;
    readonly network: SimNetwork;
    readonly ensemble: SimEnsemble<Machine>;
    readonly verdict: Verdict;
  }) {
    this.#tickTimeMs = options.tickTimeMs;
    this.#clock = options.clock;
    this.#network = options.network;
    this.#ensemble = options.ensemble;
    this.#verdict = options.verdict;
    this.#quorums = smallestQuorums(options.ensemble.config);
  }

  /** The outages that have ended, each in ticks. */
  get outages(): readonly number[] {
    return this.#outages;
  }

  /** Looks from now on, several times in each tick. */
  start(): void {
    this.#look();
    this.#clock.setTimer(this.#tickTimeMs / LOOKS_PER_TICK, () => this.start());
  }

  /** Notices a leader that begins to serve: the next look may come after its crash. */
  onEffect(sid: Sid, effect: Effect): void {
    if (effect.type !== 'status') return;
    this.#noteCrashedLeaders();
    if (effect.status.state !== 'LEADING') return void this.#elected.delete(sid);
    this.#elected.set(sid, this.#ensemble.process(sid));
    if (effect.status.serving) this.#noteService();
  }

  #noteCrashedLeaders(): void {
    for (const [sid, running] of this.#elected) {
      if (this.#ensemble.process(sid) === running) continue;
      this.#elected.delete(sid);
      this.#leaderCrashedAt = this.#clock.now();
    }
  }

  #noteService(): void {
    const now = this.#clock.now();
    if (this.#isOut && this.#couldServeSince !== undefined) this.#outages.push((now - this.#couldServeSince) / this.#tickTimeMs);
    this.#isOut = false;
    this.#lastServedAt = now;
  }

  #look(): void {
    const now = this.#clock.now();
    for (const sid of this.#ensemble.config.voters) {
      if (!this.#ensemble.isSound(sid)) this.#soundSince.delete(sid);
      else if (!this.#soundSince.has(sid)) this.#soundSince.set(sid, now);
    }
    this.#noteCrashedLeaders();
    if (this.#serves()) return this.#noteService();
    this.#isOut = true;
    const healthySince = Math.min(...this.#quorums.map((quorum) => this.#healthySince(quorum)));
    this.#couldServeSince =
      healthySince === Number.POSITIVE_INFINITY ? undefined : Math.max(healthySince, this.#lastServedAt, this.#leaderCrashedAt);
    if (this.#couldServeSince === undefined) return;
    const ticks = (now - this.#couldServeSince) / this.#tickTimeMs;
    if (ticks > OUTAGE_TICKS_MAX)
      this.#verdict.fail('Availability', `a quorum is healthy and connected, and nobody has served for ${ticks.toFixed(1)} ticks`);
  }

  /** Whether a leader serves with a quorum that it reaches. */
  #serves(): boolean {
    const { leader, config } = this.#ensemble;
    if (leader === undefined) return false;
    const epoch = this.#ensemble.machine(leader)?.status.epoch;
    return hasQuorum(config, (sid) => {
      const status = this.#ensemble.machine(sid)?.status;
      if (status?.serving !== true || status.epoch !== epoch || this.#ensemble.isPaused(sid)) return false;
      return sid === leader || (this.#isConnected(leader, sid) && this.#isConnected(sid, leader));
    });
  }

  #isConnected(from: Sid, to: Sid): boolean {
    return !this.#network.link(hostOf(from), hostOf(to)).isCut;
  }

  /** Since when each of these servers has been healthy and has reached each other one; infinite if one is not, or does not. */
  #healthySince(quorum: readonly Sid[]): number {
    let since = 0;
    for (const sid of quorum) {
      since = Math.max(since, this.#soundSince.get(sid) ?? Number.POSITIVE_INFINITY);
      since = Math.max(since, this.#ensemble.process(sid)?.runsSince ?? Number.POSITIVE_INFINITY);
      for (const other of quorum)
        if (other !== sid) since = Math.max(since, this.#network.link(hostOf(sid), hostOf(other)).worksSince ?? Number.POSITIVE_INFINITY);
    }
    return since;
  }
}

function smallestQuorums(config: Config): (readonly Sid[])[] {
  const { voters } = config;
  const quorums: Sid[][] = [];
  for (let members = 1; members < 2 ** voters.length; members++) {
    const quorum = voters.filter((_, i) => (members & (1 << i)) !== 0);
    const isQuorumWithout = (absent: Sid | undefined): boolean => hasQuorum(config, (sid) => sid !== absent && quorum.includes(sid));
    if (isQuorumWithout(undefined) && !quorum.some(isQuorumWithout)) quorums.push(quorum);
  }
  return quorums;
}
