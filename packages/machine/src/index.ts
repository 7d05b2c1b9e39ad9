export type { ActingContext, CommandContext } from './core/acting-context.js';
export {
  type ArgumentsOf,
  type Commands,
  defineMachine,
  type Machine,
  type MachineDefinition,
  type ResultOf,
  type StateCodec,
} from './core/definition.js';
export { isMachineError, MachineError, type MachineErrorCode } from './core/machine-error.js';
export type { MachineOptions } from './core/machine-options.js';
export type { LogHandler, OrderedLog } from './core/ordered-log.js';
export type { Pending, PendingEffect, PendingTimer } from './core/pending.js';
export { codecOf } from './core/values/state-codec.js';
export type { EffectContext } from './effect-handler.js';
export { MachineReplica, type ReplicaOf } from './machine-replica.js';
export type { MachineContents } from './operating/replay.js';
export type { MetricsRegistry } from './operating/shared-metric.js';
export type { ClosableLog, MachineReplicaOptions, MachineStatus, ReadOptions, SubmitOptions, WaitOptions } from './replica-options.js';
export { MachineMember, type MemberStatus } from './zab/machine-member.js';
export type { MemberChange } from './zab/member-changes.js';
export type { MachineMemberOptions, MemberSettings } from './zab/member-options.js';
export type { CurrentClient } from './znodes/clients.js';
export { type MachineCaller, openCaller } from './znodes/open-caller.js';
export { type OpenMachineOptions, openMachine } from './znodes/open-machine.js';
