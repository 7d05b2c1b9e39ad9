/** The runs of a queue: which worker gets a task, and what becomes of it if that worker dies. */
import { assert } from '@quorate/protocol/internal';
import { stricterOf, UNBOUNDED } from '../../limits/limit.js';
import { existing } from '../../members/chain.js';
import { enqueue, takeNext } from './lines.js';
import { extrasOf, type QueueContext, type QueueState, type StoredTask, type WorkerEntry } from './state.js';
import { drop, keepFailed } from './tasks.js';

/** The number of deaths that a task may share with others. After them it runs alone. */
const SHARED_DEATHS = 2;

/** The number of deaths, those included, after which it has failed. */
const DEATHS_MAX = 4;

/** Gives waiting tasks to workers, while the limit and their slots allow it. */
export function assign(state: QueueState, now: number): void {
  const { atOnce, count, perMs } = state.bounds;
  while (!state.isPaused && state.priorities.length > 0 && state.running.size < atOnce && state.spent < count) {
    const worker = leastBusy(state);
    if (worker === undefined) return;
    const task = takeNext(state);
    task.atMs = now;
    state.running.set(task.number, task);
    if (perMs > 0) state.spent++;
    worker.isReserved = (task.more?.deaths ?? 0) >= SHARED_DEATHS;
    worker.runs.set(++state.lastToken, { number: task.number, perMs, isolation: worker.isReserved ? 'due' : 'none' });
  }
}

/** Lets runs count for the rate from now on, because they have started by now if they ever do. */
export function noteStarts(worker: WorkerEntry | undefined, tokens: readonly number[], { after }: QueueContext): void {
  let [count, perMs] = [0, 0];
  for (const token of tokens) {
    const run = worker?.runs.get(token);
    if (run === undefined || run.perMs === 0) continue;
    count++;
    perMs = Math.max(perMs, run.perMs);
    run.perMs = 0;
  }
  if (count > 0) after(perMs, 'refill', count);
}

/** Ends runs, if the worker still has them. Returns their tasks, unless they are cancelled. */
export function endRuns(
  state: QueueState,
  worker: WorkerEntry | undefined,
  tokens: readonly number[],
  context: QueueContext,
): StoredTask[] {
  const tasks: StoredTask[] = [];
  if (worker === undefined) return tasks;
  noteStarts(worker, tokens, context);
  for (const token of tokens) {
    const run = worker.runs.get(token);
    if (run === undefined) continue;
    const task = existing(state.running, run.number);
    worker.runs.delete(token);
    state.running.delete(run.number);
    if (run.isolation !== 'none') worker.isReserved = false;
    if (task.more?.isCancelled === true) drop(state, task);
    else tasks.push(task);
  }
  return tasks;
}

/** Lets tasks wait again, ahead of the others and in their order. */
export function giveBack(state: QueueState, tasks: readonly StoredTask[], now: number): void {
  for (const task of tasks.toReversed()) enqueue(state, task, now, true);
}

/** Counts a death against the tasks of a worker. Returns the task that has failed by it, if any. */
export function recordDeath(state: QueueState, worker: WorkerEntry, context: QueueContext): { failed?: StoredTask; dropped: number } {
  const alone = [...worker.runs.values()].find(({ isolation }) => isolation === 'begun')?.number;
  const tasks = endRuns(state, worker, [...worker.runs.keys()], context);
  const failed = tasks.find((task) => task.number === alone && hasNoAttemptLeft(task, worker));
  for (const task of tasks) {
    const more = extrasOf(task);
    const { deaths = 0, attempt = 1 } = more;
    if (deaths < SHARED_DEATHS || task.number === alone) more.deaths = deaths + 1;
    if (task.number !== alone) continue;
    const fact = `its instance ${worker.host}:${worker.pid} has died or lost its session, as ${deaths} others had`;
    more.failure = { error: `${fact}: see whether the task ends its process, or blocks it for longer than a session lasts` };
    if (task !== failed) more.attempt = attempt + 1;
  }
  const others = tasks.filter((task) => task !== failed);
  giveBack(state, others, context.now);
  assert(worker.runs.size === 0, 'a worker that has died has no run');
  return failed === undefined ? { dropped: 0 } : { failed, dropped: keepFailed(state, failed, worker.failedMax, context.now) };
}

/** Applies a change of the workers: their limit, and their schemas, which may be others now. */
export function onWorkersChanged(state: QueueState, { now, after }: QueueContext): void {
  state.bounds = [...state.members.values()].reduce((bounds, worker) => stricterOf(bounds, worker.bounds), UNBOUNDED);
  if (state.rejected.size > 0 && state.members.size > 0) after(0, 'reoffer', state.rejected.size, { key: 'reoffer' });
  assign(state, now);
}

function hasNoAttemptLeft({ more }: StoredTask, { attempts }: WorkerEntry): boolean {
  return (more?.deaths ?? 0) + 1 >= DEATHS_MAX || (more?.attempt ?? 1) >= attempts;
}

function leastBusy({ members }: QueueState): WorkerEntry | undefined {
  let least: WorkerEntry | undefined;
  for (const worker of members.values())
    if (!worker.isReserved && worker.runs.size < Math.min(worker.slots, least?.runs.size ?? Infinity)) least = worker;
  return least;
}
