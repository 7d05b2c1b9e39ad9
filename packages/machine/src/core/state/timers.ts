/**
 * The commands that wait for a time, or for the end of a replica. They are part of the ledger. A
 * monitor is a timer that becomes due when its replica is gone. A timer is stranded if the version
 * in force lacks its command. From format 3 on, it is parked when it is due, and not dropped.
 */
import { assert } from '@quorate/protocol/internal';
import type { Token } from '../values/tokens.js';

export type Key = string | number;

/** A command as `after` or `monitor` has asked for it. */
export interface Deferred {
  readonly command: string;
  readonly args: Token[];
  readonly key: Key | undefined;
  readonly delayMs: number;
  readonly bytes: number;
  readonly digest: number;
}

export interface Timer extends Deferred {
  /** The place among all timers that were ever set. It orders those of one time. */
  readonly number: number;
  dueMs: number;
  /** The session whose end it waits for; 0 if it waits in the heap, or is parked. */
  session: number;
  /** Its place in the heap. */
  at: number;
}

export interface Timers {
  /** A binary heap, whose root is due first. */
  readonly heap: Timer[];
  /** The monitors by session. No set is empty. */
  readonly monitors: Map<number, Set<Timer>>;
  /** The stranded timers that are due. They have left the heap, so they hold up no other. */
  readonly parked: Set<Timer>;
  readonly byKey: Map<Key, Timer>;
  /** The number of timers and monitors of each command. It may be 0. */
  readonly byCommand: Map<string, number>;
  lastNumber: number;
  count: number;
  bytes: number;
  /** The sum of the digests of all. */
  digest: number;
}

export function noTimers(): Timers {
  return {
    heap: [],
    monitors: new Map(),
    parked: new Set(),
    byKey: new Map(),
    byCommand: new Map(),
    lastNumber: 0,
    count: 0,
    bytes: 0,
    digest: 0,
  };
}

/** Completes the timers of a snapshot. In format 2, `byCommand` may be missing or stale. */
export function restoredTimers(stored: Partial<Timers> | undefined): Timers {
  const timers = { ...noTimers(), ...stored, byCommand: new Map<string, number>() };
  for (const group of groupsOf(timers)) for (const { command } of group) countCommand(timers, command, 1);
  return timers;
}

/** Returns all timers and monitors, in the order in which they were set. */
export function listTimers(timers: Timers): Timer[] {
  const all = groupsOf(timers).flatMap((group) => [...group]);
  return all.sort((one, other) => one.number - other.number);
}

/** Returns the commands besides `commands` for which timers or monitors wait. */
export function missingCommands({ byCommand }: Timers, commands: readonly string[]): string[] {
  return [...byCommand].flatMap(([command, count]) => (count > 0 && !commands.includes(command) ? [command] : []));
}

interface Start {
  readonly nowMs: number;
  readonly session: number;
  /** Default: the timer's delay after `nowMs`. */
  readonly dueMs?: number;
}

/** Adds a timer, or with a session a monitor. It replaces the one with its key. */
export function setTimer(timers: Timers, deferred: Deferred, { nowMs, session, dueMs = nowMs + deferred.delayMs }: Start): void {
  const { command, args, key, delayMs, bytes, digest } = deferred;
  const timer: Timer = { command, args, key, delayMs, bytes, digest, number: ++timers.lastNumber, dueMs, session, at: 0 };
  if (key !== undefined) {
    cancelTimer(timers, key);
    timers.byKey.set(key, timer);
  }
  tally(timers, timer, 1);
  if (session === 0) rise(timers.heap, timer, timers.heap.length);
  else timers.monitors.set(session, (timers.monitors.get(session) ?? new Set<Timer>()).add(timer));
}

export function cancelTimer(timers: Timers, key: Key): void {
  const timer = timers.byKey.get(key);
  if (timer !== undefined) removeTimer(timers, timer);
}

export function removeTimer(timers: Timers, timer: Timer): void {
  const { heap, monitors, parked, byKey } = timers;
  if (timer.key !== undefined) byKey.delete(timer.key);
  tally(timers, timer, -1);
  if (timer.session !== 0) {
    const siblings = monitors.get(timer.session);
    assert(siblings?.delete(timer) === true, 'a monitor is listed under its session');
    if (siblings.size === 0) monitors.delete(timer.session);
    return;
  }
  if (parked.size === 0 || !parked.delete(timer)) leaveHeap(heap, timer);
}

export function parkTimer({ heap, parked }: Timers, timer: Timer): void {
  leaveHeap(heap, timer);
  parked.add(timer);
}

/** Lets the parked timers of these commands fire, in the order of their times. */
export function resumeTimers({ heap, parked }: Timers, commands: readonly string[]): void {
  for (const timer of parked) {
    if (!commands.includes(timer.command)) continue;
    parked.delete(timer);
    rise(heap, timer, heap.length);
  }
}

function leaveHeap(heap: Timer[], timer: Timer): void {
  assert(heap[timer.at] === timer, 'a timer knows its place in the heap');
  const last = heap.pop() as Timer;
  if (last === timer) return;
  rise(heap, last, timer.at);
  sink(heap, last, last.at);
}

/** Makes the monitors of a session due. */
export function triggerMonitors({ heap, monitors }: Timers, session: number, nowMs: number): void {
  for (const timer of monitors.get(session) ?? []) {
    timer.session = 0;
    timer.dueMs = nowMs;
    rise(heap, timer, heap.length);
  }
  monitors.delete(session);
}

/** Lets the timers that were set after `nowMs`, by a clock that was ahead, begin anew. */
export function rewindTimers({ heap, parked }: Timers, nowMs: number): void {
  for (const timer of [...heap, ...parked]) timer.dueMs = Math.min(timer.dueMs, nowMs + timer.delayMs);
  for (let at = (heap.length >> 1) - 1; at >= 0; at--) sink(heap, heap[at] as Timer, at);
}

function groupsOf({ heap, parked, monitors }: Timers): Iterable<Timer>[] {
  return [heap, parked, ...monitors.values()];
}

function countCommand({ byCommand }: Timers, command: string, sign: 1 | -1): void {
  byCommand.set(command, (byCommand.get(command) ?? 0) + sign);
}

function tally(timers: Timers, { command, bytes, digest }: Timer, sign: 1 | -1): void {
  countCommand(timers, command, sign);
  timers.count += sign;
  timers.bytes += sign * bytes;
  timers.digest = (timers.digest + sign * digest) | 0;
}

function isBefore(one: Timer, other: Timer): boolean {
  return one.dueMs < other.dueMs || (one.dueMs === other.dueMs && one.number < other.number);
}

/** Puts a timer at `from` or above. */
function rise(heap: Timer[], timer: Timer, from: number): void {
  let at = from;
  while (at > 0) {
    const parentAt = (at - 1) >> 1;
    if (!isBefore(timer, heap[parentAt] as Timer)) break;
    place(heap, heap[parentAt] as Timer, at);
    at = parentAt;
  }
  place(heap, timer, at);
}

/** Puts a timer at `from` or below. */
function sink(heap: Timer[], timer: Timer, from: number): void {
  let at = from;
  for (let childAt = 2 * at + 1; childAt < heap.length; childAt = 2 * at + 1) {
    if (childAt + 1 < heap.length && isBefore(heap[childAt + 1] as Timer, heap[childAt] as Timer)) childAt++;
    if (!isBefore(heap[childAt] as Timer, timer)) break;
    place(heap, heap[childAt] as Timer, at);
    at = childAt;
  }
  place(heap, timer, at);
}

function place(heap: Timer[], timer: Timer, at: number): void {
  heap[at] = timer;
  timer.at = at;
}
