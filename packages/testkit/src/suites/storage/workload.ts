/** Runs generated calls against a store on a `MemoryDisk`, in virtual time. */
import {
  type Clock,
  type Disk,
  type DiskCall,
  type DiskFault,
  MemoryDisk,
  oneIn,
  randomBelow,
  SeededRandom,
  VirtualClock,
} from '@quorate/ports/internal';
import type { Storage, StoredImage } from '@quorate/zab';
import { ContractError, type Finding } from '../../monitors/contract-error.js';
import { StorageMonitor } from '../../monitors/storage-monitor.js';
import { runMicrotasks } from '../waiting.js';
import { StorageModel } from './storage-model.js';
import { statesBetween, type Timeline, timelineOf } from './timeline.js';

/** Creates a store on a disk. The store may use promises, but no other I/O and no other clock. */
export type StorageOnDisk = (ports: { readonly disk: Disk; readonly clock: Clock }) => Storage;

export interface StorageWorkload {
  readonly onDisk: StorageOnDisk;
  readonly seed: number;
  /** The number of batches, each of one to four calls; 8 if absent. */
  readonly batches?: number;
  /** True to demand more than the contract does: a crash leaves a prefix of whole calls. */
  readonly isAtomic?: boolean;
}

/** A disk at one moment, and what its store had been asked and had promised by then. */
export interface Moment {
  readonly disk: MemoryDisk;
  readonly timeline: Timeline;
  /** The moment in words. */
  readonly when: string;
}

interface WorkloadOutcome extends Moment {
  /** The names of all calls to the store. */
  readonly made: readonly string[];
  /** The first error that the store reported. */
  readonly error: Error | undefined;
  /** The calls that succeeded after that error. */
  readonly completedAfterError: readonly string[];
  readonly unanswered: readonly string[];
  /** The first completion after a failed disk call, before later writes can repair the loss. */
  readonly afterFault: Moment | undefined;
}

/** Sees each disk call before it is performed, and may make it fail. */
type Observer = (call: DiskCall, capture: () => Moment) => DiskFault | undefined;

/** Sectors are small, so that even short records can be torn. */
export const SECTOR_BYTES = 64;
const TIMEOUT_MS = 60_000;
const IDLE_POLLS_MAX = 30;

/** Runs the workload on an empty disk, and closes the store when it is idle. */
export async function runWorkload(
  { onDisk, seed, batches = 8, isAtomic = false }: StorageWorkload,
  observe: Observer,
): Promise<WorkloadOutcome> {
  const random = new SeededRandom(seed);
  const clock = new VirtualClock();
  const model = new StorageModel();
  const states = [model.state];
  const made: string[] = [];
  const unanswered: string[] = [];
  const completedAfterError: string[] = [];
  let completed = { index: 0, name: 'no call' };
  let error: Error | undefined;
  let hasFault = false;
  let afterFault: Moment | undefined;

  const capture = (when: string): Moment => ({
    disk: disk.copy({ clock }),
    timeline: timelineOf(states, completed.index, isAtomic),
    when: `${when}, when ${completed.name} had completed`,
  });
  const track = (name: string, index = 0): ((result?: unknown) => void) => {
    made.push(name);
    unanswered.push(name);
    return (result) => {
      unanswered.splice(unanswered.indexOf(name), 1);
      if (result instanceof Error) error ??= result;
      else if (error !== undefined) completedAfterError.push(name);
      else if (index > completed.index) completed = { index, name };
      if (hasFault && index > 0 && error === undefined) afterFault ??= capture('the power failed');
    };
  };
  const untilIdle = async (): Promise<void> => {
    await runUntil(clock, () => unanswered.length === 0 || error !== undefined);
    clock.advance(1);
  };
  const makeCall = (): void => {
    const before = model.state;
    const [name, act] = model.draw(random);
    // A snapshot is not ordered against the other calls, and does not change the history.
    if (isSave(name)) return act(storage, track(name));
    if (!isAtomic && !name.startsWith('installSnapshot')) states.push(...statesBetween(before, model.state));
    act(storage, track(name, states.push(model.state) - 1));
  };

  const onCall = (call: DiskCall): DiskFault | undefined => {
    const fault = observe(call, () => capture(`before ${describeCall(call)}`));
    hasFault ||= fault !== undefined;
    return fault;
  };
  const disk: MemoryDisk = new MemoryDisk({ clock, sectorBytes: SECTOR_BYTES, onCall });
  const findings: Finding[] = [];
  const storage = new StorageMonitor((finding) => findings.push(finding)).watch(onDisk({ disk, clock }));
  storage.recover(track('recover'));
  await untilIdle();
  for (let batch = 0; batch < batches && error === undefined; batch++) {
    for (let calls = 1 + randomBelow(random, 4); calls > 0; calls--) makeCall();
    if (oneIn(random, 4)) storage.readLog(model.drawPlace(random), 100, track('readLog'));
    // Sometimes the next batch starts while this one is in progress.
    if (oneIn(random, 4)) {
      let steps = randomBelow(random, 30);
      await runUntil(clock, () => steps-- === 0);
    } else if (unanswered.some(isSave) && !oneIn(random, 4)) {
      // A server does not wait for its own snapshots.
      await runUntil(clock, () => unanswered.every(isSave) || error !== undefined);
    } else {
      await untilIdle();
    }
  }
  // Waits after an error too, because no pending call may succeed then.
  await runUntil(clock, () => unanswered.length === 0);
  clock.advance(1);
  storage.close();
  if (findings[0] !== undefined) throw new ContractError({ ...findings[0], seed });
  return { ...capture('at the end'), made, error, completedAfterError, unanswered, afterFault };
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

function isSave(call: string): boolean {
  return call.startsWith('saveSnapshot');
}

export function describeCall({ index, operation, file }: DiskCall): string {
  return `disk call ${index} (${operation}${file === undefined ? '' : ` ${file}`})`;
}

/** Runs deferred tasks, promises and timers until the condition holds or nothing is left to run. */
async function runUntil(clock: VirtualClock, holds: () => boolean): Promise<void> {
  const deadline = clock.now() + TIMEOUT_MS;
  for (let idlePolls = 0; idlePolls < IDLE_POLLS_MAX && !holds(); ) {
    if (clock.step(idlePolls === 0 ? clock.now() : deadline)) {
      idlePolls = 0;
    } else {
      idlePolls++;
      await runMicrotasks();
    }
  }
}
