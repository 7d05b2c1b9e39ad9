/** The life of a queue between small web processes and large workers. */
import { Client } from '@quorate/client';
import { oneIn, pick, randomBelow } from '@quorate/ports/internal';
import { OpCode } from '@quorate/protocol';
import { type Coordinator, openCoordinator, type Queue } from '@quorate/service';
import type { Violation } from '@quorate/testkit';
import { MINUTE_MS } from '../../harness/cron-oracle.ts';
import { EXPIRY_MS, SESSION_MS, Violated, World } from '../../harness/leaping-world.ts';
import { Process } from '../../harness/virtual-process.ts';

const MIB = 2 ** 20;
const WORKER_MIB = 32;
const WEB_MIBS = [2, 2, 4, 8, WORKER_MIB];

const EPISODES = 4;
const REPLICAS = '/quorate/queues/q/replicas';

/** Ids are long, so that a few dozen would crowd the memory of a small process. */
const ID_LENGTH = 1_000;
/** More than the memory of a task with such an id, besides its data. */
const TASK_BYTES = 4_000;

/** The time that a service may take to find a stand-in, and the time of an add from then on. */
const SETTLING_MS = 8_000;
const PROMPT_MS = 150;

/** The lines that a life may log. */
const EXPECTED = /wait for a worker|its state needs|has died|was interrupted|MiB of memory that its smallest|behind/;

interface Counts {
  tasks: number;
  /** The replicas that web processes have opened, and their warnings that they cannot. */
  loads: number;
  refusals: number;
  /** The adds that had to be prompt beside computing workers. */
  timed: number;
}

export async function liveWithWorkers(seed: number): Promise<{ violation?: Violation; counts: Counts; events: readonly string[] }> {
  await using world = new World(seed);
  const life = new Life(world);
  const { counts, events } = life;
  try {
    await life.play();
    return { counts, events };
  } catch (error) {
    if (!(error instanceof Violated)) throw error;
    return { violation: { property: error.property, message: error.message }, counts, events };
  }
}

interface Instance {
  readonly name: string;
  readonly heapMib: number;
  readonly process: Process;
  readonly coordinator: Coordinator;
  readonly queue: Queue<string>;
  /** The paths of the replicas that it has opened in this episode. */
  readonly loads: Set<string>;
  /** Its adds that have no outcome yet. */
  readonly adds: Set<Promise<unknown>>;
}

class Life {
  readonly counts: Counts = { tasks: 0, loads: 0, refusals: 0, timed: 0 };
  readonly events: string[] = [];
  readonly #world: World;
  readonly #workers: Instance[] = [];
  readonly #webs: Instance[] = [];
  /** The sizes of the tasks that were offered and have not run, by id. */
  readonly #unfinished = new Map<string, number>();
  readonly #acknowledged: string[] = [];
  /** For each process that has lacked memory, the time of its first step down in this episode. */
  readonly #outgrownAtMs = new Map<string, number>();
  /** The memory that tasks may take. The workers hold that with ease, so no add may be refused. */
  #tasksBytesMax = 0;
  /** The time for which each task holds the event loop of its worker. */
  #taskMs = 0;
  #started = 0;

  constructor(world: World) {
    this.#world = world;
  }

  async play(): Promise<void> {
    const world = this.#world;
    const { random } = world;
    world.leap(Date.UTC(2025, 0, 1));
    await world.start();
    world.cutsOneIn = pick(random, [50, 2 ** 31, 2 ** 31]);
    if (oneIn(random, 2)) await this.#startWeb();
    for (let left = pick(random, [1, 1, 2]); left > 0; left--) await this.#startWorker();
    for (let left = 1 + randomBelow(random, 2); left > 0; left--) await this.#startWeb();
    await world.pass(5_000);
    for (let count = 0; count < EPISODES; count++) {
      if (oneIn(random, 2)) await this.#pileUp();
      await pick(random, [this.#compute, this.#stayAway, this.#stayAway, this.#killWeb]).call(this);
      this.#judgeLoads();
    }
    await this.#end();
  }

  /** Adds reminders of any size, from any process. */
  async #pileUp(): Promise<void> {
    const { random } = this.#world;
    const [instance, size] = [pick(random, [...this.#webs, ...this.#workers]), 2 ** (10 + randomBelow(random, 7))];
    this.#note(`${instance.name} adds reminders of ${size} bytes`);
    for (let left = randomBelow(random, 25); left > 0; left--) {
      void this.#add(instance, { size, delayMs: randomBelow(random, 2 * MINUTE_MS) });
      await this.#world.pass(randomBelow(random, 50));
    }
  }

  async #compute(): Promise<void> {
    const world = this.#world;
    if (oneIn(world.random, 3)) this.#webs.push(await this.#start('web process', WORKER_MIB));
    const able = this.#webs.find(({ heapMib }) => heapMib === WORKER_MIB);
    this.#taskMs = pick(world.random, [300, 1_000, 3_000]);
    this.#note(`tasks compute for ${this.#taskMs} ms`);
    // Dead replicas, and connections that are cut, may delay any call.
    const isJudged = able !== undefined && world.cutsOneIn > 50 && (await this.#replicas()).length <= this.#workers.length + 1;
    const gapMs = Math.min(500, this.#taskMs / 1.2 / this.#workers.length);
    const beganAtMs = world.nowMs;
    this.#outgrownAtMs.clear();
    // If the queue outgrows a small stand-in, the search for one begins anew.
    const settledAtMs = (): number => Math.max(beganAtMs, ...this.#outgrownAtMs.values()) + SETTLING_MS;
    let times: Promise<number>[];
    let timedFromMs: number;
    do {
      while (world.nowMs < settledAtMs()) await this.#serve(settledAtMs() - world.nowMs, gapMs, able);
      if (oneIn(world.random, 3) && !isJudged) await this.#pileUp();
      timedFromMs = world.nowMs;
      ({ times } = await this.#serve(8 * gapMs, gapMs, able));
    } while (isJudged && timedFromMs < settledAtMs());
    this.#taskMs = 0;
    if (!isJudged) return;
    const slow = (await world.settle(Promise.all(times))).filter((ms) => ms > PROMPT_MS);
    this.counts.timed += times.length;
    if (2 * slow.length > times.length) world.fail('Prompt', `${able.name} could hold the queue, and its adds took ${slow.join(', ')} ms`);
  }

  /** Stops all workers for a moment or for minutes. */
  async #stayAway(): Promise<void> {
    const world = this.#world;
    const { random } = world;
    const gone = this.#workers.splice(0);
    for (const worker of gone) await this.#stop(worker, oneIn(random, 3));
    if (oneIn(random, 3)) await this.#pileUp();
    if (oneIn(random, 4)) await this.#killWeb();
    const awayMs = 2 ** (7 + randomBelow(random, 11));
    await this.#serve(awayMs, awayMs / 5);
    while (this.#workers.length < gone.length) await this.#startWorker();
    await this.#serve(randomBelow(random, 20_000), 3_000);
  }

  async #killWeb(): Promise<void> {
    const [web] = this.#webs.splice(randomBelow(this.#world.random, this.#webs.length), 1);
    await this.#stop(web as Instance, true);
    await this.#startWeb();
    await this.#serve(2_000, 500);
  }

  /** Adds small tasks for a time, and returns the time that each add takes. */
  async #serve(ms: number, gapMs: number, only?: Instance): Promise<{ times: Promise<number>[] }> {
    const world = this.#world;
    const times: Promise<number>[] = [];
    for (const endMs = world.nowMs + ms; world.nowMs < endMs;) {
      const web = only ?? pick(world.random, this.#webs);
      const { health } = web.coordinator;
      if (!health.isReady && world.cutsOneIn > 50) world.fail('Ready', `${web.name} is not ready: ${JSON.stringify(health)}`);
      times.push(this.#add(web, { size: 10 }));
      await world.pass(1 + randomBelow(world.random, Math.ceil(2 * gapMs)));
    }
    return { times };
  }

  async #add({ name, queue, adds }: Instance, { size, delayMs }: { size: number; delayMs?: number }): Promise<number> {
    const world = this.#world;
    if ([...this.#unfinished.values()].reduce((sum, bytes) => sum + bytes, size) > this.#tasksBytesMax) return 0;
    const [id, beganAtMs] = [String(++this.counts.tasks).padEnd(ID_LENGTH), world.nowMs];
    this.#unfinished.set(id, TASK_BYTES + size);
    const adding = queue.add('x'.repeat(size), { id, delayMs }).then(
      ({ isNew }) => (isNew ? this.#acknowledged.push(id) : world.fail('Once', `the add of task ${id.trim()} was applied twice`)),
      // A process has a limit of its own for the calls that wait.
      (error) => /on their way/.test(error.message) || world.fail('NoRefusal', `an add of ${name} has failed: ${error.message}`),
    );
    adds.add(adding);
    await adding;
    adds.delete(adding);
    return world.nowMs - beganAtMs;
  }

  /** An episode has one reason to stand in. A queue that has outgrown a process may shrink. */
  #judgeLoads(): void {
    for (const { name, loads } of this.#webs) {
      if (loads.size > 2) this.#world.fail('FewLoads', `${name} has loaded the queue ${loads.size} times in one episode`);
      this.counts.loads += loads.size;
      loads.clear();
    }
  }

  async #end(): Promise<void> {
    const world = this.#world;
    await world.settle(Promise.all(this.#webs.flatMap(({ adds }) => [...adds])));
    await world.pass(2 * MINUTE_MS + EXPIRY_MS);
    const lost = this.#acknowledged.find((id) => this.#unfinished.has(id));
    if (lost !== undefined) world.fail('NoLoss', `task ${lost.trim()} was added, and has not run`);
    for (let minutes = 0; (await this.#replicas()).length > this.#workers.length; minutes++) {
      if (minutes > 15) world.fail('StepsDown', 'a web process goes on holding the queue beside idle workers');
      await world.pass(MINUTE_MS);
    }
    const { queue } = this.#workers[0] as Instance;
    const forgotten = (await world.settle(Promise.all(this.#acknowledged.map((id) => queue.add('', { id }))))).find(({ isNew }) => isNew);
    if (forgotten !== undefined) world.fail('KeepsIds', `the id of task ${forgotten.id.trim()} was forgotten`);
    this.#judgeLoads();
    for (const instance of [...this.#webs, ...this.#workers]) await this.#stop(instance, false);
  }

  async #replicas(): Promise<string[]> {
    const world = this.#world;
    const client = await world.settle(world.ensemble.connect());
    const { children } = await world.settle(client.getChildren(REPLICAS));
    await world.settle(client.close());
    return children;
  }

  async #startWeb(): Promise<void> {
    this.#webs.push(await this.#start('web process', pick(this.#world.random, WEB_MIBS)));
  }

  async #startWorker(): Promise<void> {
    const worker = await this.#start('worker', WORKER_MIB);
    this.#tasksBytesMax = worker.coordinator.inspection.memory.roomBytes / 2;
    this.#workers.push(worker);
    worker.queue.work(({ id }) => {
      if (this.#taskMs > 0) worker.process.block(this.#taskMs);
      this.#unfinished.delete(id);
    });
  }

  async #start(kind: string, heapMib: number): Promise<Instance> {
    const world = this.#world;
    const { random } = world;
    const name = `${kind} ${++this.#started}`;
    const process = new Process(world, { heapBytes: heapMib * MIB, messageMs: pick(random, [0, 0, 0, 1]) });
    const [opened, loads] = [new Set<string>(), new Set<string>()];
    let isTooSmall = false;
    process.onRequest = (request) => {
      if (!('path' in request) || !request.path?.startsWith(`${REPLICAS}/`)) return;
      if (request.type === OpCode.delete && isTooSmall && !this.#outgrownAtMs.has(name)) this.#outgrownAtMs.set(name, world.nowMs);
      if (opened.has(request.path)) return;
      for (const paths of [opened, loads]) paths.add(request.path);
      this.#note(`${name} loads the queue`);
    };
    const log = (_: object, message: string): void => {
      this.#note(`${name} logs: ${message}`);
      if (message.includes('wait for a worker')) {
        this.counts.refusals++;
        isTooSmall = heapMib < WORKER_MIB;
      }
      if (!EXPECTED.test(message)) world.fail('NoErrors', `${name} logs: ${message}`);
    };
    const connect = () => Client.connect({ connector: process.connector(), clock: process, random, sessionTimeoutMs: SESSION_MS });
    this.#note(`${name} starts with ${heapMib} MiB`);
    const coordinator = await world.settle(openCoordinator({ connect }, { logger: { info() {}, warn: log, error: log } }));
    return { name, heapMib, process, coordinator, queue: await world.settle(coordinator.queue<string>('q')), loads, adds: new Set() };
  }

  async #stop({ name, process, coordinator, adds }: Instance, isKilled: boolean): Promise<void> {
    this.#note(`${name} ${isKilled ? 'is killed' : 'closes'}`);
    if (!isKilled) await this.#world.settle(Promise.all(adds).then(() => coordinator.close()));
    process.kill();
  }

  #note(text: string): void {
    this.events.push(`${this.#world.clock.now()} ${text}`);
  }
}
