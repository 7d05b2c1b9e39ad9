/**
 * Shrinks a failure by delta debugging (Zeller and Hildebrandt, 2002). It reruns the seed with
 * fewer faults, fewer clients and less time, as long as the same property fails. Removing a fault
 * or client does not change the random numbers of the others, so the failure usually survives.
 */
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
export function shrink(options: SimulationOptions, first: SimulationResult, limits: ShrinkOptions): Shrunk {
  return new Shrinker(options, first, limits).run();
}

class Shrinker {
  readonly #property: string;
  readonly #limits: ShrinkOptions;
  #best: SimulationOptions;
  #result: SimulationResult;
  #runs = 0;

  constructor(options: SimulationOptions, first: SimulationResult, limits: ShrinkOptions) {
    this.#best = { ...options, onlyFaults: new Set(first.struck) };
    this.#result = first;
    this.#property = first.violation?.property ?? '';
    this.#limits = limits;
  }

  run(): Shrunk {
    this.#shortenRun();
    this.#dropFaults();
    this.#dropClients();
    this.#shortenRun();
    return { options: this.#best, result: this.#result, runs: this.#runs };
  }

  /** Tries a change. If the same property still fails, keeps the change and returns true. */
  #tryChange(change: Partial<SimulationOptions>): boolean {
    if (this.#runs >= this.#limits.runsMax) return false;
    this.#runs++;
    const options = { ...this.#best, ...change };
    const result = simulate(options);
    this.#limits.onRun?.(this.#runs, options.onlyFaults?.size ?? 0);
    if (result.violation?.property !== this.#property) return false;
    this.#best = options;
    this.#result = result;
    return true;
  }

  /** Ends the fault phase at the time of the violation. */
  #shortenRun(): void {
    const { virtualMs } = this.#result;
    this.#tryChange({ knobs: { ...this.#best.knobs, runMs: Math.ceil(virtualMs) } });
  }

  /** Removes faults in smaller and smaller groups. */
  #dropFaults(): void {
    let parts = 2;
    for (;;) {
      const faults = [...(this.#best.onlyFaults ?? [])];
      if (faults.length === 0 || this.#runs >= this.#limits.runsMax) return;
      const size = Math.ceil(faults.length / parts);
      if (this.#dropOne(faults, size)) {
        parts = Math.max(2, parts - 1);
      } else {
        if (size === 1) return;
        parts = Math.min(faults.length, parts * 2);
      }
    }
  }

  #dropOne(faults: readonly number[], size: number): boolean {
    for (let at = 0; at < faults.length; at += size) {
      const kept = faults.filter((_, i) => i < at || i >= at + size);
      if (this.#tryChange({ onlyFaults: new Set(kept) })) return true;
    }
    return false;
  }

  #dropClients(): void {
    for (let clients = 1; clients < this.#result.clients; clients++) {
      if (this.#tryChange({ knobs: { ...this.#best.knobs, clients } })) return;
    }
  }
}
