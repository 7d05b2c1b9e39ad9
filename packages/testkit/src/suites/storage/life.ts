/** One process of a store on a `MemoryDisk`: its calls, and what it has promised. */
import { type Clock, type Disk, type DiskCall, type DiskFault, MemoryDisk, VirtualClock } from '@quorate/ports/internal';
import type { Zxid } from '@quorate/protocol';
import type { Storage, StoredImage } from '@quorate/zab';
import type { Finding } from '../../monitors/contract-error.js';
import { StorageMonitor } from '../../monitors/storage-monitor.js';
import { runMicrotasks } from '../waiting.js';
import { type Call, StorageModel, type StoreState } from './storage-model.js';
import { statesBetween, type Timeline, timelineOf } from './timeline.js';

/** Creates a store on a disk. The store may use promises, but no other I/O and no other clock. */
export type StorageOnDisk = (ports: { readonly disk: Disk; readonly clock: Clock }) => Storage;

/** A call of the log lane, and the states around it. */
export interface Change {
  readonly call: Call;
  readonly before: StoreState;
  readonly after: StoreState;
}

/** A disk at one moment, and what its store had been asked and had promised by then. */
export interface Moment {
  readonly disk: MemoryDisk;
  readonly timeline: Timeline;
  /** The changes that had not completed, the oldest first. */
  readonly pending: readonly Change[];
  /** The moment in words. */
  readonly when: string;
}

/** Sees each disk call before it is performed, and may make it fail. */
export type Observer = (call: DiskCall, capture: () => Moment) => DiskFault | undefined;

interface LifeOptions {
  readonly onDisk: StorageOnDisk;
  readonly isAtomic: boolean;
  readonly observe: Observer;
  /** The disk that an earlier process has left; an empty one if absent. */
  readonly disk?: MemoryDisk;
}

/** Sectors are small, so that even short records can be torn. */
export const SECTOR_BYTES = 64;
const READ_BYTES = 100;
const TIMEOUT_MS = 60_000;
const IDLE_POLLS_MAX = 30;

export class Life {
  /** The names of all calls to the store. */
  readonly made: string[] = [];
  readonly unanswered: string[] = [];
  /** The first error that the store reported. */
  error: Error | undefined;
  /** The calls that succeeded after that error. */
  readonly completedAfterError: string[] = [];
  /** The first completion after a failed disk call, before later writes can repair the loss. */
  afterFault: Moment | undefined;
  /** The first rule that a callback has broken. */
  finding: Finding | undefined;
  readonly #clock = new VirtualClock();
  readonly #disk: MemoryDisk;
  readonly #storage: Storage;
  readonly #isAtomic: boolean;
  readonly #pending = new Set<Change>();
  #states = [new StorageModel().state];
  #completed = { index: 0, name: 'no call' };
  #hasFault = false;

  constructor({ onDisk, isAtomic, observe, disk }: LifeOptions) {
    const onCall = (call: DiskCall): DiskFault | undefined => {
      const fault = observe(call, () => this.capture(`before ${describeCall(call)}`));
      this.#hasFault ||= fault !== undefined;
      return fault;
    };
    const options = { clock: this.#clock, sectorBytes: SECTOR_BYTES, onCall };
    this.#isAtomic = isAtomic;
    this.#disk = disk?.reopen(options) ?? new MemoryDisk(options);
    this.#storage = new StorageMonitor((finding) => (this.finding ??= finding)).watch(onDisk({ disk: this.#disk, clock: this.#clock }));
  }

  /** Calls `recover`, and waits. Later calls go on from the state that it returns. */
  async recover(): Promise<StoredImage | undefined> {
    const done = this.#track('recover');
    let image: StoredImage | undefined;
    this.#storage.recover((result) => {
      if (!(result instanceof Error)) image = result;
      done(result);
    });
    await this.untilIdle();
    if (image !== undefined) this.#states = [StorageModel.stateOf(image)];
    return image;
  }

  /** Makes a call, after which the store is to have this state. */
  make(call: Call, after: StoreState): void {
    const [name, act] = call;
    // A snapshot is not ordered against the other calls, and does not change the history.
    if (isSave(name)) return act(this.#storage, this.#track(name));
    const change = { call, before: this.#states.at(-1) as StoreState, after };
    if (!this.#isAtomic && !isInstall(name)) this.#states.push(...statesBetween(change.before, after));
    const done = this.#track(name, this.#states.push(after) - 1);
    this.#pending.add(change);
    act(this.#storage, (error) => {
      if (error === undefined) this.#pending.delete(change);
      done(error);
    });
  }

  readLog(after: Zxid): void {
    this.#storage.readLog(after, READ_BYTES, this.#track('readLog'));
  }

  until(holds: () => boolean): Promise<void> {
    return runUntil(this.#clock, holds);
  }

  async untilIdle(): Promise<void> {
    await this.until(() => this.unanswered.length === 0 || this.error !== undefined);
    this.#clock.advance(1);
  }

  /** Waits for all calls, and closes the store. */
  async close(): Promise<void> {
    // Waits after an error too, because no pending call may succeed then.
    await this.until(() => this.unanswered.length === 0);
    this.#clock.advance(1);
    this.#storage.close();
  }

  capture(when: string): Moment {
    return {
      disk: this.#disk.copy({ clock: this.#clock }),
      timeline: timelineOf(this.#states, this.#completed.index, this.#isAtomic),
      pending: [...this.#pending],
      when: `${when}, when ${this.#completed.name} had completed`,
    };
  }

  #track(name: string, index = 0): (result?: unknown) => void {
    this.made.push(name);
    this.unanswered.push(name);
    return (result) => {
      this.unanswered.splice(this.unanswered.indexOf(name), 1);
      if (result instanceof Error) this.error ??= result;
      else if (this.error !== undefined) this.completedAfterError.push(name);
      else if (index > this.#completed.index) this.#completed = { index, name };
      if (this.#hasFault && index > 0 && this.error === undefined) this.afterFault ??= this.capture('the power failed');
    };
  }
}

/** Starts a store on a disk, and returns the result of its `recover`. */
export async function recover(onDisk: StorageOnDisk, disk: Disk, clock: VirtualClock): Promise<StoredImage | Error> {
  const results: (StoredImage | Error)[] = [];
  const storage = onDisk({ disk, clock });
  storage.recover((result) => results.push(result));
  await runUntil(clock, () => results.length > 0);
  storage.close();
  return results[0] ?? new Error('the callback was never called');
}

export function isSave(call: string): boolean {
  return call.startsWith('saveSnapshot');
}

export function isInstall(call: string): boolean {
  return call.startsWith('installSnapshot');
}

export function describeCall({ index, operation, file }: DiskCall): string {
  return `disk call ${index} (${operation}${file === undefined ? '' : ` ${file}`})`;
}

/** Runs deferred tasks, promises and timers until the condition holds or nothing is left to run. */
async function runUntil(clock: VirtualClock, holds: () => boolean): Promise<void> {
  const deadline = clock.now() + TIMEOUT_MS;
  for (let idlePolls = 0; idlePolls < IDLE_POLLS_MAX && !holds();) {
    if (clock.step(idlePolls === 0 ? clock.now() : deadline)) {
      idlePolls = 0;
    } else {
      idlePolls++;
      await runMicrotasks();
    }
  }
}
