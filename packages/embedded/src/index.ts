export { type Examination, examineDataDirectory, type Finding, type Verdict } from './examine-directory.js';
export { backupEnsemble, restoreEnsemble } from './join/ensemble-backup.js';
export type { EnsembleMember, MemberInfo } from './join/ensemble-member.js';
export { type RecoveredEnsemble, recoverEnsemble } from './join/ensemble-recovery.js';
export { type JoinedEnsemble, joinEnsemble } from './join/join-ensemble.js';
export type { InstanceAccess, JoinOptions, MemberClientOptions } from './join/join-options.js';
export { type OpenEnsembleOptions, type OpenedEnsemble, openEnsemble } from './open-ensemble.js';
export type { Where } from './places/where.js';
