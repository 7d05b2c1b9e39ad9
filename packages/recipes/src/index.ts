export { pause } from '@quorate/client/internal';
export { AckQueue } from './ack-queue.js';
export { Barrier } from './barrier.js';
export { Counter } from './counter.js';
export { type DelayOptions, DelayQueue } from './delay-queue.js';
export * from './deprecated.js';
export { Discovery, type RegisterOptions } from './discovery.js';
export { DoubleBarrier, type DoubleBarrierOptions } from './double-barrier.js';
export { LeaderLatch, type LeadershipListener } from './leader-latch.js';
export { LeaderSelector, type LeaderSelectorOptions } from './leader-selector.js';
export { Lease, LeaseHold, type LeaseOptions } from './lease.js';
export { Lock, type LockOptions, ReadWriteLock } from './lock.js';
export { Joined, type JoinOptions, Membership } from './membership.js';
export { MultiHold, MultiLock, type SingleLock } from './multi-lock.js';
export { type OwnedPartition, type PartitionChange, Partitioner, type PartitionerOptions } from './partitioner.js';
export type { QueueOptions } from './parts/backlog.js';
export type { DecisionOptions } from './parts/ballot.js';
export { divide, hashText, memberFor } from './parts/consistent-hash.js';
export type { WaitOptions } from './parts/deadline.js';
export type { Delivery } from './parts/delivery.js';
export type { CandidateOptions } from './parts/electorate.js';
export { type GroupChange, GroupView, type MemberInfo } from './parts/group-view.js';
export { Hold } from './parts/hold.js';
export { type AcquireOptions, LineLock } from './parts/line-lock.js';
export { anyOfThem, type Balancer, byKey, type Candidate, type Choice, leastLoaded, roundRobin } from './parts/load-balancing.js';
export type { ZnodeOptions } from './parts/parents.js';
export { persevere } from './parts/persevere.js';
export { type Holder, isRecipeError, RecipeError, type RecipeErrorCode, type TimeoutReason } from './parts/recipe-error.js';
export type { UpgradeOptions } from './parts/rolling-upgrade.js';
export { type Instance, type PickOptions, ServiceView, type ServiceViewOptions, type UseOptions } from './parts/service-view.js';
export { TakingQueue } from './parts/taking-queue.js';
export { PersistentNode } from './persistent-node.js';
export { type PriorityOptions, PriorityQueue } from './priority-queue.js';
export { Queue, type SharedQueueOptions } from './queue.js';
export { Semaphore, type SemaphoreOptions } from './semaphore.js';
export { SharedValue, type SharedValueOptions, type VersionedValue } from './shared-value.js';
export { type CommitChoice, TwoPhaseCommit } from './two-phase-commit.js';
export {
  type ConfigVersion,
  type FollowOptions,
  type PublishOptions,
  VersionedConfig,
  type VersionedConfigOptions,
} from './versioned-config.js';
export { Voting, type VotingOutcome } from './voting.js';
