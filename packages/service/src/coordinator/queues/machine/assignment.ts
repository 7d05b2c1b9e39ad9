/** Decides when a task starts, and at which worker. */
import { stricterOf, UNBOUNDED } from '../../limits/limit.js';
import { advance, recordStarts, reserve, timeUntilRoom, unreserve } from '../../limits/rate-window.js';
import { existing } from '../../members/chain.js';
import { isOverfull } from './footprint.js';
import { takeKey, takeNext } from './lines.js';
import { enter, type QueueContext, type QueueState, type StoredTask, type TaskExtras, type WorkerEntry } from './state.js';
import { enterDeferred, takeOut } from './tasks.js';

/** The number of deaths that a task may share with others. After them it runs alone. */
const SHARED_DEATHS = 2;

/** Gives tasks to workers, while the limit and their slots allow it. */
export function assign(state: QueueState, context: QueueContext): void {
  if (state.isPaused || state.isGathering || state.postponedUntilMs !== null) return;
  // A notice is a second copy of its task, so a slow `onFailed` has to catch up first.
  if (state.notices.size > 0 && isOverfull(state) && [...state.members.values()].some(({ hasOnFailed }) => hasOnFailed)) return;
  // A rejected task has been at the front of its line already.
  if (state.rejected.size > 0) for (const worker of state.members.values()) assignClaims(state, worker, context);
  while (state.priorities.length > 0) {
    const worker = leastBusy(state);
    if (worker === undefined || !isWithinLimit(state, context)) return;
    const task = takeNext(state);
    const { extras } = task;
    if (extras?.id !== undefined && state.withdrawnIds.has(extras.id)) {
      extras.isBehindNamesake = true;
      enterDeferred(state, task, context.now);
    } else beginRun(state, task, extras?.deaths || extras?.interruptions ? safestFor(state, extras) : worker, context.now);
  }
}

/** Applies a change of the workers. */
export function onWorkersChanged(state: QueueState, context: QueueContext): void {
  state.limit = [...state.members.values()].reduce((limit, worker) => stricterOf(limit, worker.limit), UNBOUNDED);
  assign(state, context);
}

/** Lets runs count for the rate from now on, because they have started by now if they ever do. */
export function usePermits(state: QueueState, worker: WorkerEntry, tokens: readonly number[], now: number): void {
  const { startsInWindow, limit, clock } = state;
  const permits = takePermits(worker, tokens);
  // Starts beyond `count` are kept: they were granted under another limit, which may come back.
  if (permits > 0 && limit.perMs > 0) recordStarts(startsInWindow, permits, { ...limit, count: Infinity }, advance(clock, now));
  else unreserve(startsInWindow, permits);
}

/** Gives the rate back what runs have taken that will never start. */
export function returnPermits(state: QueueState, worker: WorkerEntry, tokens: readonly number[]): void {
  unreserve(state.startsInWindow, takePermits(worker, tokens));
}

function takePermits({ runs }: WorkerEntry, tokens: readonly number[]): number {
  let permits = 0;
  for (const token of tokens) {
    const run = runs.get(token);
    if (run?.hasPermit !== true) continue;
    run.hasPermit = false;
    permits++;
  }
  return permits;
}

function assignClaims(state: QueueState, worker: WorkerEntry, context: QueueContext): void {
  for (const sequence of worker.claims) {
    if (!hasRoom(worker) || !isWithinLimit(state, context)) return;
    const task = existing(state.rejected, sequence);
    if (!takeKey(state, task)) continue;
    takeOut(state, { task, state: 'rejected' }, context);
    beginRun(state, task, worker, context.now);
  }
}

/** Plans another look if only time can make room. */
function isWithinLimit({ running, limit, startsInWindow, clock }: QueueState, { now, after }: QueueContext): boolean {
  if (running.size >= limit.atOnce || startsInWindow.reserved >= limit.count) return false;
  const waitMs = timeUntilRoom(startsInWindow, limit, advance(clock, now));
  if (waitMs > 0) after(waitMs, 'wake', 'rate', { key: 'rate' });
  return waitMs === 0;
}

function beginRun(state: QueueState, task: StoredTask, worker: WorkerEntry, now: number): void {
  const deaths = task.extras?.deaths ?? 0;
  const hasPermit = state.limit.perMs > 0;
  const isAlone = deaths >= SHARED_DEATHS;
  enter(state, 'running', task, now);
  if (hasPermit) reserve(state.startsInWindow);
  worker.isReserved = isAlone;
  state.lastStartAtMs = now;
  worker.runs.set(++state.lastToken, { sequence: task.sequence, hasPermit, isUnannounced: deaths > 0, isAlone, hasClosed: false });
}

function hasRoom({ isReserved, isLagging, runs, slots }: WorkerEntry): boolean {
  return !isReserved && !isLagging && runs.size < slots;
}

function leastBusy({ members }: QueueState): WorkerEntry | undefined {
  let least: WorkerEntry | undefined;
  for (const worker of members.values()) if (hasRoom(worker) && worker.runs.size < (least?.runs.size ?? Infinity)) least = worker;
  return least;
}

/**
 * Chooses the worker for a task that was cut short. A deployment ends the oldest worker next, and a
 * release that crashes the newest. So the task tries the newest, and if that dies too, the oldest.
 */
function safestFor({ members }: QueueState, { deaths }: TaskExtras): WorkerEntry {
  return [...members.values()].filter(hasRoom).at(deaths === SHARED_DEATHS ? 0 : -1) as WorkerEntry;
}
