/**
 * The znodes of a coordinator's lock, and who is granted it (docs/reference/data-formats.md).
 *
 * A lock is a directory. Each request has an entry in it: an ephemeral, sequential znode. The locks
 * of the recipes have other names for their entries, and the same rule for holding.
 */
import type { InstanceId } from './fields.js';

/** Any number of `shared` requests hold a lock together. An `exclusive` one holds it alone. */
export type LockMode = 'exclusive' | 'shared';

export interface LockEntry extends InstanceId {
  /** The name of the znode. */
  readonly znode: string;
  readonly mode: LockMode;
  readonly sequence: number;
}

/**
 * The greatest number that keeps its place in the line. The counter of a directory has 31 bits.
 * Requests with a greater number leave, so that the directory empties and is made anew.
 */
export const SEQUENCE_MAX = 2_000_000_000;

const ENTRY = /(exclusive|shared)@([^@]*)@(\d+)@(-?\d+)$/;

/** Returns the name of an entry without its number. */
export function entryPrefix(mode: LockMode, { host, pid }: InstanceId): string {
  return `${mode}@${host.replace(/[^\w.-]/g, '_')}@${pid}@`;
}

/** Returns the name of an entry that is created with its directory. Later ones count from 1. */
export function firstEntry(id: string, mode: LockMode, instance: InstanceId): string {
  return `_c_${id}-${entryPrefix(mode, instance)}0000000000`;
}

/** Returns undefined for a znode that is no entry. */
export function parseEntry(znode: string): LockEntry | undefined {
  const [, mode, host = '', pid, number = ''] = ENTRY.exec(znode) ?? [];
  if (mode === undefined) return undefined;
  return { znode, mode: mode as LockMode, host, pid: Number(pid), sequence: Number(number) >>> 0 };
}

/** Returns the entries among the children of a directory, the oldest first. */
export function lineOf(children: readonly string[]): LockEntry[] {
  return children.flatMap((child) => parseEntry(child) ?? []).sort((a, b) => a.sequence - b.sequence);
}

/** Returns how many entries at the head of a line hold the lock. */
export function countHolders(line: readonly Pick<LockEntry, 'mode'>[]): number {
  const exclusive = line.findIndex(({ mode }) => mode === 'exclusive');
  return exclusive === -1 ? line.length : Math.max(1, exclusive);
}

/** Returns the nearest of the earlier entries that must go before a request holds the lock. */
export function obstacleOf<Earlier extends Pick<LockEntry, 'mode'>>(before: readonly Earlier[], mode: LockMode): Earlier | undefined {
  return before.findLast((other) => mode === 'exclusive' || other.mode === 'exclusive');
}
