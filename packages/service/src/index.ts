export type { Leadership, Term } from './coordinator/candidate.js';
export type { Coordinator, Health, JobOptions } from './coordinator/coordinator.js';
export type { Job, JobRun, LastRun } from './coordinator/jobs/job.js';
export type { HeldLock, LockManager, LockRequestOptions, LockSnapshot } from './coordinator/locks/lock-manager.js';
export type { LockInfo } from './coordinator/locks/query.js';
export type { Value } from './coordinator/value.js';
export { type CoordinatorOptions, openCoordinator } from './open-coordinator.js';
export type { Where } from './places/open-place.js';
export { runCoordinator } from './run-coordinator.js';
