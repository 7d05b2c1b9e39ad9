/**
 * The context in which one random fault is drawn. A fault looks at the world, draws plain values,
 * and passes them to the injector. It draws each value when it is due, so that it can aim at the
 * leader of that moment.
 *
 * Each fault has its own random stream, so shrinking can remove it without changing the others.
 */

import type { Random } from '@quorate/ports';
import type { Sid } from '@quorate/zab';
import type { Condition } from '../../check/sometimes.js';
import type { SimWorld } from '../../sim-world.js';
import { chance, millis, pick } from '../../world/random-streams.js';
import type { ServerDisk } from '../../world/server-disk.js';
import { bothWays, type Route } from '../../world/sim-network.js';
import { type InstantFault, injectFault, type LastingFault } from '../inject-fault.js';
import type { Failpoints } from './failpoints.js';

/** The facts about a run that decide which faults it can take. */
export interface FaultPolicy {
  /** True if a disk is lost only while a quorum of other servers can restore its contents. */
  readonly losesOnlyRestorableDisks: boolean;
  /** The hosts of clients. */
  readonly clients: readonly string[];
  /** Returns true if a quorum of other servers has all of this server's txns and promises. */
  readonly isReplaceable: (sid: Sid) => boolean;
  /** Returns the version of the configuration, unless it is changing or this disk is behind. */
  readonly settledVersion?: (sid: Sid) => number | undefined;
}

/** The ensemble without the methods that only the injector may call. */
type EnsembleView = Omit<
  SimWorld['ensemble'],
  'crash' | 'start' | 'heal' | 'healChannels' | 'restoreAll' | 'retire' | 'recall' | 'reinstall' | 'setNeverLead' | 'clock' | 'disk'
> & {
  disk(sid: Sid): Pick<ServerDisk, 'entries' | 'hasSnapshot' | 'remember'>;
};

interface FaultOrigin {
  readonly random: Random;
  /** The number of the fault, as shown in the trace. */
  readonly number: number;
  readonly failpoints: Failpoints;
  /** Returns true once the fault phase has ended, which cancels this fault's remaining steps. */
  readonly isOver: () => boolean;
}

export class FaultContext {
  readonly policy: FaultPolicy;
  readonly network: Pick<SimWorld['network'], 'hasStream'>;
  readonly ensemble: EnsembleView;
  readonly sids: readonly Sid[];
  readonly random: Random;
  readonly failpoints: Failpoints;
  readonly isOver: () => boolean;
  readonly #world: SimWorld;
  readonly #number: number;

  constructor(world: SimWorld, policy: FaultPolicy, origin: FaultOrigin) {
    this.policy = policy;
    this.network = world.network;
    this.ensemble = world.ensemble;
    this.sids = world.ensemble.sids;
    this.random = origin.random;
    this.failpoints = origin.failpoints;
    this.isOver = origin.isOver;
    this.#world = world;
    this.#number = origin.number;
  }

  /** Picks a server, with a bias towards the leader. */
  victim(): Sid {
    const { leader } = this.ensemble;
    return leader !== undefined && chance(this.random, 300) ? leader : pick(this.random, this.sids);
  }

  othersThan(...some: readonly Sid[]): Sid[] {
    return this.sids.filter((other) => !some.includes(other));
  }

  /** Draws the length of an outage, which is usually short. */
  outageMs(): number {
    return chance(this.random, 600) ? millis(this.random, 20, 800) : millis(this.random, 500, 6000);
  }

  /** Returns true if this disk may be lost, which normally needs a quorum of other intact disks. */
  canLose(sid: Sid): boolean {
    return !this.policy.losesOnlyRestorableDisks || this.ensemble.canRestore(sid);
  }

  inject(fault: InstantFault): void {
    injectFault(this.#world, fault);
  }

  /** Begins a fault, which ends after `forMs` or when the returned function is called. */
  begin(fault: LastingFault, forMs?: number): () => void {
    const end = injectFault(this.#world, fault, this.random);
    if (forMs !== undefined) this.later(forMs, end);
    return end;
  }

  /** Crashes a server unless it is down. With `downMs`, restarts it after that time. */
  crash(server: Sid, downMs?: number): void {
    if (this.ensemble.isUp(server)) {
      this.note(`S${server} crashes`);
      this.seen('crash');
      if (this.ensemble.leader === server) this.seen('crash of a serving leader');
      this.begin({ type: 'crash', server });
    }
    if (downMs !== undefined) this.restartAfter(downMs, server);
  }

  restart(server: Sid): void {
    if (this.ensemble.isUp(server) || !this.ensemble.inService.includes(server)) return;
    this.note(`S${server} restarts`);
    this.inject({ type: 'start', server });
  }

  restartAfter(ms: number, server: Sid): void {
    this.later(ms, () => this.restart(server));
  }

  /** Cuts links for a while. */
  cut(routes: readonly Route[], text: string, forMs = this.outageMs()): void {
    this.note(text);
    const mend = this.begin({ type: 'cutLinks', routes, resets: true });
    this.later(forMs, () => {
      this.note(`mended: ${text}`);
      mend();
    });
  }

  /** Cuts some servers off from all others for a while. */
  isolate(some: readonly Sid[], text: string, forMs?: number): void {
    this.cut(bothWays(some, this.othersThan(...some)), text, forMs);
  }

  seen(condition: Condition): void {
    this.#world.sometimes.note(condition);
  }

  note(text: string): void {
    this.#world.trace.note(0, this.#number, () => `** ${text} (fault ${this.#number})`);
  }

  later(ms: number, task: () => void): void {
    this.#world.clock.setTimer(ms, () => {
      if (!this.isOver()) task();
    });
  }
}
