/**
 * The memory that the parts of a limiter's state take, with what a snapshot needs to walk them.
 *
 * Frozen: the state has the sum of these figures, and commands decide by it. So they are part of
 * the stored format of version 2.
 */
import { bytesOfText } from '../../memory/text-size.js';
import { type Demand, type History, type Scope, scopeOf } from './state.js';

const TIMER_BYTES = 640;
const REQUEST_BYTES = 440;
const BOUNDS_BYTES = 150;
const LINE_BYTES = 270;
const HISTORY_BYTES = 220;
/** An array has room for 16 more items. */
const ARRAY_BYTES = 220;
/** One and a half places in that array, and a number that V8 may box. */
const START_BYTES = 28;

export function bytesOfRequest(demand: Demand): number {
  return REQUEST_BYTES + (demand.total === undefined ? 0 : BOUNDS_BYTES) + bytesOfScope(scopeOf(demand));
}

/** Counts two more copies of the key: those of its timer, or of its neighbours in `ready`. */
export function bytesOfLine(scope: Scope): number {
  return LINE_BYTES + TIMER_BYTES + 3 * bytesOfScope(scope);
}

export function bytesOfHistory(scope: Scope, { startsMs }: History): number {
  return HISTORY_BYTES + bytesOfScope(scope) + (typeof startsMs === 'number' ? 0 : ARRAY_BYTES + START_BYTES * startsMs.length);
}

function bytesOfScope(scope: Scope): number {
  return typeof scope === 'string' ? bytesOfText(scope) : 0;
}
