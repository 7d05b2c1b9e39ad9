/** An ensemble in which server 1 has the store under test. A world has only one store. */
import type { Clock } from '@quorate/ports';
import type { Storage } from '@quorate/zab';
import { StorageMonitor } from '../../monitors/storage-monitor.js';
import type { ContractClause } from '../suite.js';
import { defineContract } from '../suite.js';
import type { SuiteWorld, Trial } from '../trial.js';
import { ENSEMBLE_RULE, playEnsemble } from './ensemble-steps.js';
import { Trio } from './trio.js';

/** Returns the last test of a suite. `open` gets the clock of the servers. */
export function ensembleOnStore<World extends SuiteWorld>(
  open: (world: World, trial: Trial, clock: Clock) => Storage | Promise<Storage>,
): readonly ContractClause<World>[] {
  function check(world: World, trial: Trial): Promise<void> {
    const monitor = new StorageMonitor((finding) => trial.report(() => finding));
    trial.progress = () => monitor.progress;
    const trio = new Trio(trial, (clock) => ({
      storage: async (sid) => (sid === 1 ? monitor.watch(await open(world, trial, clock)) : undefined),
      pending: () => monitor.unanswered && `the callback of ${monitor.unanswered}`,
      mayLose: false,
    }));
    return playEnsemble(trio, world, trial);
  }
  return defineContract((world: World) => world, [{ name: ENSEMBLE_RULE, kind: 'expensive', check }]);
}
