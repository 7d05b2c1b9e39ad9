/** The interface of a simulated server's disk, including its faults. */
import type { Storage } from '@quorate/zab';
import type { Part } from './disk-content.js';
import type { SimProcess } from './sim-process.js';

export interface ServerDisk {
  /** The factor on the normal duration of a flush. */
  slowness: number;
  /** True if the disk is slowed down, or a slow operation is still in progress. */
  readonly isSlow: boolean;
  /** True if writes that need more space fail. */
  isFull: boolean;
  readonly hasSnapshot: boolean;
  /** The number of log positions that can be passed to `rot`. */
  readonly entries: number;
  /** True if the store is marked and undamaged, so that its server may vote. */
  readonly counts: boolean;
  /** Opens the disk for a new process of its server. */
  open(process: SimProcess): Storage;
  /** Ends failures, slowness and lack of space, including for pending operations. */
  heal(): void;
  /** Makes the next flush fail. */
  failOnce(error: string): void;
  /** Erases the disk. The server must be down. */
  wipe(): void;
  /** Makes a part unreadable; `at` is the position of an entry. The server must be down. */
  rot(part: Part, at?: number): void;
  /** Returns a backup of the durable contents. */
  remember(): EarlierContent;
}

/** A backup of a disk. */
export interface EarlierContent {
  readonly isRotten: boolean;
  readonly isMarked: boolean;
  /** Restores the backup, leaving no sign of the rollback. The server must be down. */
  restore(): void;
}
