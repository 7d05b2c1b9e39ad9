/**
 * The weather is the random fault injector. It starts faults one after another, and they may
 * overlap. It acts on servers, links and disks, and is independent of the load.
 *
 * Each seed enables its own subset of the kinds of faults (swarm testing). Each fault has its own
 * number and random stream.
 */
import type { Random } from '@quorate/ports';
import type { Effect, Sid } from '@quorate/zab';
import { chance, millis, pick, type RandomStreams } from '../world/random-streams.js';
import { Ambush } from './ambush.js';
import { failFlush, fillUp, goBack, rot, rotMany, slowDisk, wipe, wipeMany } from './disk-faults.js';
import { disturbFounding } from './founding-faults.js';
import {
  cutBetweenTwo,
  cutOffUntilLeaderCrashes,
  cutOneWay,
  depose,
  leaveBehind,
  leaveBridge,
  partition,
  resetChannels,
  slowDown,
  swizzle,
} from './link-faults.js';
import { breakForEver } from './outsiders.js';
import { askToHandOver, crashLoop, crashOne, drift, jumpWallClock, layAmbush, losePower, pauseOne, suspend } from './process-faults.js';
import { reconfigure } from './reconfiguration.js';
import { Scene, type SceneOptions } from './scene.js';

export interface WeatherOptions extends SceneOptions {
  readonly streams: RandomStreams;
  readonly faultEveryMs: number;
  /** True to spare clocks and disks, so that no session expires early; false if absent. */
  readonly gentle?: boolean | undefined;
  /** True to change the members too; false if absent. */
  readonly reconfigures?: boolean | undefined;
  /** True to disturb the founding of the ensemble too; false if absent. */
  readonly founds?: boolean | undefined;
  /** The numbers of the faults to inject; all if absent. */
  readonly only?: ReadonlySet<number> | undefined;
}

type Fault = (scene: Scene, ambush: Ambush) => void;

/** All kinds of faults, with their relative frequencies. */
const KINDS: readonly (readonly [fault: Fault, weight: number])[] = [
  [crashOne, 16],
  [losePower, 6],
  [crashLoop, 5],
  [layAmbush, 18],
  [pauseOne, 8],
  [suspend, 8],
  [drift, 4],
  [jumpWallClock, 2],
  [askToHandOver, 8],
  [partition, 12],
  [depose, 6],
  [leaveBehind, 8],
  [cutOffUntilLeaderCrashes, 8],
  [cutOneWay, 10],
  [cutBetweenTwo, 6],
  [leaveBridge, 4],
  [swizzle, 5],
  [slowDown, 6],
  [resetChannels, 7],
  [failFlush, 5],
  [fillUp, 4],
  [slowDisk, 5],
  [wipe, 6],
  [rot, 7],
  [goBack, 4],
];

/** The faults that do not affect clocks or disks. */
const GENTLE: ReadonlySet<Fault> = new Set([
  ...[crashOne, losePower, crashLoop, layAmbush, pauseOne, suspend, askToHandOver],
  ...[partition, leaveBehind, cutOffUntilLeaderCrashes, cutOneWay, cutBetweenTwo, leaveBridge, swizzle, slowDown, resetChannels],
]);

/** The additional faults for seeds that may lose more disks than the ensemble can tolerate. */
const DISASTERS: readonly (readonly [fault: Fault, weight: number])[] = [
  [wipeMany, 15],
  [rotMany, 30],
];

/** The probability that a seed enables a kind of fault, per thousand. */
const KIND_PERMILLE = 600;

/** The mean time between two requests to change the members. Each seed picks one. */
const CHANGE_EVERY_MS = [250, 700, 700, 2000];

export class Weather {
  readonly #options: WeatherOptions;
  readonly #ambush: Ambush;
  /** The enabled kinds, each repeated according to its weight. */
  readonly #kinds: readonly Fault[];
  #over = false;
  #drawn = 0;
  readonly #struck: number[] = [];

  constructor(options: WeatherOptions) {
    this.#options = options;
    this.#ambush = new Ambush(options.clock);
    const swarm = options.streams.stream('weather: kinds');
    const all = options.gentle === true ? KINDS.filter(([fault]) => GENTLE.has(fault)) : KINDS;
    const some = all.filter(() => chance(swarm, KIND_PERMILLE));
    const kinds = [...(some.length > 0 ? some : all), ...(options.losesOnlyRestorableDisks ? [] : DISASTERS)];
    this.#kinds = kinds.flatMap(([fault, weight]) => new Array<Fault>(weight).fill(fault));
  }

  /** The numbers of the faults that were injected. */
  get faults(): readonly number[] {
    return this.#struck;
  }

  start(): void {
    const { streams, faultEveryMs, reconfigures, founds } = this.#options;
    if (founds === true) this.#injectFault(disturbFounding, ++this.#drawn);
    const anyFault: Fault = (scene, ambush) => pick(scene.random, this.#kinds)(scene, ambush);
    const change: Fault = (scene, ambush) => reconfigure(scene, ambush, () => anyFault(scene, ambush));
    this.#repeat(anyFault, faultEveryMs, streams.stream('weather'));
    const random = streams.stream('changes');
    if (reconfigures === true) this.#repeat(change, pick(random, CHANGE_EVERY_MS), random);
  }

  #repeat(fault: Fault, everyMs: number, random: Random): void {
    this.#options.clock.setTimer(millis(random, everyMs / 8, (everyMs * 15) / 8), () => {
      if (this.#over) return;
      this.#injectFault(fault, ++this.#drawn);
      this.#repeat(fault, everyMs, random);
    });
  }

  /** Receives each effect before it is performed, so that an ambush can crash the server. */
  onEffect(sid: Sid, effect: Effect): void {
    if (!this.#over) this.#ambush.onEffect(sid, effect);
  }

  #injectFault(fault: Fault, number: number): void {
    const { only, streams } = this.#options;
    if (only?.has(number) === false) return;
    this.#struck.push(number);
    const random = streams.stream(`fault ${number}`);
    fault(new Scene(this.#options, { random, number, isOver: () => this.#over }), this.#ambush);
  }

  /**
   * Ends all faults for the servers in `core`: they run, with healthy links, disks and clocks.
   * Every other server gets a permanent fault.
   */
  clear(core: readonly Sid[]): void {
    this.#over = true;
    this.#ambush.lift();
    const { network, ensemble, streams } = this.#options;
    network.heal();
    ensemble.calmChannels();
    const random = streams.stream('outsiders');
    const scene = new Scene(this.#options, { random, number: 0, isOver: () => false });
    for (const sid of ensemble.inService) {
      ensemble.calm(sid);
      if (core.includes(sid)) ensemble.start(sid);
      else breakForEver(scene, sid, core);
    }
    scene.note(core.length === ensemble.inService.length ? 'the weather clears' : `the weather clears for servers ${core}`);
  }
}
