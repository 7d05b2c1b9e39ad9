/** Limits that seldom change. Tests lower them, so that they can reach them quickly. */
import type { OptionNames } from '@quorate/protocol/internal';
export interface Limits {
  /**
   * The number of committed txns kept in memory although a snapshot covers them (ZooKeeper's
   * `commitLogCount`). They let a learner catch up after a short absence without a disk read.
   */
  readonly committedLogTxns: number;
  /**
   * The number of txns after which a leader begins a new epoch. The margin below 2^32 − 1 covers
   * the txns proposed before the application pauses, so the counter never overflows into the epoch
   * (ZOOKEEPER-1277).
   */
  readonly epochTxnsMax: number;
  /** @internal The size of the newest txns that stay in memory although they are delivered. */
  readonly recentLogBytes?: number;
  /** @internal The memory of the process. By default, that of the clock's runtime. */
  readonly memoryBytes?: number | undefined;
  /** @internal True if queues and machines count on that memory, so that none is spare. */
  readonly sharesMemory?: boolean;
  /** The least number of changes for which an idle or stopping server saves a snapshot. */
  readonly earlySnapshotChangesMin?: number;
  /** The number of steps of `QuickRestart.restoreInSteps` in one turn. */
  readonly restoreStepsPerTurn?: number;
  /** The least age at which a write has stalled, in milliseconds; 1,500 when absent. */
  readonly stallMsMin?: number;
}

export const LIMIT_NAMES: OptionNames<Limits> = {
  committedLogTxns: true,
  epochTxnsMax: true,
  recentLogBytes: true,
  memoryBytes: true,
  sharesMemory: true,
  earlySnapshotChangesMin: true,
  restoreStepsPerTurn: true,
  stallMsMin: true,
};

export const DEFAULT_LIMITS: Limits = { committedLogTxns: 500, epochTxnsMax: 0xff00_0000 };

/**
 * The limit on the size of the `committedLogTxns`. A learner must store all that it catches up on
 * before it can free any of it, and its volume may be small.
 */
export const COMMITTED_LOG_BYTES_MAX = 4 * 1024 * 1024;

/** Returns the size to which the log in memory is trimmed whenever it has grown by as much. */
export function recentLogBytesOf(limits: Partial<Limits> | undefined): number {
  return limits?.recentLogBytes ?? COMMITTED_LOG_BYTES_MAX;
}
