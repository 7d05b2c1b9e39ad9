/**
 * Simulates failures and repairs, for comparison with the formula in `availability.ts`. One
 * simulation only draws events. The other crashes the servers of a real ensemble in virtual time.
 */
import { type Random, SeededRandom, VirtualClock } from '@quorate/ports';
import { Ensemble } from 'quorate';
import { type Fleet, majority } from './availability.ts';
import { type Estimate, estimate } from './estimate.ts';
import { settled } from './virtual-time.ts';

/** The number of batches in a run. Their variance gives the standard error. */
const PARTS = 40;

export interface FleetRun {
  readonly seed: number;
  /** The simulated time, in the fleet's unit. */
  readonly duration: number;
}

/** Estimates availability from events alone. Each failover takes `fleet.failover`. */
export function simulateFleet(fleet: Fleet, { seed, duration }: FleetRun): Estimate {
  const random = new SeededRandom(seed);
  const events = new FleetEvents(fleet, random);
  const least = majority(fleet.servers);
  const parts: number[] = [];
  let leader: number | undefined = 0;
  let servesFrom = 0;
  let now = 0;
  for (let part = 1; part <= PARTS; part++) {
    const begin = now;
    let served = 0;
    while (now < (duration * part) / PARTS) {
      const { at, server } = events.next();
      if (leader !== undefined) served += Math.max(0, at - Math.max(now, servesFrom));
      now = at;
      if (events.up.size < least) leader = undefined;
      else if (leader === undefined || (leader === server && !events.up.has(server))) {
        leader = [...events.up][0];
        servesFrom = now + fleet.failover;
      }
    }
    parts.push(served / (now - begin));
  }
  return estimate(parts);
}

/** Estimates availability on a real ensemble, with real failovers. Times are in milliseconds. */
export async function simulateEnsemble(fleet: Fleet, tickTimeMs: number, { seed, duration }: FleetRun): Promise<Estimate> {
  const clock = new VirtualClock();
  const random = new SeededRandom(seed);
  const ensemble = await settled(clock, Ensemble.start({ servers: fleet.servers, tickTimeMs, clock, random }));
  const events = new FleetEvents(fleet, random);
  const started = clock.now();
  const parts: number[] = [];
  let next = events.next();
  for (let part = 1; part <= PARTS; part++) {
    const begin = clock.now();
    const end = started + (duration * part) / PARTS;
    let served = 0;
    while (clock.now() < end) {
      const before = clock.now();
      const serves = ensemble.leader !== undefined;
      const due = started + next.at;
      if (!clock.step(Math.min(end, due))) clock.advance(Math.min(end, due) - before);
      if (serves) served += clock.now() - before;
      if (clock.now() < due) continue;
      if (next.isUp) ensemble.restart(next.server + 1);
      else ensemble.crash(next.server + 1);
      next = events.next();
    }
    parts.push(served / (clock.now() - begin));
  }
  await settled(clock, ensemble.close());
  return estimate(parts);
}

interface FleetEvent {
  readonly at: number;
  readonly server: number;
  /** True for a repair, false for a failure. */
  readonly isUp: boolean;
}

/**
 * Draws failures and repairs. Exponential times are memoryless, so only the current rates count.
 */
class FleetEvents {
  readonly up = new Set<number>();
  readonly #down: number[] = [];
  readonly #fleet: Fleet;
  readonly #random: Random;
  #now = 0;

  constructor(fleet: Fleet, random: Random) {
    this.#fleet = fleet;
    this.#random = random;
    for (let server = 0; server < fleet.servers; server++) this.up.add(server);
  }

  next(): FleetEvent {
    const { mtbf, mttr, servers, crews = servers } = this.#fleet;
    const failures = this.up.size / mtbf;
    const repairs = Math.min(this.#down.length, crews) / mttr;
    this.#now += -Math.log(1 - this.#fraction()) / (failures + repairs);
    const isUp = this.#fraction() < repairs / (failures + repairs);
    const server = isUp ? (this.#down.shift() as number) : this.#pickRunningServer();
    if (isUp) this.up.add(server);
    else {
      this.up.delete(server);
      this.#down.push(server);
    }
    return { at: this.#now, server, isUp };
  }

  /** Returns a random server that is up. */
  #pickRunningServer(): number {
    return [...this.up][Math.floor(this.#fraction() * this.up.size)] as number;
  }

  #fraction(): number {
    return this.#random.uint32() / 0x1_0000_0000;
  }
}
