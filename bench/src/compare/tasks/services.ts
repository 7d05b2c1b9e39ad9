/** Runs the service of each entrant in a process of its own, with its servers. */
import { temporaryFolder } from '../builds.js';
import { Child } from '../child.js';
import { Cluster } from '../cluster.js';
import { processorMs } from '../processes.js';
import type { TaskEntrant } from './entrants.js';
import type { Memory, MemoryOrder, Opening, Round, TaskOrder } from './order.js';

export interface Figures extends Round {
  readonly perSecond: number;
  /** The processor time of the service and its servers per task, in microseconds. */
  readonly cpuUs: number;
}

export class Services {
  readonly #clusters = new Map<TaskEntrant, Cluster>();
  readonly #children = new Map<TaskEntrant, Child>();

  /** Starts an entrant with an empty queue. */
  async start(entrant: TaskEntrant): Promise<void> {
    const cluster = entrant.servers && (await Cluster.create(entrant.servers.launcher, entrant.servers.setup));
    if (cluster !== undefined) {
      this.#clusters.set(entrant, cluster);
      cluster.start();
      await cluster.serving();
    }
    const child = new Child(entrant.name, entrant.command, ['--expose-gc']);
    this.#children.set(entrant, child);
    await child.ask({ ports: cluster?.ports ?? [], folder: temporaryFolder() } satisfies Opening);
  }

  async measure(entrant: TaskEntrant, order: TaskOrder): Promise<Figures> {
    const child = this.#children.get(entrant) as Child;
    const pids = [child.pid, ...(this.#clusters.get(entrant)?.pids ?? [])];
    const processorBefore = processorMs(pids);
    const round = await child.ask<Round>(order);
    const cpuUs = ((processorMs(pids) - processorBefore) * 1_000) / round.count;
    return { ...round, perSecond: (round.count * 1_000) / round.elapsedMs, cpuUs };
  }

  memoryOf(entrant: TaskEntrant): Promise<Memory> {
    return (this.#children.get(entrant) as Child).ask({ type: 'memory' } satisfies MemoryOrder);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const child of this.#children.values()) await child.stop();
    for (const cluster of this.#clusters.values()) await cluster[Symbol.asyncDispose]();
  }
}
