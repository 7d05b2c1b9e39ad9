/** The memory of a queue of any version. No command decides by the figures in this file. */
import * as v2 from './machine/footprint.js';
import { type AnyQueue, isVersion2 } from './view.js';

const V1_ID_BYTES = 130;
const V1_FAILURE_BYTES = 1_000;

/** The parts of the footprint of each thing that are only V8's objects. */
const OVERHEAD_BYTES = { task: 200, timer: 640, line: 150, id: 220, usedId: 80 };

export function footprintOf(state: AnyQueue): number {
  if (isVersion2(state)) return v2.footprintOf(state);
  const { bytes, ids, usedIds, failed, rejected } = state;
  return v2.bytesOfStructure(state) + bytes + (ids.size + usedIds.size) * V1_ID_BYTES + (failed.size + rejected.size) * V1_FAILURE_BYTES;
}

/** Returns the part of the footprint that is no data. */
export function overheadOf(state: AnyQueue): number {
  const { deferred, lines, ids, usedIds } = state;
  const { task, timer, line, id, usedId } = OVERHEAD_BYTES;
  const idsBytes = ids.size * (isVersion2(state) ? id : V1_ID_BYTES) + usedIds.size * usedId;
  return v2.countOf(state) * task + deferred.size * timer + lines.size * line + idsBytes;
}

/** Returns the share of the room that a queue claims. */
export function loadOf(state: AnyQueue): number {
  if (isVersion2(state)) return v2.loadOf(state);
  // Version 1 cannot forget ids to make room, so they would keep even an empty queue full.
  return v2.withReserve(state, footprintOf(state) - state.usedIds.size * V1_ID_BYTES);
}
