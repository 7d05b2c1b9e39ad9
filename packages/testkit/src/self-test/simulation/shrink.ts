/**
 * Shrinks a failure by delta debugging (Zeller and Hildebrandt, 2002). It reruns the seed with
 * fewer faults, fewer clients and less time, as long as the same property fails. Removing a fault
 * or client does not change the random numbers of the others, so the failure usually survives.
 */

import { refuseUnknown } from '@quorate/protocol/internal';
import type { Knobs } from '../../world/knobs.js';
import { type SimulationOptions, type SimulationResult, simulate } from './simulation.js';

export interface Shrunk {
  /** The smallest options found that still fail. */
  readonly options: SimulationOptions;
  readonly result: SimulationResult;
  /** The number of runs that shrinking took. */
  readonly runs: number;
}

export interface ShrinkOptions {
  /** The maximum number of runs. */
  readonly runsMax: number;
  /** Called after every run. */
  readonly onRun?: (runs: number, faults: number) => void;
}

/** Shrinks a failing run. `first` is the result of `simulate(options)`. */
export function shrink(options: SimulationOptions, first: SimulationResult, shrinking: ShrinkOptions): Shrunk {
  refuseUnknown('shrink', shrinking, { runsMax: true, onRun: true });
  const { runsMax, onRun } = shrinking;
  let best = { options: { ...options, onlyFaults: new Set(first.struck) } as SimulationOptions, result: first };
  let runs = 0;
  /** Tries a change. If the same property still fails, keeps the change and returns true. */
  const tryChange = (change: Partial<SimulationOptions>): boolean => {
    if (runs >= runsMax) return false;
    const changed = { ...best.options, ...change };
    const result = simulate(changed);
    runs++;
    onRun?.(runs, changed.onlyFaults?.size ?? 0);
    if (result.violation?.property !== (first.violation?.property ?? '')) return false;
    best = { options: changed, result };
    return true;
  };
  const tryKnobs = (knobs: Partial<Knobs>): boolean => tryChange({ knobs: { ...best.options.knobs, ...knobs } });
  const endAtViolation = (): boolean => tryKnobs({ runMs: Math.ceil(best.result.virtualMs) });
  endAtViolation();
  dropFaults(first.struck, (kept) => tryChange({ onlyFaults: new Set(kept) }));
  for (let clients = 1; clients < best.result.clients; clients++) if (tryKnobs({ clients })) break;
  endAtViolation();
  return { ...best, runs };
}

/** Removes faults in smaller and smaller groups, as long as the rest still fail. */
function dropFaults(faults: readonly number[], stillFail: (kept: readonly number[]) => boolean, parts = 2): void {
  if (faults.length === 0) return;
  const size = Math.ceil(faults.length / parts);
  for (let at = 0; at < faults.length; at += size) {
    const kept = faults.toSpliced(at, size);
    if (stillFail(kept)) return dropFaults(kept, stillFail, Math.max(2, parts - 1));
  }
  if (size > 1) dropFaults(faults, stillFail, Math.min(faults.length, parts * 2));
}
