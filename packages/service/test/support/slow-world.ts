/** A world with long sessions, in which hours are cheap, clocks can be wrong and processes die. */
import { Client } from 'quorate';
import { onTestFinished } from 'vitest';
import { SESSION_MS, World } from '../../../../checks/harness/leaping-world.ts';
import { type Hardware, Process } from '../../../../checks/harness/virtual-process.ts';
import { type Coordinator, type CoordinatorOptions, openCoordinator } from '../../src/index.js';

export { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../checks/harness/cron-oracle.ts';
export { EXPIRY_MS, SESSION_MS } from '../../../../checks/harness/leaping-world.ts';

/** Half a second after midnight UTC. */
export const START_MS = Date.UTC(2027, 0, 1) + 500;

export interface Instance {
  readonly coordinator: Coordinator;
  readonly process: Process;
  readonly client: Client;
}

interface InstanceOptions extends CoordinatorOptions {
  readonly skewMs?: number;
  readonly hardware?: Hardware;
}

export class SlowWorld extends World {
  /** The lines of all instances, each after its level. */
  readonly log: string[] = [];

  static async open(): Promise<SlowWorld> {
    const world = new SlowWorld(1);
    onTestFinished(() => world[Symbol.asyncDispose]());
    world.leap(START_MS);
    await world.start();
    return world;
  }

  async join({ skewMs = 0, hardware, ...options }: InstanceOptions = {}): Promise<Instance> {
    const process = Object.assign(new Process(this, hardware), { skewMs });
    onTestFinished(() => process.kill());
    const at = (level: string) => (_: object, message: string) => void this.log.push(`${level}: ${message}`);
    let client!: Client;
    const connect = async (): Promise<Client> => {
      client = await Client.connect({ connector: process.connector(), clock: process, random: this.random, sessionTimeoutMs: SESSION_MS });
      return client;
    };
    const logger = { info: at('info'), warn: at('warn'), error: at('error') };
    // An import takes real time, in which `settle` could use up its virtual hour.
    if (options.registry !== undefined) await import('../../src/telemetry/metrics.js');
    const coordinator = await this.settle(openCoordinator({ connect }, { logger, ...options }));
    return { coordinator, process, client };
  }

  /** Closes instances, and leaps over a time in which nothing runs. */
  async switchOff(ms: number, ...instances: Instance[]): Promise<void> {
    for (const { coordinator } of instances) await this.settle(coordinator.close());
    this.leap(ms);
  }

  /** Resolves after a time in a process, or when a signal aborts. */
  sleep({ process }: Instance, ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      process.setTimer(ms, resolve);
      signal?.addEventListener('abort', () => resolve());
    });
  }

  linesWith(pattern: RegExp): string[] {
    return this.log.filter((line) => pattern.test(line));
  }
}

/** Collects the scheduled times of runs, as `01 03:00` for the first of a month. */
export function recorder(): { readonly times: string[]; task(run: { readonly scheduledAt: Date }): void } {
  const times: string[] = [];
  return { times, task: ({ scheduledAt }) => void times.push(scheduledAt.toISOString().replace(/.*-(\d\d)T(\d\d:\d\d).*/, '$1 $2')) };
}
