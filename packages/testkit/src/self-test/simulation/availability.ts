/**
 * Measures avoidable outages. An outage lasts from the moment when a quorum is healthy and fully
 * connected until a leader serves. The other servers must not prolong it, whatever they do. The
 * measurement restarts if a leader crashes, even one that has not served yet, because any protocol
 * needs syncLimit to detect a silent crash. During a change of the members, a quorum of both
 * configurations must be healthy.
 */

import { type Config, type Effect, hasQuorum, type Sid } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';
import type { Link } from '../../world/link.js';
import { hostOf } from '../../world/sim-network.js';
import { outageTicksMax } from './outage-limit.js';

const SAMPLES_PER_TICK = 4;

export class Availability {
  readonly #world: SimWorld;
  /** The minimal quorums, from which no server can be removed. */
  #quorums: readonly (readonly Sid[])[] = [];
  /** The versions of the configurations behind `#quorums`, and the time since which they count. */
  #required = { versions: '', since: 0 };
  /** The time of the first sample since which each server's disk and clock have been healthy. */
  readonly #soundSince = new Map<Sid, number>();
  #lastServedAt = 0;
  /** The process of each server that considers itself the leader. */
  readonly #elected = new Map<Sid, unknown>();
  #leaderCrashedAt = 0;
  /** True if a leader has sent a snapshot during this outage. */
  #sawSnapshot = false;
  #inOutage = false;
  /** The time since which the ensemble could have served, as of the last sample. */
  #couldServeSince: number | undefined;
  /** The outages that have ended, each in ticks. */
  readonly outages: number[] = [];

  constructor(world: SimWorld) {
    this.#world = world;
  }

  /** Starts sampling the ensemble several times per tick. */
  start(): void {
    this.#takeSample();
    this.#world.clock.setTimer(this.#world.knobs.tickTimeMs / SAMPLES_PER_TICK, () => this.start());
  }

  /** Notices a leader that begins to serve, because it may crash before the next sample. */
  onEffect(sid: Sid, effect: Effect): void {
    if (effect.type === 'sendToLearner' && effect.message.type === 'SNAP') this.#sawSnapshot = true;
    if (effect.type !== 'status') return;
    this.#noteCrashedLeaders();
    if (effect.status.state !== 'LEADING') return void this.#elected.delete(sid);
    this.#elected.set(sid, this.#world.ensemble.process(sid));
    if (effect.status.serving) this.#noteService();
  }

  #noteCrashedLeaders(): void {
    for (const [sid, running] of this.#elected) {
      if (this.#world.ensemble.process(sid) === running) continue;
      this.#elected.delete(sid);
      this.#leaderCrashedAt = this.#world.clock.now();
    }
  }

  #noteService(): void {
    const now = this.#world.clock.now();
    if (this.#inOutage && this.#couldServeSince !== undefined)
      this.outages.push((now - this.#couldServeSince) / this.#world.knobs.tickTimeMs);
    this.#inOutage = false;
    this.#sawSnapshot = false;
    this.#lastServedAt = now;
  }

  #takeSample(): void {
    const now = this.#world.clock.now();
    for (const sid of this.#world.ensemble.sids) {
      if (!this.#world.ensemble.isSound(sid)) this.#soundSince.delete(sid);
      else if (!this.#soundSince.has(sid)) this.#soundSince.set(sid, now);
    }
    this.#noteCrashedLeaders();
    if (this.#serves()) return this.#noteService();
    this.#inOutage = true;
    this.#updateQuorums();
    const healthySince = Math.min(...this.#quorums.map((quorum) => this.#healthySince(quorum)));
    this.#couldServeSince =
      healthySince === Number.POSITIVE_INFINITY ? undefined : Math.max(healthySince, this.#lastServedAt, this.#leaderCrashedAt);
    if (this.#couldServeSince === undefined) return;
    const ticks = (now - this.#couldServeSince) / this.#world.knobs.tickTimeMs;
    const limit = this.#ticksMax;
    if (ticks > limit)
      this.#world.verdict.fail(
        'Availability',
        `no leader has served for ${ticks.toFixed(1)} ticks although a quorum of servers is healthy and connected; the timers explain ${limit.toFixed(1)}`,
      );
  }

  get #ticksMax(): number {
    const { initLimit, syncLimit } = this.#world.knobs;
    const voters = new Set(this.#world.ensemble.required.flatMap((config) => config.voters));
    const outsiders = voters.size - Math.min(...this.#quorums.map(({ length }) => length));
    return outageTicksMax({ initLimit, syncLimit, outsiders, sendsSnapshot: this.#sawSnapshot });
  }

  #updateQuorums(): void {
    const { required } = this.#world.ensemble;
    const versions = String(required.map(({ version }) => version));
    if (versions === this.#required.versions) return;
    this.#required = { versions, since: this.#world.clock.now() };
    this.#quorums = smallestQuorums(required);
  }

  /** Returns true if a leader serves and is connected to a serving quorum. */
  #serves(): boolean {
    const { ensemble } = this.#world;
    const { leader, config } = ensemble;
    if (leader === undefined) return false;
    const epoch = ensemble.server(leader)?.status.epoch;
    return hasQuorum(config, (sid) => {
      const status = ensemble.server(sid)?.status;
      if (status?.serving !== true || status.epoch !== epoch || ensemble.isPaused(sid)) return false;
      return sid === leader || !(this.#link(leader, sid).isCut || this.#link(sid, leader).isCut);
    });
  }

  #link(from: Sid, to: Sid): Link {
    return this.#world.network.link(hostOf(from), hostOf(to));
  }

  /** Returns since when these servers have been healthy and fully connected, or Infinity. */
  #healthySince(quorum: readonly Sid[]): number {
    let { since } = this.#required;
    for (const sid of quorum) {
      since = Math.max(since, this.#soundSince.get(sid) ?? Number.POSITIVE_INFINITY);
      since = Math.max(since, this.#world.ensemble.process(sid)?.runsSince ?? Number.POSITIVE_INFINITY);
      for (const other of quorum) if (other !== sid) since = Math.max(since, this.#link(sid, other).worksSince ?? Number.POSITIVE_INFINITY);
    }
    return since;
  }
}

function smallestQuorums(configs: readonly Config[]): (readonly Sid[])[] {
  const voters = [...new Set(configs.flatMap((config) => config.voters))];
  const quorums: Sid[][] = [];
  for (let members = 1; members < 2 ** voters.length; members++) {
    const quorum = voters.filter((_, i) => (members & (1 << i)) !== 0);
    const isQuorumWithout = (absent: Sid | undefined): boolean =>
      configs.every((config) => hasQuorum(config, (sid) => sid !== absent && quorum.includes(sid)));
    if (isQuorumWithout(undefined) && !quorum.some(isQuorumWithout)) quorums.push(quorum);
  }
  return quorums;
}
