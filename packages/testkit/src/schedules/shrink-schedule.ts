/**
 * Shrinks a schedule while the same rule keeps failing: fewer faults first, then earlier and
 * shorter ones, at round times. No single fault can be removed from the result, unless the limit of
 * runs was reached.
 *
 * fast-check would bisect every time down to the millisecond. That takes many whole simulations,
 * and leaves a fragile regression test.
 */

import { platformWarning } from '@quorate/ports/internal';
import type { Violation } from '../check/verdict.js';
import type { Fault, FaultSchedule } from '../faults/schedule.js';
import { nextTurn } from '../scenario/next-turn.js';
import type { FaultRun } from './run-schedule.js';

const RUNS_MAX = 300;

type Outcome = Pick<FaultRun, 'schedule' | 'violation' | 'virtualMs'>;

interface Shrinking<Run, Input> {
  /** Yields the inputs that are simpler than that of a run, the boldest first. */
  simpler(run: Run): Iterable<Input>;
  keyOf(input: Input): string;
  run(input: Input): Promise<Run>;
}

/** Tells of a failure before it is shrunk, which may take longer than a test runner allows. */
export async function announceFailure(run: number, { property, message }: Violation, seed?: number, waitAdvice?: string): Promise<void> {
  const origin = seed === undefined ? `run ${run}` : `run ${run} of seed ${seed}`;
  const what = waitAdvice === undefined ? `It broke "${property}": ${message}` : `A wait ran out: ${message}. ${waitAdvice}`;
  platformWarning(`${origin} has failed, and is being shrunk, which can take minutes. ${what}`);
  // The warning is printed in a later task, and a run in virtual time may never yield to one.
  await nextTurn();
}

/** Returns the run with the simplest schedule that violates the same rule as `failed`. */
export function shrinkSchedule<Run extends Outcome>(failed: Run, run: (schedule: FaultSchedule) => Promise<Run>): Promise<Run> {
  return shrink<Run, FaultSchedule>(failed, { simpler: simplerSchedules, keyOf: (schedule) => JSON.stringify(schedule), run });
}

/** Does the same for any input of a run. */
export function shrink<Run extends Pick<Outcome, 'violation'>, Input>(
  failed: Run,
  { simpler, keyOf, run }: Shrinking<Run, Input>,
): Promise<Run> {
  const tried = new Set<string>();
  const simplify = async (best: Run): Promise<Run> => {
    for (const input of simpler(best)) {
      if (tried.size >= RUNS_MAX) break;
      const key = keyOf(input);
      if (tried.has(key)) continue;
      tried.add(key);
      const result = await run(input);
      if (result.violation?.property === failed.violation?.property) return simplify(result);
    }
    return best;
  };
  return simplify(failed);
}

function* simplerSchedules({ schedule, virtualMs }: Outcome): Generator<FaultSchedule> {
  yield [];
  yield schedule.filter(({ atMs }) => atMs <= virtualMs);
  for (const fault of schedule) yield [fault];
  for (const index of schedule.keys()) yield schedule.toSpliced(index, 1);
  for (const [index, fault] of schedule.entries()) for (const simpler of simplerFaults(fault)) yield schedule.with(index, simpler);
}

function* simplerFaults(fault: Fault): Generator<Fault> {
  for (const atMs of smallerTimes(fault.atMs)) yield { ...fault, atMs };
  if ('forMs' in fault) for (const forMs of smallerTimes(fault.forMs ?? 0)) yield { ...fault, forMs };
  if (fault.type === 'partition' && fault.servers.length > 1)
    for (const index of fault.servers.keys()) yield { ...fault, servers: fault.servers.toSpliced(index, 1) };
}

/** Returns a few round times below `ms`. */
function smallerTimes(ms: number): number[] {
  const roundDown = (value: number, step: number): number => Math.floor(value / step) * step;
  return [roundDown(ms / 2, 100), roundDown(ms - 1, 500), roundDown(ms, 100), roundDown(ms, 10)].filter((time) => time > 0 && time < ms);
}
