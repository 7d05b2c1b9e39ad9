/** The way of a task into a queue. */
import { type Room, roomOf } from '../../memory/room.js';
import { bytesOfContents, bytesOfFailure, countOf, isOverfull, loadOf, sizeOf } from './footprint.js';
import { type FoundTask, forgetId, hasSucceeded, ownerOf } from './ids.js';
import { enqueue, freeKey, lineNameOf, rearrange } from './lines.js';
import type { QueueContext, QueueState, StoredTask, TaskOptions } from './state.js';
import { type Delay, defer, takeOut, withdraw } from './tasks.js';
import { addWaiter, answer } from './waiters.js';

/** A task to add. One without options is only the JSON of its data. */
export type NewTask = string | TaskWithOptions;

export interface TaskWithOptions extends TaskOptions {
  readonly data: string;
  readonly atMs?: number;
  /** Beside `atMs`, it counts only if the machine's time has passed that. */
  readonly delayMs?: number;
  readonly replace?: true;
  /** The name of the call of `run`. */
  readonly waiter?: string;
}

export interface Capacity {
  readonly tasksMax: number;
  readonly bytesMax: number;
  /** Only release 0.5 sets this, if its user has chosen a limit. It keeps no memory for errors. */
  readonly isChosen?: boolean | undefined;
}

/** The sequence number of a new task, or the reason why there is none. */
export type AddResult = number | 'KNOWN' | 'tasksMax' | 'bytesMax' | Room;

type Contents = Pick<StoredTask, 'data' | 'extras'>;

export function admit(state: QueueState, given: NewTask, capacity: Capacity, context: QueueContext): AddResult {
  const { now } = context;
  const { data, atMs, delayMs = 0, replace, waiter, ...options }: TaskWithOptions = typeof given === 'string' ? { data: given } : given;
  const { id } = options;
  const known = ownerOf(state, id);
  if (waiter !== undefined && isFull(state, capacity)) return state.room as Room;
  if (id !== undefined && replace !== true && (known !== undefined || hasSucceeded(state, id, now))) {
    if (waiter !== undefined) awaitKnown(state, known, waiter, context);
    return 'KNOWN';
  }
  const contents = { data, extras: Object.keys(options).length > 0 ? options : null };
  const replaced = known?.state === 'running' ? undefined : known;
  const addedBytes = sizeOf(data, contents.extras) - (replaced === undefined ? 0 : sizeOf(replaced.task.data, replaced.task.extras));
  if (replaced === undefined && countOf(state) >= capacity.tasksMax) return 'tasksMax';
  if (addedBytes > 0 && state.bytes + addedBytes > capacity.bytesMax) return 'bytesMax';
  const heapBytes =
    bytesOfContents(data, contents.extras) - (replaced === undefined ? 0 : bytesOfContents(replaced.task.data, replaced.task.extras));
  if (heapBytes > 0 && isFull(state, capacity)) return state.room as Room;
  state.bytes += addedBytes;
  state.heapBytes += heapBytes;
  if (known?.state === 'running') withdraw(state, known.task, 'replaced');
  const delay = { delayMs: atMs !== undefined && atMs > now ? atMs - now : delayMs, atMs };
  const task = replaced === undefined ? create(state, contents, delay, context) : overwrite(state, replaced, contents, delay, context);
  if (waiter !== undefined) addWaiter(state, task, waiter);
  return task.sequence;
}

/** An empty queue takes a task in any case, whose success then makes it forget old ids. */
function isFull(state: QueueState, { isChosen }: Capacity): boolean {
  return (isChosen === true ? isOverfull(state) : loadOf(state) >= roomOf(state)) && countOf(state) > 0;
}

function awaitKnown(state: QueueState, known: FoundTask | undefined, waiter: string, context: QueueContext): void {
  if (known === undefined) answer(state, waiter, { type: 'earlier' }, context);
  else if (known.state === 'failed') answer(state, waiter, { type: 'failed', failure: { ...known.task.extras?.failure } }, context);
  else addWaiter(state, known.task, waiter);
}

function create(state: QueueState, { data, extras }: Contents, delay: Delay, context: QueueContext): StoredTask {
  const task = { sequence: ++state.lastSequence, data, ordinal: 0, atMs: context.now, previous: null, next: null, extras };
  if (extras?.id !== undefined) {
    forgetId(state, extras.id);
    state.ids.set(extras.id, task.sequence);
  }
  schedule(state, task, delay, context);
  return task;
}

/** Gives a task new contents. It keeps its waiters, and its place unless it has to move. */
function overwrite(state: QueueState, found: FoundTask, contents: Contents, delay: Delay, context: QueueContext): StoredTask {
  const { task } = found;
  const { waiters, failure } = task.extras ?? {};
  const keepsPlace = delay.delayMs === 0 && lineNameOf(task) === lineNameOf(contents);
  const staysInLine = keepsPlace && found.state === 'waiting';
  if (!staysInLine) takeOut(state, found, context);
  if (!keepsPlace) freeKey(state, task);
  state.heapBytes -= bytesOfFailure(failure);
  task.data = contents.data;
  task.extras = waiters === undefined ? contents.extras : { ...contents.extras, waiters };
  if (staysInLine) rearrange(state, task);
  else schedule(state, task, delay, context);
  return task;
}

function schedule(state: QueueState, task: StoredTask, delay: Delay, context: QueueContext): void {
  if (delay.delayMs > 0) defer(state, task, delay, context);
  else enqueue(state, task, context.now);
}
