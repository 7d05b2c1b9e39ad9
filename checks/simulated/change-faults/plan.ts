/** The configuration that a seed draws. */
import type { Random } from '@quorate/ports';
import type { Limits } from '@quorate/zab';
import { between, chance, pick } from '../../../packages/testkit/src/world/random-streams.ts';
import type { DiskPlan } from './volume.ts';

export interface Plan {
  readonly servers: number;
  readonly observers: number;
  readonly snapshotEvery: number;
  /** The limits of Zab that differ from the defaults. */
  readonly limits: Partial<Limits>;
  readonly localSessions: boolean;
  /** Undefined for stores in memory. */
  readonly disks: DiskPlan | undefined;
  readonly valueBytesMax: number;
  /** The most writes that a writer sends at once. */
  readonly burstMax: number;
  /** The most creations of one multi. */
  readonly multiMax: number;
  /** The number of faults of the servers. */
  readonly faults: number;
}

/** Few seeds have large values, bursts or multis, because those take most of the time. */
export function drawPlan(random: Random): Plan {
  const isBusy = chance(random, 8);
  const disks = {
    segmentBytes: pick(random, [1_024, 4_096, 16_384]),
    historyBytesMin: pick(random, [0, 8_192, 65_536, 2 ** 28]),
    callMs: pick(random, [0, 0, 1, 4]),
  };
  return {
    servers: pick(random, [1, 3, 3, 3, 3, 3, 3, 5]),
    observers: chance(random, 150) ? 1 : 0,
    snapshotEvery: isBusy ? 300 : pick(random, [10, 25, 60, 100_000]),
    limits: {
      ...(chance(random, 750) && { committedLogTxns: pick(random, [0, 2, 20]) }),
      ...(chance(random, 100) && { epochTxnsMax: 100 }),
    },
    localSessions: chance(random, 150),
    disks: chance(random, 600) ? disks : undefined,
    valueBytesMax: !isBusy && chance(random, 15) ? 1_000_000 : pick(random, [16, 300, 4_096]),
    burstMax: isBusy ? 300 : 4,
    multiMax: !isBusy && chance(random, 15) ? 400 : 6,
    faults: between(random, 1, 5),
  };
}
