/** The life of a service with a queue and a limiter: releases, deaths, stalls and outages. */
import { Client } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { pause } from '@quorate/recipes/internal';
import { openCoordinator } from '@quorate/service';
import type { Violation } from '@quorate/testkit';
import { DAY_MS, MINUTE_MS } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, SESSION_MS, Violated, World } from '../../harness/leaping-world.ts';
import { Process } from '../../harness/virtual-process.ts';
import { Book, type Host, type Poison, type Trouble } from '../coordinator-faults/tasks/book.ts';
import { conclude, drain } from '../coordinator-faults/tasks/ending.ts';
import { drawRelease, type Release, throttled } from '../coordinator-faults/tasks/releases.ts';
import { loggerOf, Shop } from '../coordinator-faults/tasks/shop.ts';

const UNIT_MS = 600;
const EPISODES = 3;

/** The longest time between two actions, and the greatest number of actions between episodes. */
const ACT_MS = 8 * UNIT_MS;
const ACTS = 16;

/** The time from SIGTERM to SIGKILL, as with pm2. */
const KILL_MS = 1_600;

/** The time in which a reboot kills all instances. No session expires that soon. */
const REBOOT_MS = SESSION_MS / 2;

/** A block that always outlasts a lease, and seldom a session. */
const STALL_MS = (2 * SESSION_MS) / 3 + 1_000;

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

/** A `caller` has no worker. */
type Role = 'worker' | 'caller';

interface Instance {
  readonly host: Host;
  readonly process: Process;
  readonly role: Role;
  /** Resolves when the process has ended. */
  readonly ended: Promise<void>;
  end(): void;
  /** Undefined while it starts. */
  shop?: Shop;
}

type Work = (instance: Instance) => Promise<void>;

class Life {
  readonly #world: World;
  readonly #book: Book;
  /** The instances that run, and are not closing. */
  readonly #instances = new Set<Instance>();
  #sizes: Readonly<Record<Role, number>>;
  #release: Release;
  #newestRelease = 0;
  #started = 0;

  constructor(world: World, book: Book) {
    this.#world = world;
    this.#book = book;
    this.#sizes = { worker: 1 + randomBelow(world.random, 3), caller: pick(world.random, [0, 0, 1, 2]) };
    this.#release = drawRelease(book, 0);
  }

  async play(): Promise<void> {
    const world = this.#world;
    const { random } = world;
    world.leap(Date.UTC(2025, 0, 1));
    await world.start();
    world.cutsOneIn = pick(random, [50, 2 ** 31]);
    const orderly = [this.#deploy, this.#deploy, this.#throttle, this.#switchOff, this.#wrongClock];
    const episodes = oneIn(random, 3)
      ? orderly
      : [...orderly, this.#crash, this.#crash, this.#reboot, this.#stall, this.#stall, this.#outage];
    for (let count = 0; count < EPISODES; count++) {
      await this.#serve(randomBelow(random, ACTS));
      await pick(random, episodes).call(this);
    }
    await this.#end();
  }

  /** Rolls out the next release, or the schema of the one before. */
  #deploy(): Promise<void> {
    const { number } = this.#release;
    return this.#rollOut(drawRelease(this.#book, number > 0 && oneIn(this.#world.random, 3) ? number - 1 : ++this.#newestRelease));
  }

  async #throttle(): Promise<void> {
    const sound = this.#release;
    await this.#rollOut(throttled(sound));
    await this.#rollOut(sound);
  }

  /** Replaces the instances one by one. Some supervisors kill them before `close` has ended. */
  async #rollOut(release: Release): Promise<void> {
    const { random } = this.#world;
    this.#release = release;
    const [isSurge, isImpatient] = [oneIn(random, 2), oneIn(random, 3)];
    for (const old of [...this.#instances]) {
      if (isSurge) await this.#start(old.role);
      await this.#close(old, isImpatient);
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
    // A leap ahead looks like a suspended computer, and ends the lease.
    this.#noteTrouble('harmless');
  }

  async #crash(): Promise<void> {
    for (let left = 1 + randomBelow(this.#world.random, 4); left > 0; left--) {
      this.#kill(await this.#some(), 'accident');
      await this.#serve(randomBelow(this.#world.random, ACTS / 2));
    }
  }

  /** Kills all instances in one accident. Their sessions expire one after the other. */
  async #reboot(): Promise<void> {
    const [world, all] = [this.#world, [...this.#instances]];
    this.#noteTrouble('accident', world.nowMs + REBOOT_MS);
    for (const instance of all) {
      this.#kill(instance, 'harmless');
      await world.pass(Math.floor(REBOOT_MS / all.length));
    }
    if (!oneIn(world.random, 4)) await world.pass(EXPIRY_MS);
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
    const drainIn = ({ host, shop }: Instance): Promise<void> => drain(book, host, shop as Shop);
    await this.#finishInWorker(drainIn);
    for (const caller of this.#all('caller')) await this.#finishIn(caller, drainIn);
    for (const instance of [...this.#instances]) await this.#close(instance);
    this.#release = { ...this.#release, number: this.#newestRelease };
    this.#sizes = { worker: 1, caller: 0 };
    await this.#finishInWorker(({ host, process, shop }) => conclude(book, host, shop as Shop, () => this.#connect(process)));
  }

  /** Begins the work anew in another worker whenever its own dies. */
  async #finishInWorker(work: Work): Promise<void> {
    for (let isDone = false; !isDone;) isDone = await this.#finishIn(await this.#some('worker'), work);
  }

  /**
   * Returns false if the instance dies before its work is done. A poison task can run this late if
   * its caller was blocked, or if it waited for a later release. While a caller waits, dead
   * workers are replaced. While a worker waits, it must take over their tasks unaided.
   */
  async #finishIn(instance: Instance, work: Work): Promise<boolean> {
    await this.#fill();
    const lives = (): boolean => this.#instances.has(instance);
    let isDone = false;
    const done = work(instance).then(
      () => (isDone = true),
      (error) => lives() && Promise.reject(error),
    );
    while (!isDone && lives()) {
      await this.#world.settle(Promise.race([done, ...this.#all('worker').map(({ ended }) => ended)]));
      if (this.#started > 100) this.#world.fail('Progress', 'a task goes on killing instances');
      if (instance.role === 'caller') await this.#fill();
    }
    return isDone;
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

  async #some(role?: Role): Promise<Instance> {
    await this.#fill();
    return pick(this.#world.random, this.#all(role));
  }

  #all(role: Role | undefined): Instance[] {
    return [...this.#instances].filter((instance) => instance.role === (role ?? instance.role));
  }

  async #fill(): Promise<void> {
    for (const role of ['caller', 'worker'] as const) while (this.#all(role).length < this.#sizes[role]) await this.#start(role);
  }

  async #start(role: Role): Promise<Instance> {
    const [world, book] = [this.#world, this.#book];
    const process = new Process(world);
    const host: Host = {
      name: `instance ${++this.#started}`,
      now: () => process.trueMs,
      wallNow: () => process.trueMs,
      leap: (ms) => world.leap(ms),
      pause: (ms, signal) => pause(process, ms, { signal }).catch(() => {}),
      poison: (way) => this.#poison(instance, way),
    };
    let end!: () => void;
    const instance: Instance = { host, process, role, ended: new Promise((resolve) => (end = resolve)), end };
    book.note(`${host.name} starts as a ${role} with ${JSON.stringify(this.#release)}`);
    this.#instances.add(instance);
    const coordinator = await world.settle(openCoordinator({ connect: () => this.#connect(process) }, { logger: loggerOf(book, host) }));
    instance.shop = await world.settle(Shop.open(book, host, this.#release, coordinator));
    if (role === 'worker') instance.shop.startWorker();
    return instance;
  }

  #connect(process: Process): Promise<Client> {
    return Client.connect({ connector: process.connector(), clock: process, random: this.#world.random, sessionTimeoutMs: SESSION_MS });
  }

  async #close(instance: Instance, isImpatient = false): Promise<void> {
    const { host, process, shop, ended } = instance;
    if (!this.#instances.delete(instance)) return;
    this.#book.note(`${host.name} closes`);
    const closed = new Promise((resolve) => process.defer(() => resolve(shop?.coordinator.close())));
    if (isImpatient) process.setTimer(KILL_MS, () => this.#kill(instance, 'harmless'));
    await this.#world.settle(Promise.race([closed, ended]));
    process.kill();
  }

  /** Resolves if the task that calls it goes on. */
  async #poison(instance: Instance, way: Poison): Promise<void> {
    if (way === 'blocks' || way === 'stalls') return this.#block(instance, way === 'blocks' ? 2 * EXPIRY_MS : STALL_MS, 'poison');
    if (way === 'crashes') {
      this.#book.note(`${instance.host.name} closes after an uncaught error`);
      this.#instances.delete(instance);
      this.#noteTrouble('poison');
      await instance.shop?.coordinator.close();
    }
    this.#kill(instance, way === 'kills' ? 'poison' : 'harmless');
    await new Promise(() => {});
  }

  #kill(instance: Instance, cause: Trouble['cause']): void {
    this.#book.note(`${instance.host.name} is killed`);
    this.#noteTrouble(cause);
    this.#instances.delete(instance);
    instance.process.kill();
    instance.end();
  }

  #block({ host, process }: Instance, ms: number, cause: Trouble['cause']): void {
    this.#book.note(`${host.name} blocks for ${ms} ms`);
    process.block(ms);
    this.#noteTrouble(cause, process.trueMs);
  }

  #noteTrouble(cause: Trouble['cause'], endMs = this.#world.nowMs): void {
    this.#book.troubles.push({ cause, fromMs: this.#world.nowMs, toMs: endMs + EXPIRY_MS });
  }
}
