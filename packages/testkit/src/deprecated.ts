/** Released names that are not part of the documented API. They keep working. */

export { /** @deprecated */ type Condition, /** @deprecated */ conditionsOf } from './check/sometimes.js';
export {
  /** @deprecated Use `LiveRun`. */ type LiveRun as Performance,
  /** @deprecated Use `LiveRunOptions`. */ type LiveRunOptions as PerformanceOptions,
  /** @deprecated Use `runLive`. */ runLive as perform,
} from './scenario/run-live.js';
export {
  /** @deprecated Use `runSimulated`. */ runSimulated as rehearse,
  /** @deprecated Use `SimulatedRun`. */ type SimulatedRun as Rehearsal,
  /** @deprecated Use `SimulatedRunOptions`. */ type SimulatedRunOptions as RehearsalOptions,
} from './scenario/run-simulated.js';
export {
  /** @deprecated Use `describeInterruption`. */ describeInterruption as tellInterruption,
  /** @deprecated Use `InterruptedRun`. */ type InterruptedRun as Interrupted,
  /** @deprecated Use `runWithInterruptions`. */ runWithInterruptions as interrupt,
} from './scenario/run-with-interruptions.js';
export type { /** @deprecated Use `Program`. */ Program as Part, SpawnOptions as CastOptions } from './scenario/scenario.js';
export { /** @deprecated */ OUTAGE_TICKS_MAX } from './simulation/outage-limit.js';
export {
  /** @deprecated */ type ConnectionClause,
  /** @deprecated */ type ConnectionWorld,
  /** @deprecated */ connectionContract,
} from './suites/connection/connection-suite.js';
export { /** @deprecated */ type DiskContract, /** @deprecated */ diskContract } from './suites/disk-suite.js';
export { /** @deprecated */ type Act, /** @deprecated */ StorageModel } from './suites/storage/storage-model.js';
export { /** @deprecated */ type StorageContract, /** @deprecated */ storageContract } from './suites/storage/storage-suite.js';
export {
  /** @deprecated */ type TransportClause,
  /** @deprecated */ type TransportWorld,
  /** @deprecated */ transportContract,
} from './suites/transport/transport-suite.js';
export {
  /** @deprecated */ between,
  /** @deprecated */ chance,
  /** @deprecated */ magnitude,
  /** @deprecated */ millis,
  /** @deprecated */ pick,
} from './world/random-streams.js';
