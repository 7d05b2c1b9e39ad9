export type { Violation } from './check/verdict.js';
export {
  type Fault,
  type FaultSchedule,
  formatSchedule,
  type ProgramFault,
  type ProgramTarget,
  type ServerFault,
  type ServerTarget,
} from './faults/schedule.js';
export {
  type TestReplicas,
  type TestReplicasOptions,
  testReplicas,
  type VirtualReplicas,
  virtualReplicas,
} from './machines/test-replicas.js';
export { type Exploration, type ExploreOptions, explore, type Progress, type Violated } from './model/explore.js';
export type { Scope } from './model/scope.js';
export { picture } from './picture/picture.js';
export type {
  FaultSpan,
  Lane,
  Recorded,
  RecordedTxn,
  RecordedViolation,
  RunEvent,
  RunRecord,
  ServerState,
  Topic,
  ZnodeChange,
} from './picture/run-record.js';
export { type StoryOptions, story } from './picture/story.js';
export { type Held, Holders, type Holding, type KeepOptions } from './recipes/holders.js';
export { recipeScenarios } from './recipes/scenarios.js';
// The second name of an export is the one that version 0.1 gave it.
export {
  type LiveRun,
  type LiveRun as Performance,
  type LiveRunOptions,
  type LiveRunOptions as PerformanceOptions,
  runLive,
  runLive as perform,
} from './scenario/run-live.js';
export {
  runSimulated,
  runSimulated as rehearse,
  type SimulatedRun,
  type SimulatedRun as Rehearsal,
  type SimulatedRunOptions,
  type SimulatedRunOptions as RehearsalOptions,
} from './scenario/run-simulated.js';
export {
  describeInterruption,
  describeInterruption as tellInterruption,
  type InterruptedRun,
  type InterruptedRun as Interrupted,
  type InterruptOptions,
  runWithInterruptions,
  runWithInterruptions as interrupt,
} from './scenario/run-with-interruptions.js';
export type { Actor, CastOptions, Part, Scenario, Stage } from './scenario/scenario.js';
export type { Interruption } from './scenario/scenario-run.js';
export { type VirtualEnsemble, virtualEnsemble } from './scenario/virtual-ensemble.js';
export type { Knobs } from './simulation/knobs.js';
export { OUTAGE_TICKS_MAX } from './simulation/outage-limit.js';
export { type ShrinkOptions, type Shrunk, shrink } from './simulation/shrink.js';
export { type Level, type SimulationOptions, type SimulationResult, simulate } from './simulation/simulation.js';
export { type Condition, conditionsOf } from './simulation/sometimes.js';
export { type ClockSuiteOptions, type ClockSuiteWorld, clockSuite } from './suites/clock-suite.js';
export {
  type ConnectionClause,
  type ConnectionSuiteOptions,
  type ConnectionSuiteWorld,
  type ConnectionWorld,
  connectionContract,
  connectionSuite,
} from './suites/connection-suite.js';
export { ContractError } from './suites/contract-error.js';
export { type DiskContract, type DiskSuiteOptions, type DiskSuiteWorld, diskContract, diskSuite } from './suites/disk-suite.js';
export { StorageFaults } from './suites/storage/storage-faults.js';
export { type Act, StorageModel } from './suites/storage/storage-model.js';
export {
  type StorageContract,
  type StorageSuiteOptions,
  type StorageSuiteWorld,
  storageContract,
  storageSuite,
} from './suites/storage/storage-suite.js';
export type { StorageOnDisk, StorageWorkload } from './suites/storage/workload.js';
export type { SuiteOptions, TestRunner } from './suites/suite.js';
export {
  type TransportClause,
  type TransportSuiteOptions,
  type TransportSuiteWorld,
  type TransportWorld,
  transportContract,
  transportSuite,
} from './suites/transport/transport-suite.js';
export type { SuiteWorld } from './suites/trial.js';
export { between, chance, magnitude, millis, pick } from './world/random-streams.js';
