import { checkBoolean, checkWhole, type MemberAddress, type OptionNames, SID_MAX } from '@quorate/protocol/internal';
import type { DiskTrouble, KnownCommit, Rejection, ReplicaOptions, Sid, Storage, Transport } from '@quorate/zab/internal';
import { checkBackupFile } from '../operating/backup-file.js';
import { type MachineReplicaOptions, REPLICA_OPTION_NAMES } from '../replica-options.js';
import { isSids } from './member-changes.js';

/** The options of Zab that every way to start a member has. */
export interface MemberSettings {
  /** This replica's number, from 1 to 254. */
  readonly sid: Sid;
  /** False to forbid an empty store to take part in founding the machine. Default: true. */
  readonly autocreate?: boolean | undefined;
  /**
   * The file of a backup with which an empty store takes part in founding the machine. One replica
   * with it is enough, and of different backups the newest is used. A replica that has data does
   * not read it. One that has lost its store reads it, and then gets the state of the running
   * machine. After an interrupted restore, a replica without this option waits.
   */
  readonly restore?: string | undefined;
  /** The unit of Zab's timeouts, in milliseconds. Default: 500. */
  readonly tickTimeMs?: number | undefined;
  /** Ticks that catching up with a leader may go without progress. Default: 10. */
  readonly initLimit?: number | undefined;
  /**
   * Ticks of silence after which a replica counts as gone. Default: 5. A command or a garbage
   * collection must take far less than that time.
   */
  readonly syncLimit?: number | undefined;
  /** The most entries of the log between two snapshots. By default their size decides. */
  readonly snapshotEvery?: number | undefined;
}

export interface MachineMemberOptions extends MachineReplicaOptions, MemberSettings {
  /** The voters of the first start. After that, the store knows them. */
  readonly voters: readonly Sid[];
  /** The connection to the other replicas. The member starts and stops it. */
  readonly transport: Transport;
  /** This replica's store, empty at first. The member recovers and closes it. */
  readonly storage: Storage;
  readonly host?: MemberHost | undefined;
  /** Options of the `Replica` below, for tests and traces. */
  readonly zab?: Pick<ReplicaOptions, 'limits' | 'onInput' | 'onEffect'> | undefined;
}

export const MEMBER_OPTION_NAMES: OptionNames<MachineMemberOptions> = {
  sid: true,
  voters: true,
  transport: true,
  storage: true,
  autocreate: true,
  restore: true,
  tickTimeMs: true,
  initLimit: true,
  syncLimit: true,
  snapshotEvery: true,
  host: true,
  zab: true,
  ...REPLICA_OPTION_NAMES,
};

/** The additions of a platform to a member. No method may throw. */
export interface MemberHost {
  /** @internal The log that reports and counts the damage of the store. */
  readonly damageLog?: { readonly count: number; onDamaged(damage: string): void };
  /** @internal The note by which a replica knows a commit after a restart. */
  readonly commitNote?: { read(): KnownCommit | undefined; write(commit: KnownCommit | undefined): void };
  /** @internal As for `Replica`. */
  readonly saveLostTxns?: ReplicaOptions['saveLostTxns'];
  /** Returns the address to record for a voter. `Transport.setConfigs` receives it. */
  addressOf?(sid: Sid): MemberAddress | undefined;
  /** Returns the reason why a replica cannot be reached, for messages. */
  whyUnreached?(sid: Sid): string | undefined;
  /** Called if the leader, the voters, or this replica's vote may have changed. */
  onStatus?(): void;
  /** Called if a message of another replica is rejected. */
  onRejection?(rejection: Rejection): void;
  /** Called when the storage becomes slow or hangs, and with undefined when it is quick again. */
  onDiskTrouble?(trouble: DiskTrouble | undefined): void;
  /** Called after the transport and the store were closed. `ended` waits for it. */
  release?(): Promise<unknown>;
}

/** @throws TypeError that names an invalid option. */
export function checkMemberOptions(options: MachineMemberOptions): void {
  const { sid, voters, transport, storage, restore, autocreate = true } = Object(options) as MachineMemberOptions;
  checkWhole('sid', sid, 1, SID_MAX);
  if (!isSids(voters) || voters.length === 0 || new Set(voters).size < voters.length)
    throw new TypeError(`voters must list different sids from 1 to ${SID_MAX}, as in [1, 2, 3]`);
  if (typeof transport?.notify !== 'function') throw new TypeError('transport must be a Transport of quorate/zab');
  if (typeof storage?.recover !== 'function') throw new TypeError('storage must be a Storage of quorate/zab');
  checkBoolean('autocreate', autocreate);
  if (restore !== undefined) checkBackupFile(restore, 'restore');
  for (const name of ['tickTimeMs', 'initLimit', 'syncLimit', 'snapshotEvery'] as const)
    if (options[name] !== undefined) checkWhole(name, options[name], 1);
}
