/** Keeps contestants under load until their rates have stopped rising. */
import { rounded } from './compare/table.js';
import { median } from './report.js';

/** The number of steps in the shortest warm-up. */
const STEPS_MIN = 9;

/** Fewer steps must be level from their start, because noise easily hides the end of a rise. */
const STEPS_AFTER_RISE_MIN = 3 * STEPS_MIN;

/** The longest warm-up, as a multiple of the shortest. */
const EXTENSION_MAX = 30;

/** A rate still rises if the last third of its steps exceeds an earlier third by this factor. */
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

export interface Side {
  /** Runs the load that is to be measured for a time, and returns its rate. */
  run(timeMs: number): Promise<number>;
  /** Returns the CPU time that Java's compilers have used in its servers. */
  readonly compilingMs?: () => number;
}

export function isWarm(steps: readonly Step[]): boolean {
  if (steps.length < STEPS_MIN || isCompiling(steps)) return false;
  const third = Math.floor(steps.length / 3);
  const hasRisenSince = (earlier: readonly Step[]): boolean => rateOf(steps.slice(-third)) > RISE * rateOf(earlier);
  if (steps.length < STEPS_AFTER_RISE_MIN && hasRisenSince(steps.slice(0, third))) return false;
  return !hasRisenSince(steps.slice(-2 * third, -third));
}

/**
 * Warms the sides, and returns a description of each warm-up. JVMs that compile begin alone. Then
 * all take turns until the last is warm, because V8 discards compiled code while it is idle.
 */
export async function warmUp({ warmupMs, warmupFactor = 1 }: WarmUpOptions, sides: readonly Side[]): Promise<string[]> {
  if (warmupMs === 0) return sides.map(() => '**cold**');
  const all = sides.map((side) => new Warming(side, warmupMs / STEPS_MIN));
  const turns: (readonly Warming[])[] = [];
  let ahead = warmupFactor > 0 ? all : [];
  while (!all.every(({ hasWarmed }) => hasWarmed) && turns.length < STEPS_MIN * (warmupFactor === 0 ? 1 : EXTENSION_MAX)) {
    const turn = ahead.length > 0 ? ahead : all;
    for (const warming of turn) await warming.step();
    turns.push(turn);
    ahead = ahead.filter(({ steps }) => isCompiling(steps));
  }
  for (let pass = 1; pass < warmupFactor; pass++) for (const warming of turns.flat()) await warming.step();
  return all.map((warming) => `${warming.hasWarmed && warmupFactor > 0 ? 'warm' : '**not warm**'} ${warming.describe()}`);
}

class Warming {
  readonly steps: Step[] = [];
  hasWarmed = false;
  readonly #side: Side;
  readonly #stepMs: number;
  #spentMs = 0;

  constructor(side: Side, stepMs: number) {
    this.#side = side;
    this.#stepMs = stepMs;
  }

  async step(): Promise<void> {
    const { compilingMs = () => 0 } = this.#side;
    const [startMs, compiledMs] = [performance.now(), compilingMs()];
    const perSecond = await this.#side.run(this.#stepMs);
    const tookMs = performance.now() - startMs;
    this.#spentMs += tookMs;
    this.steps.push({ perSecond, compilingShare: (compilingMs() - compiledMs) / tookMs });
    this.hasWarmed ||= isWarm(this.steps);
  }

  describe(): string {
    const first = this.steps.find(({ perSecond }) => perSecond > 0)?.perSecond ?? 1;
    const last = rateOf(this.steps.slice(-Math.floor(this.steps.length / 3)));
    return `after ${rounded(this.#spentMs / 1_000)} s, at ${rounded(last / first, 2)} × its first rate`;
  }
}

function isCompiling(steps: readonly Step[]): boolean {
  return median(steps.slice(-STEPS_MIN).map(({ compilingShare }) => compilingShare)) > COMPILING_SHARE_MAX;
}

function rateOf(steps: readonly Step[]): number {
  return median(steps.map(({ perSecond }) => perSecond));
}
