/** Runs one part with one seed. */
import { LogStorage } from '@quorate/log';
import { InvariantError } from '@quorate/protocol';
import { ContractError, StorageFaults } from '@quorate/testkit';
import { keepLocks } from './locks.ts';
import { damageCopies } from './matrix.ts';
import { keepTree } from './pages.ts';
import type { StorageOrder } from './parts.ts';
import { rot } from './rot.ts';
import { count, FAILED_CALLS, POWER_LOSSES, type Tally } from './tally.ts';

/** Kills are cheap, so each seed of the part "power" also kills this many other stores. */
const KILLS = 100;

export async function runOrder({ part, seed }: StorageOrder): Promise<Tally> {
  const tally: Tally = { counts: {}, failures: [] };
  const used: StorageFaults[] = [];
  const faults = (seed: number, batches: number, segmentBytes = 1024): StorageFaults => {
    const created = new StorageFaults({ seed, batches, isAtomic: true, onDisk: (ports) => new LogStorage({ ...ports, segmentBytes }) });
    used.push(created);
    return created;
  };
  try {
    if (part === 'power') {
      await faults(seed, 8).losePower();
      for (let i = 0; i < KILLS; i++) await faults(seed * KILLS + i, 8).kill();
    }
    if (part === 'rot') rot(await faults(seed, 10, 4096).files(), seed, tally);
    if (part === 'matrix') damageCopies(seed, tally);
    if (part === 'pages') keepTree(seed, tally);
    if (part === 'locks') keepLocks(seed, tally);
    if (part === 'faults') await faults(seed, 10).failEachCall();
  } catch (error) {
    if (error instanceof ContractError) tally.failures.push(error.message);
    else if (error instanceof InvariantError) tally.failures.push(`seed ${seed}: ${error.stack}`);
    else throw error;
  }
  for (const { counts } of used) {
    count(tally, POWER_LOSSES, counts.powerLosses);
    count(tally, FAILED_CALLS, counts.failedCalls);
    count(tally, 'tolerated', counts.toleratedCalls);
    count(tally, 'power losses during recovery', counts.lossesDuringRecovery);
  }
  return tally;
}
