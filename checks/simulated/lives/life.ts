/** The life of a service: releases, weekends, summer time, wrong clocks and accidents. */

import { Client } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { OpCode } from '@quorate/protocol';
import type { Violation } from '@quorate/testkit';
import { DAY_MS, HOUR_MS, MINUTE_MS, nextChange, ZONES } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, Violated, World } from '../../harness/leaping-world.ts';
import { Chronicle, iso } from './chronicle.ts';
import { Instance } from './instance.ts';
import type { Ending } from './job-life.ts';
import { judge } from './judge.ts';
import { firstRelease, nextRelease, type Release, withOptions } from './releases.ts';

const EPISODES = 8;

/** The number of episodes of a life with options, and the longest time between its orders. */
const EPISODES_WITH_OPTIONS = 3;
const ORDER_MS = 8 * MINUTE_MS;

const ORDERS = ['runNow', 'runNow', 'runNow', 'pause', 'resume', 'resume'] as const;
const YEAR_MS = 366 * DAY_MS;

export interface Outcome {
  readonly violation: Violation | undefined;
  readonly chronicle: Chronicle;
  /** The number of times that had to run at once, and have. */
  readonly owed: number;
}

/** @param hasOptions if true, jobs also have intervals, single times, retries and orders. */
export async function live(seed: number, { hasOptions = false } = {}): Promise<Outcome> {
  await using world = new World(seed);
  const chronicle = new Chronicle(() => world.nowMs);
  try {
    const ending = await new Life(world, chronicle, hasOptions).play();
    return { violation: undefined, chronicle, owed: judge(chronicle, ending) };
  } catch (error) {
    if (!(error instanceof Violated)) throw error;
    return { violation: { property: error.property, message: error.message }, chronicle, owed: 0 };
  }
}

class Life {
  readonly #world: World;
  readonly #chronicle: Chronicle;
  readonly #hasOptions: boolean;
  readonly #timeZone: string;
  readonly #size: number;
  readonly #instances: Instance[] = [];
  #release: Release;
  #released = 0;
  #started = 0;

  constructor(world: World, chronicle: Chronicle, hasOptions: boolean) {
    this.#hasOptions = hasOptions;
    this.#chronicle = chronicle;
    this.#world = world;
    this.#timeZone = pick(world.random, ZONES);
    this.#size = 1 + randomBelow(world.random, 3);
    this.#release = firstRelease(world.random, this.#timeZone);
  }

  async play(): Promise<Ending> {
    const world = this.#world;
    const { random } = world;
    world.leap(Date.UTC(2025, 0, 1) + randomBelow(random, YEAR_MS / 1_000) * 1_000 + 1 + randomBelow(random, 999));
    await world.start();
    world.cutsOneIn = pick(random, [10, 100, 2 ** 31]);
    if (this.#hasOptions) {
      world.cutsAt = [OpCode.multi, OpCode.create, OpCode.create2, OpCode.delete];
      this.#release = withOptions(random, this.#release, undefined, world.nowMs);
    }
    await this.#fill();
    const episodes = [this.#rollOut, this.#rollOut, this.#switchOff, this.#changeClocks, this.#wrongClock, this.#accident, this.#accident];
    for (let count = 0; count < (this.#hasOptions ? EPISODES_WITH_OPTIONS : EPISODES); count++) {
      await this.#serve(5 * MINUTE_MS + this.#duration(30 * MINUTE_MS));
      await pick(random, episodes).call(this);
    }
    return this.#end();
  }

  /** Replaces the instances one by one. A canary may stay for a while, and may be rolled back. */
  async #rollOut(): Promise<void> {
    const { random } = this.#world;
    const before = this.#release;
    this.#change();
    if (oneIn(random, 3)) {
      const canary = await this.#start();
      await this.#serve(this.#duration(HOUR_MS));
      if (oneIn(random, 2)) {
        this.#release = before;
        return this.#stop(canary);
      }
    }
    const isSurge = oneIn(random, 2);
    for (const old of [...this.#instances]) {
      if (isSurge) await this.#start();
      await this.#stop(old);
      await this.#serve(this.#duration(MINUTE_MS));
      await this.#fill();
    }
    while (this.#instances.length > this.#size) await this.#stop(this.#instances[0] as Instance);
  }

  #change(): void {
    const { random, nowMs } = this.#world;
    const next = nextRelease(random, this.#release, ++this.#released, this.#timeZone);
    this.#release = this.#hasOptions ? withOptions(random, next, this.#release, nowMs) : next;
    const jobs = [...this.#release.jobs].slice(0, 8).map(([job, timetable]) => `${job.name}: ${timetable.name}`);
    this.#chronicle.note(`release ${this.#release.number} has ${jobs.join('; ')}`);
  }

  /** Switches the service off for a second or a year, and perhaps changes it meanwhile. */
  async #switchOff(offMs = this.#duration(YEAR_MS)): Promise<void> {
    const world = this.#world;
    const untilMs = world.nowMs + offMs;
    for (const instance of [...this.#instances]) await this.#stop(instance);
    await world.pass(Math.min(offMs, EXPIRY_MS));
    world.leap(Math.max(0, untilMs - world.nowMs));
    if (oneIn(world.random, 3)) this.#change();
    await this.#fill();
  }

  async #changeClocks(): Promise<void> {
    const { nowMs, random } = this.#world;
    const changeMs = nextChange(this.#timeZone, nowMs + 3 * HOUR_MS);
    if (changeMs === undefined) return this.#switchOff(7 * DAY_MS);
    await this.#switchOff(changeMs - nowMs - 5 * MINUTE_MS - randomBelow(random, 70 * MINUTE_MS));
    this.#chronicle.note(`${this.#timeZone} changes its clocks at ${iso(changeMs)}`);
    await this.#serve(changeMs + 65 * MINUTE_MS - this.#world.nowMs);
  }

  /** Sets the clocks of some instances, or of the machine, wrong for a while. Its time may come. */
  async #wrongClock(): Promise<void> {
    const world = this.#world;
    const { random, nowMs: fromMs } = world;
    const sizeMs = oneIn(random, 2) ? 2 * DAY_MS + this.#duration(YEAR_MS) : this.#duration(DAY_MS);
    const skewMs = oneIn(random, 4) ? -sizeMs : sizeMs;
    const includesServer = oneIn(random, 3);
    const wrong = includesServer || oneIn(random, 2) ? [...this.#instances] : [pick(random, this.#instances)];
    this.#chronicle.note(`the clocks of ${wrong.length} instances${includesServer ? ' and the server' : ''} go wrong by ${skewMs} ms`);
    for (const { process } of wrong) process.skewMs = skewMs;
    if (includesServer) world.serverSkewMs = skewMs;
    await this.#serve(this.#duration(20 * MINUTE_MS));
    world.serverSkewMs = 0;
    for (const instance of wrong) {
      if (oneIn(random, 3)) await this.#stop(instance);
      instance.process.skewMs = 0;
    }
    this.#chronicle.note('the clocks are right');
    this.#chronicle.wrongClocks.push({ fromMs, toMs: world.nowMs, skewMs, includesServer });
    await this.#fill();
    if (skewMs < 2 * DAY_MS || oneIn(random, 2)) return;
    await this.#serve(10 * MINUTE_MS);
    await this.#switchOff(fromMs + skewMs - world.nowMs - this.#duration(HOUR_MS));
  }

  async #accident(): Promise<void> {
    const world = this.#world;
    const { random, ensemble, nowMs: fromMs } = world;
    const kind = pick(random, ['crashes', 'restarts', 'stall', 'outage'] as const);
    if (kind === 'stall') return pick(random, this.#instances).block(this.#duration(5 * MINUTE_MS));
    if (kind !== 'outage') {
      for (let left = 1 + randomBelow(random, 5); left > 0; left--) {
        for (const instance of this.#instances.splice(0, oneIn(random, 2) ? this.#size : 1))
          if (kind === 'crashes') instance.kill();
          else await world.settle(instance.close());
        await this.#fill();
        await this.#serve(this.#duration(4 * MINUTE_MS));
      }
      return;
    }
    this.#chronicle.note('the server is down');
    ensemble.crash(1);
    await world.pass(this.#duration(10 * MINUTE_MS));
    if (oneIn(random, 3)) world.leap(this.#duration(YEAR_MS));
    ensemble.restart(1);
    await world.settle(ensemble.ready());
    this.#chronicle.note('the server is up');
    this.#chronicle.troubles.push({ fromMs, toMs: world.nowMs, isOutage: true });
  }

  /** Lets a tame instance finish what is open, and reads the store. */
  async #end(): Promise<Ending> {
    const world = this.#world;
    world.cutsOneIn = 2 ** 31;
    await world.pass(5 * MINUTE_MS);
    for (const instance of [...this.#instances]) await this.#stop(instance);
    const last = await this.#start({ isTame: true });
    const ordered = this.#hasOptions ? [...this.#release.jobs.keys()] : [];
    for (const job of ordered) await world.settle(last.order(job, 'resume'));
    await world.pass(5 * MINUTE_MS);
    const endMs = world.nowMs;
    const histories: Ending['histories'] = new Map();
    for (const job of ordered) histories.set(job, await world.settle(last.handleOf(job).history()));
    await world.settle(last.close());
    const client = await world.settle(Client.connect({ connector: world.ensemble.connector(), clock: world.clock, random: world.random }));
    const read = async (path: string) => JSON.parse(String((await world.settle(client.getData(`/quorate/${path}`))).data));
    const records: Ending['records'] = new Map();
    for (const job of this.#release.jobs.keys()) records.set(job, await read(`jobs/${encodeURIComponent(job.name)}`));
    return { endMs, records, histories, counters: await read('values/counters') };
  }

  /** Lets time pass, in which an instance changes the shared value, and some give orders. */
  async #serve(ms: number): Promise<void> {
    const { random } = this.#world;
    // The addition counts as unsure if it fails.
    if (this.#instances.length > 0)
      pick(random, this.#instances)
        .add()
        .catch(() => {});
    let leftMs = ms;
    while (this.#hasOptions && this.#instances.length > 0) {
      const gapMs = this.#duration(ORDER_MS) + (oneIn(random, 2) ? randomBelow(random, ORDER_MS) : 0);
      if (gapMs >= leftMs) break;
      await this.#world.pass(gapMs);
      leftMs -= gapMs;
      this.#order(pick(random, this.#instances));
    }
    await this.#world.pass(leftMs);
  }

  #order(instance: Instance): void {
    const { random } = this.#world;
    const [job, kind] = [pick(random, [...instance.release.jobs.keys()]), pick(random, ORDERS)];
    instance.process.defer(() => void instance.order(job, kind));
  }

  async #fill(): Promise<void> {
    while (this.#instances.length < this.#size) await this.#start();
  }

  async #start({ isTame = false } = {}): Promise<Instance> {
    const instance = new Instance(this.#world, this.#chronicle, `instance ${++this.#started}`, this.#release, isTame);
    await this.#world.settle(instance.start());
    this.#instances.push(instance);
    await this.#world.pass(1);
    return instance;
  }

  async #stop(instance: Instance): Promise<void> {
    this.#instances.splice(this.#instances.indexOf(instance), 1);
    if (oneIn(this.#world.random, 6)) instance.kill();
    else await this.#world.settle(instance.close());
  }

  /** Returns a time from a second up to a limit. Each magnitude is as likely as any other. */
  #duration(msMax: number): number {
    return Math.round(1_000 * (msMax / 1_000) ** (randomBelow(this.#world.random, 1_001) / 1_000));
  }
}
