/** Released names that are not part of the documented API. They keep working. */

export {
  /** @deprecated Use strings, as `SimulationResult.sometimes` does. */
  type Condition,
  /** @deprecated Read `SimulationResult.sometimes` and `SimulationResult.unreached`. */
  conditionsOf,
} from './check/sometimes.js';
export {
  /** @deprecated Use `LiveRun`. */
  type LiveRun as Performance,
  /** @deprecated Use `LiveRunOptions`. */
  type LiveRunOptions as PerformanceOptions,
  /** @deprecated Use `runLive`. */
  runLive as perform,
} from './scenario/run-live.js';
export {
  /** @deprecated Use `runSimulated`. */
  runSimulated as rehearse,
  /** @deprecated Use `SimulatedRun`. */
  type SimulatedRun as Rehearsal,
  /** @deprecated Use `SimulatedRunOptions`. */
  type SimulatedRunOptions as RehearsalOptions,
} from './scenario/run-simulated.js';
export {
  /** @deprecated Use `describeInterruption`. */
  describeInterruption as tellInterruption,
  /** @deprecated Use `InterruptedRun`. */
  type InterruptedRun as Interrupted,
  /** @deprecated Use `runWithInterruptions`. */
  runWithInterruptions as interrupt,
} from './scenario/run-with-interruptions.js';
export type {
  /** @deprecated Use `Program`. */
  Program as Part,
  /** @deprecated Use `SpawnOptions`. */
  SpawnOptions as CastOptions,
} from './scenario/scenario.js';
export {
  /**
   * @deprecated Compare `SimulationResult.outages` with your own limit. `simulate` checks its own.
   */
  OUTAGE_TICKS_MAX,
} from './simulation/outage-limit.js';
export {
  /** @deprecated Use `connectionSuite`. A `TestRunner` of your own can collect its tests. */
  type ConnectionClause,
  /** @deprecated Use `ConnectionSuiteWorld`. */
  type ConnectionWorld,
  /** @deprecated Use `connectionSuite`. A `TestRunner` of your own can collect its tests. */
  connectionContract,
} from './suites/connection/connection-suite.js';
export {
  /** @deprecated Use `DiskSuiteOptions`. */
  type DiskContract,
  /** @deprecated Use `diskSuite`. */
  diskContract,
} from './suites/disk-suite.js';
export {
  /** @deprecated Use `storageSuite`, which generates the calls to a store. */
  type Act,
  /** @deprecated Use `storageSuite`, which compares a store with a model. */
  StorageModel,
} from './suites/storage/storage-model.js';
export {
  /** @deprecated Use `StorageSuiteOptions`. */
  type StorageContract,
  /** @deprecated Use `storageSuite`. */
  storageContract,
} from './suites/storage/storage-suite.js';
export {
  /** @deprecated Use `transportSuite`. A `TestRunner` of your own can collect its tests. */
  type TransportClause,
  /** @deprecated Use `TransportSuiteWorld`. */
  type TransportWorld,
  /** @deprecated Use `transportSuite`. A `TestRunner` of your own can collect its tests. */
  transportContract,
} from './suites/transport/transport-suite.js';
export {
  /** @deprecated Use `randomBelow(random, high - low + 1) + low` of `quorate/ports`. */
  between,
  /** @deprecated Use `randomBelow(random, 1000) < permille` of `quorate/ports`. */
  chance,
  /**
   * @deprecated Use `randomBelow` of `quorate/ports` twice: for the bit width, then for the value.
   */
  magnitude,
  /** @deprecated Use `randomBelow(random, (high - low) * 64 + 1) / 64 + low` of `quorate/ports`. */
  millis,
  /** @deprecated Use `randomBelow(random, items.length)` of `quorate/ports` as the index. */
  pick,
} from './world/random-streams.js';
