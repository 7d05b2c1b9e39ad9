/**
 * The disk of a simulated server, with its faults. It outlives the server's processes, each of
 * which opens it as a `Storage`.
 *
 * There are two kinds. `LogDisk` has the shipped store. `SimDisk` is a model of the port. It is
 * faster, and also behaves in ways that the port allows but the shipped store does not use.
 */

import { assert } from '@quorate/protocol';
import type { Mark, Sid, Snapshot, Storage, StoredImage } from '@quorate/zab/internal';
import type { DiskOrder, Part } from './disk-content.js';
import { Flushes, type FlushTimes } from './flushes.js';
import type { SimProcess } from './sim-process.js';
import { type DiskOperation, Stall } from './stall.js';

/** The orders and snapshots that were pending at a crash. `torn` is true for a partial write. */
export interface PowerLoss {
  readonly unflushed: number;
  readonly survived: number;
  readonly torn: boolean;
  readonly snapshots: number;
}

/** An injected disk error. A server that stops because of it behaves correctly. */
export class DiskError extends Error {
  override readonly name = 'DiskError';
}

/** Receives the true state of the disk, against which a server's promises are checked. */
export interface DiskObserver {
  /** Called when an order has become durable. */
  onFlushed(sid: Sid, order: DiskOrder): void;
  /** Called when the server's own snapshot has become durable. */
  onSnapshotSaved?(sid: Sid, snapshot: Snapshot): void;
  /** Called when a starting server has read its store. */
  onRecovered(sid: Sid, image: StoredImage): void;
  /** Called when a fault has destroyed durable data. `image` is what remains. */
  onStoreLost?(sid: Sid, image: StoredImage): void;
  /** Called after a crash. */
  onPowerLost?(sid: Sid, loss: PowerLoss): void;
}

export interface ServerDiskOptions extends FlushTimes {
  readonly sid: Sid;
  readonly observer: DiskObserver;
  /** The initial mark, if the server is a founder. */
  readonly mark: Mark | undefined;
}

/** A backup of a disk. */
export interface DiskBackup {
  readonly isRotten: boolean;
  readonly isMarked: boolean;
  /** Restores the backup, leaving no sign of the rollback. The server must be down. */
  restore(): void;
}

export abstract class ServerDisk {
  readonly flushes: Flushes;
  readonly stalls: Readonly<Record<DiskOperation, Stall>>;
  /** True if writes that need more space fail. */
  isFull = false;
  /** The error of the next flush. */
  failure: string | undefined;
  /** The number of faults that have destroyed durable data. */
  losses = 0;
  protected readonly options: ServerDiskOptions;
  /** The process that has the disk open. */
  protected process: SimProcess | undefined;
  /** The snapshots that are being saved. One from the leader supersedes them. */
  protected readonly saving = new Set<{ superseded: boolean }>();

  constructor(options: ServerDiskOptions) {
    this.options = options;
    this.flushes = new Flushes(options);
    this.stalls = { flush: this.flushes.stall, read: new Stall(options.clock), snapshot: new Stall(options.clock) };
  }

  /** True if the disk may keep a server waiting. */
  get isSlow(): boolean {
    return this.flushes.isSlow || this.stalls.flush.isOn || this.stalls.read.isOn;
  }

  abstract readonly hasSnapshot: boolean;
  /** The number of log positions that can be passed to `rot`. */
  abstract readonly entries: number;
  /** True if the store is marked and undamaged, so that its server may vote. */
  abstract readonly counts: boolean;
  /** Erases the disk. The server must be down. */
  abstract wipe(): void;
  /** Makes a part unreadable; `at` is the position of an entry. The server must be down. */
  abstract rot(part: Part, at: number): void;
  /** Returns a backup of the durable contents. */
  abstract remember(): DiskBackup;
  protected abstract openStore(process: SimProcess): Omit<Storage, 'close'>;
  /** Decides which of the pending orders survive a crash. */
  protected abstract losePower(): Omit<PowerLoss, 'snapshots'>;

  /** Opens the disk for a new process of its server. Closing the store is a power loss. */
  open(process: SimProcess): Storage {
    assert(this.process === undefined, 'a disk has one user at a time');
    this.process = process;
    const close = (): void => {
      if (this.process !== process) return;
      this.process = undefined;
      const loss = { ...this.losePower(), snapshots: this.saving.size };
      this.options.observer.onPowerLost?.(this.options.sid, loss);
      this.saving.clear();
      for (const stall of Object.values(this.stalls)) stall.drop();
    };
    const store = this.openStore(process);
    const answer = (stall: Stall, done: () => void): void => (stall.isOn ? stall.pass(() => process.enter(done)) : done());
    return {
      ...store,
      readLog: (after, bytesMax, done) => store.readLog(after, bytesMax, (result) => answer(this.stalls.read, () => done(result))),
      saveSnapshot: (zxid, pieces, done) => store.saveSnapshot(zxid, pieces, (error) => answer(this.stalls.snapshot, () => done(error))),
      close,
    };
  }

  /** Ends failures, slowness and lack of space, including for pending operations. */
  heal(): void {
    this.failure = undefined;
    this.isFull = false;
    this.flushes.heal();
    for (const stall of Object.values(this.stalls)) stall.end();
  }

  protected supersedeSnapshots({ type }: DiskOrder): void {
    if (type === 'installSnapshot') for (const pending of this.saving) pending.superseded = true;
  }

  /** Reports that a fault has left only `image` on the disk. */
  protected reportLoss(image: StoredImage): void {
    assert(this.process === undefined, 'a disk is replaced only while it is closed');
    this.losses++;
    this.options.observer.onStoreLost?.(this.options.sid, image);
  }
}
