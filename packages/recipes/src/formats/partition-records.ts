/** The data of the znodes of a `Partitioner` (docs/reference/data-formats.md). */
import { fieldsOf } from './fields.js';

const PARTITIONS_FORMAT = 1;

/** The directory with a znode for each member. */
export const MEMBERS = 'members';

/** The directory with the list of each member, for as long as any of its work runs. */
export const LISTS = 'lists';

/** The directory with a lock for each partition. */
export const PARTITIONS = 'partitions';

/** The lock under which a member chooses its id. */
export const JOINING = 'joining';

/** The member that holds the lock of a partition, or waits for it. */
export interface OwnerRecord {
  readonly id: string;
  /** The JSON that the member publishes. */
  readonly data: unknown;
}

/** Returns the data of a member's znode. Equal sets of partitions give equal texts. */
export function encodeMemberRecord(partitions: readonly string[]): string {
  return JSON.stringify({ format: PARTITIONS_FORMAT, partitions: partitions.toSorted() });
}

/** Returns the partitions that a member knows; undefined if its data do not say. */
export function decodeMemberRecord(text: string): readonly string[] | undefined {
  const { format, partitions } = fieldsOf(text);
  const isList = Array.isArray(partitions) && partitions.every((name) => typeof name === 'string');
  return format === PARTITIONS_FORMAT && isList ? partitions : undefined;
}

export function encodeOwnerRecord({ id, data }: OwnerRecord): string {
  return JSON.stringify({ format: PARTITIONS_FORMAT, id, data });
}

/** Returns undefined if the data of a place in line do not say whose it is. */
export function decodeOwnerRecord(text: string): OwnerRecord | undefined {
  const { format, id, data } = fieldsOf(text);
  return format === PARTITIONS_FORMAT && typeof id === 'string' ? { id, data } : undefined;
}
