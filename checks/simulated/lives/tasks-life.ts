/** The life of a service with a queue and a limiter: releases, deaths, stalls and outages. */
import { Client } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { pause } from '@quorate/recipes/internal';
import { openCoordinator } from '@quorate/service';
import type { Violation } from '@quorate/testkit';
import { DAY_MS, MINUTE_MS } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, SESSION_MS, Violated, World } from '../../harness/leaping-world.ts';
import { Process } from '../../harness/virtual-process.ts';
import { Book, type Host, type Trouble } from '../coordinator-faults/tasks/book.ts';
import { conclude, drain } from '../coordinator-faults/tasks/ending.ts';
import { loggerOf, Shop } from '../coordinator-faults/tasks/shop.ts';

const UNIT_MS = 600;
const EPISODES = 4;

/** The longest time between two actions, and the greatest number of actions between episodes. */
const ACT_MS = 8 * UNIT_MS;
const ACTS = 24;

export interface TasksOutcome {
  readonly violation: Violation | undefined;
  readonly book: Book;
  readonly events: readonly string[];
}

export async function liveWithTasks(seed: number): Promise<TasksOutcome> {
  await using world = new World(seed);
  const events: string[] = [];
  const note = (text: string): void => void events.push(`${world.nowMs} ${text}`);
  const book = new Book(world.random, UNIT_MS, { fail: (...args) => world.fail(...args), note });
  try {
    await new Life(world, book).play();
    return { violation: undefined, book, events };
  } catch (error) {
    if (!(error instanceof Violated)) throw error;
    return { violation: { property: error.property, message: error.message }, book, events };
  }
}

interface Instance {
  readonly host: Host;
  readonly process: Process;
  /** Resolves when the process has ended. */
  readonly ended: Promise<void>;
  end(): void;
  /** Undefined while it starts. */
  shop?: Shop;
}

class Life {
  readonly #world: World;
  readonly #book: Book;
  readonly #size: number;
  /** The instances that run, and are not closing. */
  readonly #instances = new Set<Instance>();
  #release = 0;
  #newestRelease = 0;
  #started = 0;

  constructor(world: World, book: Book) {
    this.#world = world;
    this.#book = book;
    this.#size = 1 + randomBelow(world.random, 3);
  }

  async play(): Promise<void> {
    const world = this.#world;
    const { random } = world;
    world.leap(Date.UTC(2025, 0, 1));
    await world.start();
    world.cutsOneIn = pick(random, [50, 2 ** 31]);
    const orderly = [this.#rollOut, this.#rollOut, this.#switchOff, this.#wrongClock];
    const episodes = oneIn(random, 3) ? orderly : [...orderly, this.#crash, this.#crash, this.#stall, this.#stall, this.#outage];
    for (let count = 0; count < EPISODES; count++) {
      await this.#serve(randomBelow(random, ACTS));
      await pick(random, episodes).call(this);
    }
    await this.#end();
  }

  /** Replaces the instances one by one, by the next release or by the one before. */
  async #rollOut(): Promise<void> {
    const { random } = this.#world;
    this.#release = this.#release > 0 && oneIn(random, 3) ? this.#release - 1 : ++this.#newestRelease;
    const isSurge = oneIn(random, 2);
    for (const old of [...this.#instances]) {
      if (isSurge) await this.#start();
      await this.#close(old);
      await this.#serve(randomBelow(random, 4));
    }
  }

  async #switchOff(): Promise<void> {
    const world = this.#world;
    for (const instance of [...this.#instances]) await this.#close(instance);
    await world.pass(EXPIRY_MS);
    world.leap(randomBelow(world.random, 2 ** randomBelow(world.random, 31)));
  }

  /** Sets the clock of an instance wrong. One that is far behind would delay tasks with `at`. */
  async #wrongClock(): Promise<void> {
    const { random } = this.#world;
    const { host, process } = await this.#some();
    process.skewMs = oneIn(random, 2) ? randomBelow(random, DAY_MS) : -randomBelow(random, MINUTE_MS);
    this.#book.note(`the clock of ${host.name} goes wrong by ${process.skewMs} ms`);
  }

  async #crash(): Promise<void> {
    for (let left = 1 + randomBelow(this.#world.random, 4); left > 0; left--) {
      this.#kill(await this.#some(), 'accident');
      await this.#serve(randomBelow(this.#world.random, ACTS / 2));
    }
  }

  async #stall(): Promise<void> {
    this.#block(await this.#some(), randomBelow(this.#world.random, 2 * EXPIRY_MS), 'accident');
  }

  async #outage(): Promise<void> {
    const world = this.#world;
    const { ensemble, nowMs: fromMs } = world;
    this.#book.note('the server is down');
    ensemble.crash(1);
    for (let left = randomBelow(world.random, ACTS); left > 0; left--) await this.#act();
    ensemble.restart(1);
    await world.settle(ensemble.ready());
    this.#book.note('the server is up');
    this.#book.troubles.push({ cause: 'accident', fromMs, toMs: world.nowMs + EXPIRY_MS });
  }

  /** Lets the instances that run finish the work. A last one takes what they have rejected. */
  async #end(): Promise<void> {
    const [world, book] = [this.#world, this.#book];
    book.isEnding = true;
    world.cutsOneIn = 2 ** 31;
    for (let isDrained = false; !isDrained; ) {
      const { host, shop, ended } = await this.#some();
      const drained = drain(book, host, shop as Shop).then(() => (isDrained = true));
      await world.settle(Promise.race([drained, ended]));
      if (this.#started > 100) world.fail('Progress', 'a task goes on killing instances');
    }
    for (const instance of [...this.#instances]) await this.#close(instance);
    this.#release = this.#newestRelease;
    const { host, process, shop } = await this.#start();
    await world.settle(this.#connect(process).then((client) => conclude(book, host, shop as Shop, client)));
  }

  async #serve(acts: number): Promise<void> {
    for (let left = acts; left > 0; left--) {
      await this.#fill();
      await this.#act();
    }
  }

  #act(): Promise<void> {
    const { random } = this.#world;
    const instance = this.#instances.size === 0 ? undefined : pick(random, [...this.#instances]);
    instance?.process.defer(() => instance.shop?.coordinator.closing.aborted === false && instance.shop.act());
    return this.#world.pass(randomBelow(random, ACT_MS));
  }

  async #some(): Promise<Instance> {
    await this.#fill();
    return pick(this.#world.random, [...this.#instances]);
  }

  async #fill(): Promise<void> {
    while (this.#instances.size < this.#size) await this.#start();
  }

  async #start(): Promise<Instance> {
    const [world, book] = [this.#world, this.#book];
    const process = new Process(world);
    const host: Host = {
      name: `instance ${++this.#started}`,
      now: () => process.trueMs,
      wallNow: () => process.trueMs,
      pause: (ms, signal) => pause(process, ms, { signal }).catch(() => {}),
      poison: (way) =>
        new Promise((resolve) =>
          way === 'kills' ? this.#kill(instance, 'poison') : resolve(this.#block(instance, 2 * EXPIRY_MS, 'poison')),
        ),
    };
    let end!: () => void;
    const instance: Instance = { host, process, ended: new Promise((resolve) => (end = resolve)), end };
    book.note(`${host.name} starts with release ${this.#release}`);
    this.#instances.add(instance);
    const coordinator = await world.settle(openCoordinator({ connect: () => this.#connect(process) }, { logger: loggerOf(book, host) }));
    instance.shop = await world.settle(Shop.open(book, host, this.#release, coordinator));
    return instance;
  }

  #connect(process: Process): Promise<Client> {
    return Client.connect({ connector: process.connector(), clock: process, random: this.#world.random, sessionTimeoutMs: SESSION_MS });
  }

  async #close(instance: Instance): Promise<void> {
    const { host, process, shop, ended } = instance;
    if (!this.#instances.delete(instance)) return;
    this.#book.note(`${host.name} closes`);
    const closed = new Promise((resolve) => process.defer(() => resolve(shop?.coordinator.close())));
    await this.#world.settle(Promise.race([closed, ended]));
    process.kill();
  }

  #kill(instance: Instance, cause: Trouble['cause']): void {
    const { nowMs } = this.#world;
    this.#book.note(`${instance.host.name} is killed`);
    this.#book.troubles.push({ cause, fromMs: nowMs, toMs: nowMs + EXPIRY_MS });
    this.#instances.delete(instance);
    instance.process.kill();
    instance.end();
  }

  #block({ host, process }: Instance, ms: number, cause: Trouble['cause']): void {
    this.#book.note(`${host.name} blocks for ${ms} ms`);
    process.block(ms);
    this.#book.troubles.push({ cause, fromMs: this.#world.nowMs, toMs: process.trueMs + EXPIRY_MS });
  }
}
