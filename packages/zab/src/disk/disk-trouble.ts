/** A wait of a server for its own storage that an operator should know of. */
export interface DiskTrouble {
  /** A write to the log, the reading of the log for a learner, or the saving of a snapshot. */
  readonly operation: 'write' | 'read' | 'snapshot';
  /** The longest wait since the trouble began, in milliseconds. */
  readonly waitedMs: number;
  /** True if the server is still waiting, and has been for 10 s or five ticks, if that is more. */
  readonly isHung: boolean;
}

/** Returns a clause such as `a write to the log has taken 1.5 s`. */
export function describeDiskTrouble({ operation, waitedMs, isHung }: DiskTrouble): string {
  const time = `${Math.round(waitedMs / 100) / 10} s`;
  if (operation === 'snapshot') return `a snapshot has made no progress for ${time}`;
  if (operation === 'read') return `reads of the log have kept another server waiting for ${time}`;
  return isHung ? `a write to the log has not ended after ${time}` : `a write to the log has taken ${time}`;
}

interface Condition {
  readonly status: { readonly sick?: true };
  readonly diskTrouble: DiskTrouble | undefined;
}

/**
 * Returns why a server's disk keeps it from being ready, if it does. A disk that is merely slow
 * does not, because all disks may be slow together.
 */
export function diskObstacleOf({ status, diskTrouble }: Condition): string | undefined {
  if (diskTrouble?.operation !== 'write' || !(diskTrouble.isHung || status.sick === true)) return undefined;
  return `its disk is slow: ${describeDiskTrouble(diskTrouble)}`;
}

/** Returns why a server is sick, if its disk is not the cause. */
export function linkObstacleOf({ status, diskTrouble }: Condition): string | undefined {
  return status.sick === true && diskTrouble?.operation !== 'write' ? 'its link to the leader is too slow or silent' : undefined;
}
