/**
 * Shows a queue in the terms of version 2, whichever version is in force. Outside the machines,
 * only this file recognises version 1, and reads its state and its results.
 */
import type { TaskState } from '@quorate/recipes/internal';
import type { MemoryView } from '../memory/room.js';
import * as v2 from './machine/footprint.js';
import { taskOf, workerOf } from './machine/migration.js';
import type { QueueState, StoredTask } from './machine/state.js';
import type { Successes } from './machine/worker-commands.js';
import type * as V1 from './v1/state.js';

const V1_ID_BYTES = 130;
const V1_FAILURE_BYTES = 1_000;

/** The parts of the footprint of each thing that are only V8's objects. */
const OVERHEAD_BYTES = { task: 200, timer: 640, line: 150, id: 220, usedId: 80 };

/**
 * An eighth of a page of V8's heap. Shorter strings leave less than that of each page empty, which
 * the margin of the memory budget covers.
 */
const LONG_STRING_BYTES = (256 * 1024) / 8;

export type AnyQueue = QueueState | V1.QueueState;

interface TasksView {
  readonly size: number;
  get(sequence: number): StoredTask | undefined;
  values(): Iterable<StoredTask>;
}

/** The parts of the state that both versions have. */
export type QueueView = Readonly<Record<TaskState, TasksView>> &
  Partial<Pick<QueueState, 'lastStartAtMs'>> &
  Pick<QueueState, 'members' | 'ids' | 'withdrawnIds' | 'isPaused' | 'bytes' | 'limit' | 'lastOrdinal'>;

export function isVersion2(state: AnyQueue): state is QueueState {
  return 'lastSequence' in state;
}

export function viewOf(state: AnyQueue): QueueView {
  if (isVersion2(state)) return state;
  return {
    ...state,
    waiting: converted(state.waiting),
    deferred: converted(state.deferred),
    running: converted(state.running),
    failed: converted(state.failed),
    rejected: converted(state.rejected),
    members: new Map([...state.members].map(([name, worker]) => [name, workerOf(worker)])),
    withdrawnIds: new Map(),
    limit: state.bounds,
    lastOrdinal: 0,
  };
}

/** Returns the result of the command `succeed`. */
export function successesOf(result: Successes | boolean = false): Successes {
  return typeof result === 'object' ? result : { hasForgottenIds: result, awaited: [] };
}

export const queueMemory: MemoryView<AnyQueue> = {
  storedRoomOf: (state) => (isVersion2(state) ? state.room : undefined),
  footprintOf,
  overheadOf,
  hasLongStrings,
  loadOf,
};

function converted(tasks: Map<number, V1.StoredTask>): TasksView {
  return {
    size: tasks.size,
    get(sequence) {
      const task = tasks.get(sequence);
      return task && taskOf(task);
    },
    *values() {
      for (const task of tasks.values()) yield taskOf(task);
    },
  };
}

function hasLongStrings(state: AnyQueue): boolean {
  const { bytes, waiting, deferred, running, failed, rejected } = state;
  return bytes > LONG_STRING_BYTES * (waiting.size + deferred.size + running.size + failed.size + rejected.size);
}

function footprintOf(state: AnyQueue): number {
  if (isVersion2(state)) return v2.footprintOf(state);
  const { bytes, ids, usedIds, failed, rejected } = state;
  return v2.bytesOfStructure(state) + bytes + (ids.size + usedIds.size) * V1_ID_BYTES + (failed.size + rejected.size) * V1_FAILURE_BYTES;
}

function overheadOf(state: AnyQueue): number {
  const { deferred, lines, ids, usedIds } = state;
  const { task, timer, line, id, usedId } = OVERHEAD_BYTES;
  const idsBytes = ids.size * (isVersion2(state) ? id : V1_ID_BYTES) + usedIds.size * usedId;
  return v2.countOf(state) * task + deferred.size * timer + lines.size * line + idsBytes;
}

function loadOf(state: AnyQueue): number {
  if (isVersion2(state)) return v2.loadOf(state);
  // Version 1 cannot forget ids to make room, so they would keep even an empty queue full.
  return v2.withReserve(state, footprintOf(state) - state.usedIds.size * V1_ID_BYTES);
}
