/** Runs a part in several processes, seed after seed, until it has done enough or has failed. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { inParallel } from '../../harness/parallel.ts';
import type { Tally } from './tally.ts';

export type PartName = 'power' | 'rot' | 'faults' | 'matrix' | 'pages' | 'locks';

export interface StorageOrder {
  readonly part: PartName;
  readonly seed: number;
}

export interface Part {
  readonly name: PartName;
  /** The label of the count that must reach `enough`. */
  readonly counted: string;
  readonly enough: number;
}

export interface RunOptions {
  readonly firstSeed: number;
  readonly jobs: number;
}

/** The program to bundle for `runPart`. */
export const CHILD = new URL('./child.ts', import.meta.url);

/** @param program the bundle of `CHILD`. */
export async function runPart(program: string, { name, counted, enough }: Part, { firstSeed, jobs }: RunOptions): Promise<Tally> {
  const sum: Tally = { counts: {}, failures: [] };
  let seed = firstSeed;
  const isEnough = (): boolean => (sum.counts[counted] ?? 0) >= enough || sum.failures.length > 0;
  await inParallel(
    jobs,
    Array.from({ length: jobs }, () => async () => {
      const child = fork(program, { execArgv: [] });
      const end = ended(child);
      // The child also exits after its last order, when nothing awaits this promise.
      end.catch(() => {});
      while (!isEnough()) {
        child.send({ part: name, seed: seed++ } satisfies StorageOrder);
        const [tally] = (await Promise.race([once(child, 'message'), end])) as [Tally];
        for (const [what, times] of Object.entries(tally.counts)) sum.counts[what] = (sum.counts[what] ?? 0) + times;
        sum.failures.push(...tally.failures);
      }
      child.disconnect();
    }),
  );
  return sum;
}

async function ended(child: ReturnType<typeof fork>): Promise<never> {
  const [status] = (await once(child, 'exit')) as [number | null];
  throw new Error(`a process that tests the store ended with status ${status}`);
}
