/**
 * The context of one fault: its access to servers, links, disks and clocks. Each fault has its own
 * random stream, so shrinking can remove a fault without changing the others.
 */
import type { Random, VirtualClock } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import type { Machine, SimEnsemble } from '../simulation/sim-ensemble.js';
import type { Condition, Sometimes } from '../simulation/sometimes.js';
import type { Trace } from '../trace/trace.js';
import { chance, millis, pick } from '../world/random-streams.js';
import type { SimNetwork } from '../world/sim-network.js';
import { hostOf } from '../world/sim-transport.js';

export type Hosts = readonly (readonly [from: string, to: string])[];

export interface SceneOptions {
  readonly clock: VirtualClock;
  readonly network: SimNetwork;
  readonly ensemble: SimEnsemble<Machine>;
  readonly trace: Trace;
  readonly sometimes: Sometimes;
  /** True if a disk is lost only while a quorum of other servers can restore its contents. */
  readonly losesOnlyRestorableDisks: boolean;
  /** The hosts of clients. */
  readonly clients: readonly string[];
  /** Returns true if a quorum of other servers has all of this server's txns and promises. */
  readonly isReplaceable: (sid: Sid) => boolean;
  /** Returns the version of the configuration, unless it is changing or this disk is behind. */
  readonly settledVersion?: (sid: Sid) => number | undefined;
}

export class Scene {
  readonly random: Random;
  readonly network: SimNetwork;
  readonly ensemble: SimEnsemble<Machine>;
  readonly #options: SceneOptions;
  /** The number of the fault, as shown in the trace. */
  readonly #number: number;
  /** Returns true once the fault phase has ended, which cancels this fault's remaining steps. */
  readonly #isOver: () => boolean;

  constructor(options: SceneOptions, fault: { readonly random: Random; readonly number: number; readonly isOver: () => boolean }) {
    this.#options = options;
    this.random = fault.random;
    this.#number = fault.number;
    this.#isOver = fault.isOver;
    this.network = options.network;
    this.ensemble = options.ensemble;
  }

  get sids(): readonly Sid[] {
    return this.ensemble.sids;
  }

  get isOver(): boolean {
    return this.#isOver();
  }

  /** Picks a server, with a bias towards the leader. */
  victim(): Sid {
    const { leader } = this.ensemble;
    return leader !== undefined && chance(this.random, 300) ? leader : pick(this.random, this.sids);
  }

  othersThan(sid: Sid): Sid[] {
    return this.sids.filter((other) => other !== sid);
  }

  /** Draws the length of an outage, which is usually short. */
  outageMs(): number {
    return chance(this.random, 600) ? millis(this.random, 20, 800) : millis(this.random, 500, 6000);
  }

  crash(sid: Sid): void {
    if (!this.ensemble.isUp(sid)) return;
    this.note(`S${sid} crashes`);
    this.seen('crash');
    if (this.ensemble.leader === sid) this.seen('crash of a serving leader');
    this.ensemble.crash(sid);
  }

  restart(sid: Sid): void {
    if (this.ensemble.isUp(sid) || !this.ensemble.inService.includes(sid)) return;
    this.note(`S${sid} restarts`);
    this.ensemble.start(sid);
  }

  /** Cuts links in the given directions for a while. */
  cut(directions: Hosts, text: string, forMs = this.outageMs()): void {
    this.note(text);
    const mend = this.network.cut(directions, this.random);
    this.later(forMs, () => {
      this.note(`mended: ${text}`);
      mend();
    });
  }

  /** Cuts all clients off from a server permanently. */
  shutOffClients(sid: Sid): void {
    const { clients, network } = this.#options;
    for (const client of clients) {
      network.cutForEver([
        [client, hostOf(sid)],
        [hostOf(sid), client],
      ]);
      network.reset(client, hostOf(sid));
    }
  }

  /** Returns true if this disk may be lost, which normally needs a quorum of other intact disks. */
  canLose(sid: Sid): boolean {
    return !this.#options.losesOnlyRestorableDisks || this.ensemble.isQuorum((other) => other !== sid && this.ensemble.disk(other).counts);
  }

  isReplaceable(sid: Sid): boolean {
    return this.#options.isReplaceable(sid);
  }

  settledVersion(sid: Sid): number | undefined {
    return this.#options.settledVersion?.(sid);
  }

  seen(condition: Condition): void {
    this.#options.sometimes.note(condition);
  }

  note(text: string): void {
    this.#options.trace.note(0, this.#number, () => `** ${text} (fault ${this.#number})`);
  }

  later(ms: number, task: () => void): void {
    this.#options.clock.setTimer(ms, () => {
      if (!this.#isOver()) task();
    });
  }
}

export function pairs(from: readonly Sid[], to: readonly Sid[]): Hosts {
  return from.flatMap((a) => to.map((b) => [hostOf(a), hostOf(b)] as const));
}

export function bothWays(some: readonly Sid[], others: readonly Sid[]): Hosts {
  return [...pairs(some, others), ...pairs(others, some)];
}
