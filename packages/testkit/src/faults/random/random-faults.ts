/**
 * Draws the faults of servers, links and disks from a seed. They begin one after another, may
 * overlap, and are independent of the load.
 *
 * Each fault has its own number and random stream.
 */

import type { Random } from '@quorate/ports';
import type { Effect, Sid } from '@quorate/zab';
import type { SimWorld } from '../../sim-world.js';
import { chance, millis, pick, STREAMS } from '../../world/random-streams.js';
import { failFlush, fillUp, hangFlushes, rollBackDisk, rot, rotMany, slowDisk, wipe, wipeMany } from './disk-faults.js';
import { ALL_STEPS, Failpoints } from './failpoints.js';
import { FaultContext, type FaultPolicy } from './fault-context.js';
import { disturbFounding } from './founding-faults.js';
import {
  blockManyPorts,
  blockPort,
  cutBetweenTwo,
  cutOffUntilLeaderCrashes,
  cutOneWay,
  depose,
  impairLinks,
  leaveBehind,
  leaveBridge,
  partition,
  resetChannels,
  slowDown,
  swizzle,
} from './link-faults.js';
import { breakForEver } from './permanent-faults.js';
import {
  askToHandOver,
  crashAtFailpoint,
  crashLoop,
  crashOne,
  disputeCandidates,
  drift,
  jumpWallClock,
  losePower,
  pauseOne,
  suspend,
} from './process-faults.js';
import { reconfigure } from './reconfiguration.js';
import { enableSome, repeatedByWeight, type Weighted } from './swarm.js';

export interface RandomFaultsOptions extends FaultPolicy {
  /** True to spare clocks and disks, so that no session expires early; false if absent. */
  readonly gentle?: boolean | undefined;
  /** The numbers of the faults to inject; all if absent. */
  readonly only?: ReadonlySet<number> | undefined;
}

type DrawFault = (context: FaultContext) => void;

interface FaultKind extends Weighted<DrawFault> {
  /** True for a fault of clocks or disks, or a defect of links. A gentle run has none of these. */
  readonly isHarsh?: boolean;
}

const KINDS: readonly FaultKind[] = [
  { draw: crashOne, weight: 16 },
  { draw: losePower, weight: 6 },
  { draw: crashLoop, weight: 5 },
  { draw: crashAtFailpoint, weight: 18 },
  { draw: pauseOne, weight: 8 },
  { draw: suspend, weight: 8 },
  { draw: drift, weight: 4, isHarsh: true },
  { draw: jumpWallClock, weight: 2, isHarsh: true },
  { draw: askToHandOver, weight: 8 },
  { draw: partition, weight: 12 },
  { draw: depose, weight: 6, isHarsh: true },
  { draw: leaveBehind, weight: 8 },
  { draw: cutOffUntilLeaderCrashes, weight: 8 },
  { draw: cutOneWay, weight: 10 },
  { draw: cutBetweenTwo, weight: 6 },
  { draw: leaveBridge, weight: 4 },
  { draw: swizzle, weight: 5 },
  { draw: slowDown, weight: 6 },
  { draw: resetChannels, weight: 7 },
  { draw: failFlush, weight: 5, isHarsh: true },
  { draw: fillUp, weight: 4, isHarsh: true },
  { draw: slowDisk, weight: 5, isHarsh: true },
  { draw: wipe, weight: 6, isHarsh: true },
  { draw: rot, weight: 7, isHarsh: true },
  { draw: rollBackDisk, weight: 4, isHarsh: true },
  { draw: impairLinks, weight: 10, isHarsh: true },
];

/** The additional faults for seeds that may lose more disks than the ensemble can tolerate. */
const DISASTERS: readonly FaultKind[] = [
  { draw: wipeMany, weight: 15 },
  { draw: rotMany, weight: 30 },
];

/** The additional faults of short runs. They leave servers running, but in need of each other. */
const SHORT_KINDS: readonly FaultKind[] = [
  { draw: blockPort, weight: 200 },
  { draw: blockManyPorts, weight: 100 },
  { draw: disputeCandidates, weight: 30 },
  { draw: hangFlushes, weight: 200 },
  { draw: wipe, weight: 40 },
  { draw: askToHandOver, weight: 80 },
  { draw: resetChannels, weight: 40 },
];

/** The probability that a seed enables a kind of fault, per thousand. */
const KIND_PERMILLE = 600;

/** The mean time between two requests to change the members. Each seed picks one. */
const CHANGE_EVERY_MS = [250, 700, 700, 2000];

export class RandomFaults {
  readonly #world: SimWorld;
  readonly #options: RandomFaultsOptions;
  readonly #failpoints: Failpoints;
  /** The enabled kinds, each repeated according to its weight. */
  readonly #kinds: readonly DrawFault[];
  #over = false;
  #drawn = 0;
  /** The numbers of the faults that were injected. */
  readonly numbers: number[] = [];

  constructor(world: SimWorld, options: RandomFaultsOptions) {
    this.#world = world;
    this.#options = options;
    this.#failpoints = new Failpoints(world.clock);
    const random = world.streams.stream(STREAMS.serverFaultKinds);
    const all = KINDS.filter(({ isHarsh }) => options.gentle !== true || isHarsh !== true);
    const some = enableSome(random, all, KIND_PERMILLE);
    const extra = world.knobs.short === true ? enableSome(random, SHORT_KINDS, KIND_PERMILLE) : [];
    this.#kinds = repeatedByWeight([...some, ...extra, ...(options.losesOnlyRestorableDisks ? [] : DISASTERS)]);
  }

  start(): void {
    const { streams, knobs } = this.#world;
    if (knobs.founds === true) this.#drawFault(disturbFounding);
    const anyFault: DrawFault = (context) => pick(context.random, this.#kinds)(context);
    const change: DrawFault = (context) => reconfigure(context, () => anyFault(context));
    // Without delays a whole election takes one instant, which no fault at a random time can split.
    const withAmbush: DrawFault = (context) => {
      if (chance(context.random, 400)) context.failpoints.arm(context.random, () => context.later(0, () => anyFault(context)), ALL_STEPS);
      anyFault(context);
    };
    this.#repeat(knobs.short === true ? withAmbush : anyFault, knobs.faultEveryMs, streams.stream(STREAMS.serverFaults));
    const random = streams.stream('changes');
    if (knobs.reconfigures === true) this.#repeat(change, pick(random, CHANGE_EVERY_MS), random);
  }

  #repeat(draw: DrawFault, everyMs: number, random: Random): void {
    this.#world.clock.setTimer(millis(random, everyMs / 8, (everyMs * 15) / 8), () => {
      if (this.#over) return;
      this.#drawFault(draw);
      this.#repeat(draw, everyMs, random);
    });
  }

  /** Receives each effect before it is performed, so that a failpoint can crash the server. */
  onEffect(sid: Sid, effect: Effect): void {
    if (!this.#over) this.#failpoints.onEffect(sid, effect);
  }

  #drawFault(draw: DrawFault): void {
    const number = ++this.#drawn;
    if (this.#options.only?.has(number) === false) return;
    this.numbers.push(number);
    const random = this.#world.streams.stream(`fault ${number}`);
    draw(new FaultContext(this.#world, this.#options, { random, number, failpoints: this.#failpoints, isOver: () => this.#over }));
  }

  /**
   * Ends all faults for the servers in `core`: they run, with healthy links, disks and clocks.
   * Every other server gets a permanent fault.
   */
  end(core: readonly Sid[]): void {
    this.#over = true;
    this.#failpoints.disable();
    const { ensemble, streams, knobs } = this.#world;
    const random = streams.stream('outsiders');
    const context = new FaultContext(this.#world, this.#options, { random, number: 0, failpoints: this.#failpoints, isOver: () => false });
    context.inject({ type: 'healNetwork' });
    for (const server of ensemble.inService) {
      context.inject({ type: 'healServer', server });
      if (core.includes(server)) context.inject({ type: 'start', server });
      else breakForEver(context, server, core);
    }
    // A flush that has failed while the disk hung stops its server only now.
    for (const server of core) context.restartAfter(knobs.tickTimeMs, server);
    context.note(core.length === ensemble.inService.length ? 'all faults end' : `the faults end for servers ${core}`);
  }
}
