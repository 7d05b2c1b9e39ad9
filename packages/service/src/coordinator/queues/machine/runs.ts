/** Ends runs, and charges their tasks with what that costs. */
import type { Failure } from '@quorate/recipes/internal';
import { existing } from '../../members/chain.js';
import { endOf, type RunEnd } from '../../runs/ends.js';
import { returnPermits, usePermits } from './assignment.js';
import { idOf } from './ids.js';
import { enqueue } from './lines.js';
import { extrasOf, type QueueContext, type QueueState, type StoredRun, type StoredTask, type WorkerEntry } from './state.js';
import { defer, drop, giveUp, setFailure } from './tasks.js';

/** The number of deaths after which a task has failed. */
export const DEATHS_MAX = 4;

/** The number of interruptions after which a task goes on at once, and ahead of the others. */
const FREE_INTERRUPTIONS = 3;

/**
 * The pause after a death, in which the other workers that die with it are found out. That after
 * an interruption doubles from there.
 */
const PAUSE_MS = 1_000;
const PAUSE_MS_MAX = 60_000;

export interface RunsArguments {
  readonly member: string;
  readonly tokens: readonly number[];
}

interface EndedRun {
  readonly worker: WorkerEntry;
  readonly run: StoredRun;
  /** Its task, which is in no state. */
  readonly task: StoredTask;
}

/** A task that has failed because its workers died. Only a task that ran alone is blamed. */
export interface PoisonTask {
  readonly failed?: string | undefined;
  readonly error?: string;
  /** The number of failed tasks that were dropped for it. */
  readonly dropped?: number;
}

/** Returns the pause before an interrupted task runs again. */
function rerunPauseMs(doublings: number): number {
  return Math.min(PAUSE_MS * 2 ** doublings, PAUSE_MS_MAX);
}

/** Ends runs, if the worker still has them. */
export function endRuns(state: QueueState, { member, tokens }: RunsArguments, now: number): EndedRun[] {
  const worker = state.members.get(member);
  const ended: EndedRun[] = [];
  if (worker === undefined) return ended;
  usePermits(state, worker, tokens, now);
  for (const token of tokens) {
    const run = worker.runs.get(token);
    if (run === undefined) continue;
    ended.push({ worker, run, task: existing(state.running, run.sequence) });
    worker.runs.delete(token);
    state.running.delete(run.sequence);
    if (run.isAlone) worker.isReserved = false;
  }
  return ended;
}

/** Ends runs that have not succeeded. Drops the withdrawn tasks, and returns the others. */
export function endUnfinished(state: QueueState, runs: RunsArguments, context: QueueContext): EndedRun[] {
  const kept: EndedRun[] = [];
  for (const ended of endRuns(state, runs, context.now)) {
    if (ended.task.extras?.withdrawn === undefined) kept.push(ended);
    else drop(state, ended.task, context);
  }
  return kept;
}

/** The same for runs whose task was never called. They do not count for the rate. */
export function endUnstarted(state: QueueState, runs: RunsArguments, context: QueueContext): EndedRun[] {
  const worker = state.members.get(runs.member);
  if (worker !== undefined) returnPermits(state, worker, runs.tokens);
  return endUnfinished(state, runs, context);
}

/** Notes the error of a task that has ended by itself, which clears it of earlier deaths. */
export function recordOwnEnd(state: QueueState, task: StoredTask, failure: Failure): void {
  setFailure(state, task, failure);
  Object.assign(extrasOf(task), { deaths: 0, interruptions: 0 });
}

/** Ends the runs of a worker that leaves without having reported them. */
export function abandonRuns(state: QueueState, member: string, isShutdown: boolean, context: QueueContext): PoisonTask {
  const tokens = [...existing(state.members, member).runs.keys()];
  const stop = isShutdown ? 'shutdown' : undefined;
  const endOfRun = ({ hasClosed }: StoredRun): RunEnd => endOf({ exit: 'lost', stop: hasClosed ? 'ownClose' : stop });
  return repeatRuns(state, { member, tokens }, endOfRun, context);
}

/** Ends runs that were cut short. Their tasks keep their order. */
export function repeatRuns(
  state: QueueState,
  runs: RunsArguments,
  endOfRun: (run: StoredRun) => RunEnd,
  context: QueueContext,
): PoisonTask {
  let poisonTask: PoisonTask = {};
  for (const ended of endUnfinished(state, runs, context).reverse()) {
    const { end, cost } = endOfRun(ended.run);
    if (ended.run.isUnannounced) enqueue(state, ended.task, context.now, 'front');
    else if (cost === 'death') poisonTask = chargeDeath(state, ended, end, context) ?? poisonTask;
    else chargeInterruption(state, ended.task, context);
  }
  return poisonTask;
}

/** Returns the place of a task after its pause. Only what can happen a few times goes first. */
export function placeAfterPause({ extras }: StoredTask): 'front' | 'back' {
  return (extras?.deaths ?? 0) > 0 && (extras?.interruptions ?? 0) <= FREE_INTERRUPTIONS ? 'front' : 'back';
}

function chargeInterruption(state: QueueState, task: StoredTask, context: QueueContext): void {
  const extras = extrasOf(task);
  const earlier = extras.interruptions ?? 0;
  extras.interruptions = earlier + 1;
  if (earlier < FREE_INTERRUPTIONS) enqueue(state, task, context.now, 'front');
  else defer(state, task, { delayMs: rerunPauseMs(earlier - FREE_INTERRUPTIONS) }, context);
}

function chargeDeath(
  state: QueueState,
  { worker, run, task }: EndedRun,
  end: RunEnd['end'],
  context: QueueContext,
): PoisonTask | undefined {
  const extras = extrasOf(task);
  const { attempt = 1, attempts = worker.attempts } = extras;
  extras.deaths = (extras.deaths ?? 0) + 1;
  if (run.isAlone) {
    const error = `it has seen ${extras.deaths} deaths. In the last, its instance ${worker.host}:${worker.pid} ${explanationOf(end)}`;
    setFailure(state, task, { error });
    if (extras.deaths >= DEATHS_MAX || attempt >= attempts)
      return { failed: idOf(task), error, dropped: giveUp(state, task, worker, context) };
    extras.attempt = attempt + 1;
  }
  defer(state, task, { delayMs: PAUSE_MS }, context);
  return undefined;
}

function explanationOf(end: RunEnd['end']): string {
  const ifBlocking = 'raise sessionTimeoutMs to three times the longest block, or compute in a worker thread';
  if (end === 'blocked') return `was blocked until its lease was over: ${ifBlocking}`;
  if (end === 'crashed') return 'was closed from within the task: see whether the task causes an uncaught error';
  return `has died or lost its session: see whether the task ends its process. If it blocks the event loop, ${ifBlocking}`;
}
