/** The public API, and the plumbing that other packages of Quorate use. It promises nothing. */

export type { EffectsOf } from './core/acting-context.js';
export { ASK_OWN_REPLICA } from './core/callers/caller-core.js';
export type { Queries } from './core/callers/messages.js';
export type { Query } from './core/callers/questions.js';
export { QUERY_PAUSE_MS, WaitingQueries } from './core/callers/waiting-queries.js';
export { checkMachine, takesPending } from './core/definition.js';
export { limitsOf, MACHINE_OPTIONS } from './core/machine-options.js';
export { MemoryBudget, mibOf, STRETCH } from './core/memory-budget.js';
export { LOG_BYTES } from './core/replica/state-copies.js';
export { lagText } from './core/replica/troubles.js';
export { MIGRATOR, type Migrator } from './core/state/versions.js';
export { flattenResult } from './core/values/flattener.js';
export { encodeState } from './core/values/state-codec.js';
export { ZnodeLayout } from './core/znode-layout.js';
export * from './index.js';
export { type Observation, observe } from './machine-replica.js';
export { readBackup as readMachineBackup } from './operating/backup-file.js';
export { type MachineHistory, replay } from './operating/replay.js';
export { BACKUP_MAGIC as MACHINE_BACKUP_MAGIC, hasMachineHistory, machineOfMark } from './operating/signatures.js';
export { budgetOfProcess } from './process-budget.js';
export type { MemberHost } from './zab/member-options.js';
export { MEMBER_OPTION_NAMES } from './zab/member-options.js';
export { examineMachine, historyOf } from './zab/stored-machine.js';
export { hasLostLog, machineDeletion } from './znodes/deletion.js';
export { openZnodeReplica, type ZnodeReplica } from './znodes/open-machine.js';
export { type StandInFacts, type StandInPolicy, ZnodeCaller } from './znodes/znode-caller.js';
