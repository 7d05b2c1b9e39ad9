/** The parts of the workloads of `npm run bench scale`. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Client, Ensemble } from 'quorate';

/** Steps that run once at a usual size, and once at ten times that. Each step is a row. */
export interface Workload {
  readonly title: string;
  /** The usual number of items. */
  readonly size: number;
  /** True if the clients are part of the server's `Ensemble`. Otherwise they use TCP. */
  readonly isEmbedded?: boolean;
  run(setup: Setup): Promise<void>;
}

/** One empty server in this process. It and its clients are closed after the run. */
export interface Setup {
  readonly size: number;
  readonly ensemble: Ensemble;
  /** The server's address, as a connect string. */
  readonly address: string;
  readonly client: Client;
  /** Opens one more session. */
  readonly connect: () => Promise<Client>;
  /** Runs and times a step, whose job must grow no faster than `size`. */
  readonly measure: <Result>(step: string, task: () => Promise<Result>) => Promise<Result>;
}

export type Workloads = Readonly<Record<string, Workload>>;

/** Calls `operation` with each index below `count`, and keeps `outstanding` calls in flight. */
export async function repeat(count: number, operation: (index: number) => Promise<unknown>, outstanding = 100): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    while (next < count) await operation(next++);
  };
  await Promise.all(Array.from({ length: outstanding }, work));
}

/** Calls `operation` with each index below `count`, without waiting in between. */
export function atOnce<Result>(count: number, operation: (index: number) => Promise<Result>): Promise<Result[]> {
  return Promise.all(Array.from({ length: count }, (_, index) => operation(index)));
}

/** Takes `count` items from `items`, ends its loop, and returns the last one. */
export async function take<Item>(count: number, items: AsyncIterable<Item>): Promise<Item> {
  let taken = 0;
  for await (const item of items) if (++taken === count) return item;
  throw new Error(`the loop has ended after ${taken} of ${count} items`);
}

/** Returns a promise that resolves at the call of `tick` with the number `count`. */
export function countdown(count: number): { readonly tick: () => void; readonly done: Promise<void> } {
  let left = count;
  let end: () => void;
  const done = new Promise<void>((resolve) => {
    end = resolve;
  });
  return { tick: () => void (--left === 0 && end()), done };
}

/** Runs a task with an empty folder, and removes that. */
export async function inFolder(task: (folder: string) => Promise<void>): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
  await task(folder).finally(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
}
