/** The options and outcomes of seeds. Seeds share no state, so any child can run any seed. */
import type { Level, SimulationOptions, SimulationResult } from '@quorate/testkit';

/** The seeds to which an option applies. */
export type Share = 'all' | 'some' | 'none';

/** The options that all seeds share. They are sent to the children as JSON. */
export interface SeedOptions {
  readonly level: Level;
  readonly servers?: number | undefined;
  readonly runMs?: number | undefined;
  readonly clients?: number | undefined;
  /** True if every simulated disk runs the real store of @quorate/log. */
  readonly logDisks: boolean;
  /** True if disks fall sick for good, instead of the random faults. */
  readonly sick?: boolean;
  /** True for short runs, in which any knob meets any other. */
  readonly short?: boolean;
  /** The seeds in which the members change. */
  readonly reconfig: Share;
  /** The seeds in which the servers begin with new stores. */
  readonly founding: Share;
  /** The numbers of the faults to inject; all if undefined. */
  readonly onlyFaults?: readonly number[] | undefined;
}

/** A batch of seeds for a child. */
export interface SeedOrder {
  readonly seeds: readonly number[];
  /** The seeds to run a second time, as a check of determinism. */
  readonly twice: readonly number[];
  readonly how: SeedOptions;
}

/** The result of one seed. */
export type SeedOutcome = Omit<SimulationResult, 'lastEvents'> & {
  /** False if a second run produced a different trace. */
  readonly repeated: boolean;
  readonly ranTwice: boolean;
};

export interface SeedRun {
  readonly from: number;
  readonly count: number;
  readonly jobs: number;
  readonly how: SeedOptions;
  /** Returns false to stop handing out seeds. Batches in progress still finish. */
  readonly shouldContinue: () => boolean;
  readonly onOutcome: (outcome: SeedOutcome) => void;
}

/** Returns true if a seed changes the members without being told to: every third one does. */
export function reconfiguresByDefault(seed: number): boolean {
  return seed % 3 === 2;
}

/** Returns true if a seed begins with a founding without being told to: every fourth one does. */
export function foundsByDefault(seed: number): boolean {
  return seed % 4 === 0;
}

export function simulationOf(
  seed: number,
  { level, servers, runMs, clients, logDisks, sick, short, reconfig, founding, onlyFaults }: SeedOptions,
): SimulationOptions {
  const reconfigures = reconfig === 'some' ? reconfiguresByDefault(seed) : reconfig === 'all';
  const founds = founding === 'some' ? foundsByDefault(seed) : founding === 'all';
  return {
    seed,
    level,
    servers,
    ...(onlyFaults !== undefined && { onlyFaults: new Set(onlyFaults) }),
    knobs: {
      ...(runMs !== undefined && { runMs }),
      ...(clients !== undefined && { clients }),
      ...(logDisks && { logDisks }),
      ...(short === true && { short }),
      ...(sick === true ? { sickens: true } : { ...(reconfigures && { reconfigures }), ...(founds && { founds }) }),
    },
  };
}
