/** Keeps a contestant under load until its rate has stopped rising. */
import { compilingMs } from './compare/processes.js';
import { rounded } from './compare/table.js';
import { median } from './report.js';

/** The number of steps in the shortest warm-up. */
const STEPS_MIN = 9;

/** The longest warm-up, as a multiple of the shortest. */
const EXTENSION_MAX = 30;

/** A rate still rises if the last third of its steps exceeds the middle third by this factor. */
const RISE = 1.05;

/** The share of a core above which JVMs still compile. Their rate can stall meanwhile. */
const COMPILING_SHARE_MAX = 0.05;

export interface WarmUpOptions {
  /** The least time under load. */
  readonly warmupMs: number;
  /** 2 doubles the time that a contestant has needed, and 0 stops after the least time. */
  readonly warmupFactor?: number;
}

export interface Step {
  readonly perSecond: number;
  /** The share of a core that Java's compilers have used. */
  readonly compilingShare: number;
}

export function isWarm(steps: readonly Step[]): boolean {
  if (steps.length < STEPS_MIN) return false;
  const third = Math.floor(steps.length / 3);
  const isRising = rateOf(steps.slice(-third)) > RISE * rateOf(steps.slice(-2 * third, -third));
  return !isRising && median(steps.slice(-STEPS_MIN).map(({ compilingShare }) => compilingShare)) <= COMPILING_SHARE_MAX;
}

/**
 * Returns a description of the warm-up, with its time and its first and last rate.
 *
 * @param run runs the load that is to be measured for a time, and returns its rate.
 * @param pids the servers, if they may be JVMs.
 */
export async function warmUp(
  { warmupMs, warmupFactor = 1 }: WarmUpOptions,
  run: (timeMs: number) => Promise<number>,
  pids: readonly number[] = [],
): Promise<string> {
  if (warmupMs === 0) return '**cold**';
  const steps: Step[] = [];
  const step = async (): Promise<void> => {
    const [startMs, compiledMs] = [performance.now(), compilingMs(pids)];
    const perSecond = await run(warmupMs / STEPS_MIN);
    steps.push({ perSecond, compilingShare: (compilingMs(pids) - compiledMs) / (performance.now() - startMs) });
  };
  const beganAtMs = performance.now();
  while (!isWarm(steps) && steps.length < STEPS_MIN * (warmupFactor === 0 ? 1 : EXTENSION_MAX)) await step();
  const verdict = warmupFactor > 0 && isWarm(steps) ? 'warm' : '**not warm**';
  const total = steps.length * warmupFactor;
  while (steps.length < total) await step();
  const first = steps.find(({ perSecond }) => perSecond > 0)?.perSecond ?? 1;
  const last = rateOf(steps.slice(-Math.floor(steps.length / 3)));
  return `${verdict} after ${rounded((performance.now() - beganAtMs) / 1_000)} s, at ${rounded(last / first, 2)} × its first rate`;
}

function rateOf(steps: readonly Step[]): number {
  return median(steps.map(({ perSecond }) => perSecond));
}
