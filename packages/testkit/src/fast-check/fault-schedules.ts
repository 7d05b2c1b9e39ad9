import { checkBoolean, checkNames, checkOption, checkWhole } from '@quorate/protocol/internal';
import * as fc from 'fast-check';
import { type Fault, type FaultSchedule, losesWrites, type ServerTarget } from '../faults/schedule.js';
import { checkFaultType } from '../schedules/check-schedule.js';
import { RUN_MS, SERVERS, SERVERS_MAX } from '../schedules/run-schedule.js';

export interface FaultSchedulesOptions {
  /** The number of servers that faults may name; 3 if absent. */
  readonly servers?: number | undefined;
  /** The largest number of faults in a schedule; 8 if absent. */
  readonly faultsMax?: number | undefined;
  /** The latest time at which a fault begins, in virtual milliseconds; 5,000 if absent. */
  readonly withinMs?: number | undefined;
  /** True to draw `loseDisk` too, without naming it in `only`; false if absent. */
  readonly losesDisks?: boolean | undefined;
  /**
   * True to draw `restoreStore` and `replaceStore` too, in the same way; false if absent. After
   * them, the properties of Zab are not checked, and a picture still shows the lost writes. A
   * session survives only if another client's writes bring the servers to the zxid that it has
   * seen. The option `machine` refuses both.
   */
  readonly goesBack?: boolean | undefined;
  /**
   * True to draw `stallDisk` too, in the same way; false if absent. Half of the stalls last until
   * the run winds down.
   */
  readonly stallsDisks?: boolean | undefined;
  /** The types of faults to draw; all others if absent. */
  readonly only?: readonly Fault['type'][] | undefined;
  /** The types of faults to leave out. */
  readonly except?: readonly Fault['type'][] | undefined;
}

/**
 * Returns an arbitrary of schedules, sorted by time. Faults may overlap.
 *
 * @throws TypeError for an invalid option.
 */
export function faultSchedules(options: FaultSchedulesOptions = {}): fc.Arbitrary<FaultSchedule> {
  const { servers = SERVERS, faultsMax = 8, withinMs = RUN_MS, only, except = [] } = options;
  const { losesDisks = false, goesBack = false, stallsDisks = false } = options;
  checkNames('faultSchedules', options, ['servers', 'faultsMax', 'withinMs', 'losesDisks', 'goesBack', 'stallsDisks', 'only', 'except']);
  checkWhole('servers', servers, 1, SERVERS_MAX);
  checkWhole('faultsMax', faultsMax, 1, 1000);
  checkWhole('withinMs', withinMs, 0, 1e9);
  checkBoolean('losesDisks', losesDisks);
  checkBoolean('goesBack', goesBack);
  checkBoolean('stallsDisks', stallsDisks);
  for (const type of [...(only ?? []), ...except]) checkFaultType(type, 'each item of only and except');
  const fields = fieldsByType(servers);
  const asked: Partial<Record<Fault['type'], boolean>> = { loseDisk: losesDisks, stallDisk: stallsDisks };
  const all = (Object.keys(fields) as Fault['type'][]).filter((type) => (losesWrites(type) ? goesBack : (asked[type] ?? true)));
  const types = (only ?? all).filter((type) => !except.includes(type));
  checkOption(types.length > 0, 'the number of fault types that only and except leave', '1 or more', 0);
  const faults = types.map((type) => ({
    weight: WEIGHTS[type] ?? 1,
    arbitrary: fc
      .record({ atMs: fc.nat(withinMs), type: fc.constant(type), ...fields[type] }, { noNullPrototype: true })
      .map(withoutAbsent) as fc.Arbitrary<Fault>,
  }));
  return fc
    .array(fc.oneof(...faults), { maxLength: faultsMax, size: 'max' })
    .map((schedule) => schedule.toSorted((a, b) => a.atMs - b.atMs));
}

function withoutAbsent(fault: object): object {
  return Object.fromEntries(Object.entries(fault).filter(([, value]) => value !== undefined));
}

/** The faults that leave a program with outdated beliefs are drawn more often than the others. */
const WEIGHTS: Partial<Record<Fault['type'], number>> = {
  partition: 3,
  stallDisk: 4,
  loseDisk: 2,
  restoreStore: 4,
  pauseProgram: 4,
  isolateProgram: 4,
};

type Fields<F> = { readonly [K in Exclude<keyof F, 'atMs' | 'type'>]: fc.Arbitrary<F[K]> };

function fieldsByType(servers: number): { readonly [F in Fault as F['type']]: Fields<F> } {
  const server: fc.Arbitrary<ServerTarget> = fc.oneof(fc.constant('leader' as const), {
    weight: 2,
    arbitrary: fc.integer({ min: 1, max: servers }),
  });
  // An index wraps around, and 60 divides evenly among up to six programs.
  const program = fc.nat(59);
  // Half of the faults are shorter than a session timeout, and half are longer.
  const forMs = fc.oneof(fc.integer({ min: 1, max: 2_000 }), fc.integer({ min: 2_000, max: 5_000 }));
  // Most sessions survive a store that is only briefly away.
  const mostlyBrief = fc.oneof({ weight: 3, arbitrary: fc.integer({ min: 1, max: 500 }) }, forMs);
  return {
    crash: { server, forMs },
    restart: { server },
    pause: { server, forMs },
    partition: { servers: fc.uniqueArray(server, { minLength: 1, maxLength: Math.max(1, servers >> 1) }), forMs },
    cut: { from: server, to: server, forMs },
    slowDisk: { server, factor: fc.constantFrom(10, 100, 1000), forMs },
    stallDisk: {
      server,
      operation: fc.constantFrom(undefined, undefined, 'read', 'snapshot'),
      delayMs: fc.constantFrom(undefined, undefined, 30, 300, 3_000),
      forMs: fc.oneof(fc.constant(undefined), forMs),
    },
    fullDisk: { server, forMs },
    loseDisk: { server, forMs },
    restoreStore: { backMs: mostlyBrief, forMs: mostlyBrief },
    replaceStore: { forMs: mostlyBrief },
    heal: {},
    crashProgram: { program },
    pauseProgram: { program, forMs },
    isolateProgram: { program, forMs },
    disconnect: { program },
    loseRequest: { program },
    loseReply: { program },
    expireSession: { program },
  };
}
