/** Runs of a scenario without faults, except that one request is interrupted in each of them. */

import { knownOf, refuseUnknown } from '@quorate/protocol/internal';
import { RUN_OPTION_NAMES, runSimulated, type SimulatedRun, type SimulatedRunOptions } from './run-simulated.js';
import type { Scenario } from './scenario.js';
import type { Interruption } from './scenario-run.js';

export interface InterruptOptions extends Pick<SimulatedRunOptions, 'seed' | 'turn' | 'servers' | 'runMs'> {
  /**
   * The share of requests that are interrupted: 1 for every request, 10 for every tenth. 1 if
   * absent. The seed decides which ones.
   */
  readonly every?: number | undefined;
  /**
   * True to interrupt each request in only one of the four ways, in turn; false if absent, for all
   * four ways.
   */
  readonly oneWayEach?: boolean | undefined;
}

/** A run and its interruption. */
export interface InterruptedRun extends SimulatedRun {
  /** Undefined for the first run, which has none. */
  readonly interruption: Interruption | undefined;
}

/**
 * The default time for which programs run, in virtual milliseconds. It includes the election of the
 * first leader.
 */
const RUN_MS = 1_500;

/** The ways to interrupt a request. */
const WAYS = [
  { fate: 'lose request', expires: false },
  { fate: 'lose reply', expires: true },
  { fate: 'lose request', expires: true },
  { fate: 'lose reply', expires: false },
] as const;

/**
 * Runs a scenario without an interruption, and then once for each interruption. Each run has its
 * violation, which is not thrown.
 */
export async function* runWithInterruptions(scenario: Scenario, options: InterruptOptions): AsyncGenerator<InterruptedRun> {
  refuseUnknown('runWithInterruptions', options, { every: true, oneWayEach: true, ...RUN_OPTION_NAMES });
  const { every = 1, runMs = RUN_MS, oneWayEach = false } = options;
  const common = { ...knownOf(options, RUN_OPTION_NAMES), runMs, calm: true };
  const undisturbed = await runSimulated(scenario, common);
  yield { ...undisturbed, interruption: undefined };
  let number = options.seed;
  for (const [part, requests] of undisturbed.requests) {
    for (let request = 1; request <= requests; request++) {
      const turn = (options.seed + request) % WAYS.length;
      for (const way of oneWayEach ? WAYS.slice(turn, turn + 1) : WAYS) {
        if (number++ % every !== 0) continue;
        const interruption = { part, request, ...way };
        yield { ...(await runSimulated(scenario, { ...common, interruption })), interruption };
      }
    }
  }
}

/** Returns an interruption in words. */
export function describeInterruption({ part, request, fate, expires }: Interruption): string {
  return `request ${request} of ${part}: ${fate}, and the ${expires ? 'session' : 'connection'} ends`;
}
