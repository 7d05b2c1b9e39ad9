/**
 * The orders that a queue takes from the dashboard (docs/reference/data-formats.md).
 *
 * - `pause` and `resume` have no fields.
 * - `retry`, `remove` and `cancel` with an `id` change that task. With a `stamp`, they do nothing
 *   if the reporter sees the task with another one.
 * - `retry` and `remove` with a `state` change its oldest tasks: `count` of them, or up to 1,000
 *   that have entered it up to the number `through`.
 * - `find` has an `id`, and perhaps `isWhole` and the stamp that was last `seen`. The answer has
 *   the `task`, with all its data if `isWhole` is true. If the task has left, `end` may be
 *   `succeeded` or `dropped`.
 * - `list` has a `state` and an `offset`. The answer has up to 20 `tasks`, in the order of
 *   `summary/STATE`.
 *
 * A `retry` with a `stamp` also lets a waiter named `dashboard-NUMBER` wait for the task. The queue
 * then keeps the task's result for ten minutes, and `find` learns its end from that.
 */
import { pause } from '@quorate/client/internal';
import type { Clock } from '@quorate/ports';
import { checkOneOf, checkString, checkWhole } from '@quorate/protocol/internal';
import { type Fields, LISTED_TASKS_MAX, ORDER_TASKS_MAX, TASK_STATES, type TaskState } from '@quorate/recipes/internal';
import type { OpenReplica } from '../reopening-replica.js';
import type { ExecuteOrder, OrderAnswer } from '../summaries/orders.js';
import { SCAN_MAX } from '../summaries/summary.js';
import { take } from '../take.js';
import { find, idOf } from './machine/ids.js';
import type { QueueCommands, Sweep } from './machine/queue-machine.js';
import type { QueueState, StoredTask } from './machine/state.js';
import { newestFirst, stampOf, viewsOf } from './queue-summary.js';

/** The time after which the commands of an order are given up. */
const SUBMIT_OPTIONS = { timeoutMs: 5_000 };

type Opened = OpenReplica<QueueState, QueueCommands>;

/** Returns a function that carries out an order, or throws a TypeError if that is invalid. */
export function queueOrders(clock: Clock): ExecuteOrder<QueueState, QueueCommands> {
  return async (opened, order) => {
    const { command, id } = order;
    checkOneOf('the command', command as string, ['pause', 'resume', 'retry', 'remove', 'cancel', 'find', 'list']);
    if (command === 'find') return findOne(opened, order);
    if (command === 'list') return { changed: 0, tasks: await list(opened, order, clock) };
    if (command === 'pause' || command === 'resume')
      return opened.replica.submit('pause', command === 'pause', SUBMIT_OPTIONS).then(() => ({ changed: 0 }));
    if (id !== undefined || command === 'cancel') return { changed: Number(await changeOne(opened, order)) };
    return { changed: await changeMany(opened, order) };
  };
}

async function findOne(opened: Opened, { id, seen, isWhole }: Fields): Promise<OrderAnswer> {
  checkString('the id of a task', id);
  await opened.replica.ready(SUBMIT_OPTIONS);
  const found = find(opened.state, id as string);
  if (found === undefined) return { changed: 0, end: endOf(opened.state, id as string, seen) };
  const { task, state } = found;
  const [view] = viewsOf(opened.state, state, [task]);
  return { changed: 0, task: { ...view, ...task.extras?.failure, state, ...(isWhole === true && { data: task.data }) } };
}

/** Returns how a task has left the queue, if a waiter or a used id tells. */
function endOf({ waiters, usedIds }: QueueState, id: string, stamp: unknown): OrderAnswer['end'] {
  const result = typeof stamp === 'string' ? waiters.get(waiterOf(stamp)) : undefined;
  const type = typeof result === 'object' ? result.type : undefined;
  if (type === 'dropped') return 'dropped';
  return type === 'returned' || type === 'invalid' || usedIds.has(id) ? 'succeeded' : undefined;
}

/** Returns the name of the waiter for a task. All its stamps begin with its sequence number. */
function waiterOf(stamp: string): string {
  return `dashboard-${Number.parseInt(stamp, 10)}`;
}

async function list(opened: Opened, order: Fields, clock: Clock): Promise<object[]> {
  const [state, offset] = [order.state as TaskState, order.offset as number];
  checkOneOf('the state', state, TASK_STATES);
  checkWhole('the offset', offset, 0);
  await opened.replica.ready(SUBMIT_OPTIONS);
  const queue = opened.state;
  const page: StoredTask[] = [];
  let passed = 0;
  for (const task of newestFirst(queue, state) ?? queue[state].values()) {
    if (passed++ >= offset && page.push(task) === LISTED_TASKS_MAX) break;
    if (passed <= offset && passed % SCAN_MAX === 0) await pause(clock, 0);
  }
  return viewsOf(queue, state, page);
}

async function changeOne(opened: Opened, order: Fields): Promise<boolean> {
  const { replica } = opened;
  const [command, id, stamp] = [order.command as 'retry' | 'remove' | 'cancel', order.id as string, order.stamp as string | undefined];
  checkString('the id of a task', id);
  if (stamp === undefined) return replica.submit(command, id, SUBMIT_OPTIONS);
  await replica.ready(SUBMIT_OPTIONS);
  const found = find(opened.state, id);
  if (found === undefined || stampOf(found) !== stamp) return false;
  const changing = replica.submit(command, id, SUBMIT_OPTIONS);
  if (command !== 'retry') return changing;
  // The queue forgets a task that ends, unless somebody waits for it as a call of `run` does.
  // A known id only gains the waiter, and a capacity of 0 lets no task be added for another.
  const waiter = waiterOf(stamp);
  const [hasChanged] = await Promise.all([
    changing,
    replica.submit('stopWaiting', [waiter], SUBMIT_OPTIONS),
    replica.submit('add', { tasks: [{ data: 'null', id, waiter }], tasksMax: 0, bytesMax: 0 }, SUBMIT_OPTIONS),
  ]);
  return hasChanged;
}

async function changeMany({ replica, state: queue }: Opened, { command, state, count, through }: Fields): Promise<number> {
  checkOneOf('the state', state as string, ['failed', 'rejected']);
  if (through !== undefined) {
    checkWhole('the ordinal', through as number, 0);
    // The frozen type lacks a retry of rejected tasks. The command treats each as `retry` does.
    const sweep = { action: command, of: state } as Sweep;
    return (await replica.submit('sweep', { ...sweep, through: through as number }, SUBMIT_OPTIONS)).count;
  }
  checkWhole('the count', count as number, 1, ORDER_TASKS_MAX);
  const ids = take(queue[state as 'failed' | 'rejected'].values(), count as number).map(idOf);
  return (await Promise.all(ids.map((id) => replica.submit(command as 'retry' | 'remove', id, SUBMIT_OPTIONS)))).filter(Boolean).length;
}
