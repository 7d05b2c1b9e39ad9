/** The processes of one service around one queue, and its server. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Child } from '../child.js';
import { Cluster } from '../cluster.js';
import { processorMs, residentBytes } from '../processes.js';
import type { TaskEntrant } from './entrants.js';
import type { FleetOrder } from './order.js';

export const TASKS_PER_SECOND = 200;
/** The rate of the adds that are timed. It keeps a computing worker busy between the rounds. */
const TIMED_PER_SECOND = 50;

/** The time after which a task counts as missing. */
const STALL_MS = 60_000;
const POLL_MS = 100;

export type FleetEntrant = Required<TaskEntrant>;

export class Fleet {
  readonly #entrant: FleetEntrant;
  readonly #cluster: Cluster;
  readonly #workers: Child[] = [];
  readonly #producers: Child[] = [];
  #added = 0;

  private constructor(entrant: FleetEntrant, cluster: Cluster) {
    this.#entrant = entrant;
    this.#cluster = cluster;
  }

  static async start(entrant: FleetEntrant): Promise<Fleet> {
    const cluster = await Cluster.create(entrant.servers.launcher, entrant.servers.setup);
    cluster.start();
    await cluster.serving();
    return new Fleet(entrant, cluster);
  }

  /** Starts a process that stays, and gives it its first order. */
  async grow(order: FleetOrder): Promise<void> {
    const child = this.#spawn();
    (order.type === 'work' || order.type === 'compute' ? this.#workers : this.#producers).push(child);
    await child.ask(order);
  }

  /** Adds tasks at the fixed rate, and returns the processor time for each in microseconds. */
  async flow(timeMs: number): Promise<number> {
    const pids = [...this.#cluster.pids, ...[...this.#workers, ...this.#producers].map(({ pid }) => pid)];
    const count = Math.ceil((TASKS_PER_SECOND * timeMs) / 1_000 / this.#producers.length);
    const total = count * this.#producers.length;
    const beforeMs = processorMs(pids);
    this.#added += total;
    await askAll(this.#producers, { type: 'spread', count, timeMs });
    await this.#untilAllHaveRun();
    return (1_000 * (processorMs(pids) - beforeMs)) / total;
  }

  /** Returns the median time of an add in milliseconds. It does not wait for the tasks to run. */
  timeAdds(timeMs: number): Promise<number> {
    const count = Math.ceil((TIMED_PER_SECOND * timeMs) / 1_000);
    return (this.#producers[0] as Child).ask<number>({ type: 'time', count, timeMs } satisfies FleetOrder);
  }

  /** Runs a process from its start until it has added one task. */
  async runScript() {
    const beganAtMs = performance.now();
    const script = this.#spawn();
    try {
      await script.ask({ type: 'fill', count: 1 } satisfies FleetOrder);
      return {
        ms: performance.now() - beganAtMs,
        scriptBytes: residentBytes(script.pid),
        producerBytes: residentBytes((this.#producers[0] as Child).pid),
        serverBytes: residentBytes(this.#cluster.pids[0] as number),
      };
    } finally {
      await script.stop();
    }
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#producers, ...this.#workers].map((child) => child.stop()));
    await this.#cluster[Symbol.asyncDispose]();
  }

  #spawn(): Child {
    return new Child(this.#entrant.name, [...this.#entrant.command, String(this.#cluster.ports[0])]);
  }

  async #untilAllHaveRun(): Promise<void> {
    for (const giveUpAtMs = performance.now() + STALL_MS; ;) {
      await sleep(POLL_MS);
      const runs = await askAll(this.#workers, { type: 'count' });
      if (runs === this.#added) return;
      if (runs > this.#added || performance.now() > giveUpAtMs) throw new Error(`${this.#added} tasks have had ${runs} runs`);
    }
  }
}

/** Returns the number of tasks that the processes have run. */
async function askAll(children: readonly Child[], order: FleetOrder): Promise<number> {
  return (await Promise.all(children.map((child) => child.ask<number>(order)))).reduce((sum, runs) => sum + runs, 0);
}
