/** The routes that read and change the queues of a coordinator. */
import { KEY_LENGTH_MAX, ORDER_TASKS_MAX, TASK_STATES } from '@quorate/recipes/internal';
import type { FollowedTask } from '../answers/queues.js';
import { ApiError, badRequest } from '../api-error.js';
import { type ChosenTasks, findTask, listTasks, orderQueue, orderTasks } from '../coordination/orders.js';
import { readTaskQueueDetail } from '../coordination/summaries.js';
import { type ApiCall, orderRoute, pathIn, type Route, type Routes, wholeIn } from './api-call.js';

/**
 * The routes for GET. Each takes the `path` of a queue.
 *
 * - `queue` answers the first tasks in each state, each with a `stamp`, and a `mark`.
 * - `task` takes an `id`, with `#` written as `%23`. An answer has the first 300 characters of the
 *   data, or all with `data=whole`.
 * - `follow-task` also takes the last `stamp`. It answers the `task`, or once that has left, an
 *   `end`. The end is usually known after a retry of that single task, or if the task has succeeded
 *   under an id of its own.
 * - `tasks` takes a `state` and an `offset`, and answers up to 20 tasks. Failed, rejected and
 *   deferred ones begin with the newest, unless there are more than 10,000.
 *
 * An instance answers the last three through an ephemeral znode, at most 8 at a time. So they can
 * fail as a change does, and need the same permissions of the ACL, even in a read-only dashboard.
 */
export const queueReads: Routes = [
  ['queue', queueRoute],
  ['task', taskRoute],
  ['follow-task', followRoute],
  ['tasks', listRoute],
];

/**
 * The routes for POST. Each takes the `path` of a queue. An instance makes the change and logs it.
 * If none takes the request within ten seconds, it is withdrawn and has no effect.
 *
 * - `retry-tasks` and `remove-tasks` take the `id` of a failed or rejected task. Or they take such
 *   a `state` and a `count`, for up to 1,000 of the oldest. A `mark` instead of the count chooses
 *   only the tasks that were counted then, and is refused if the reporter has changed.
 * - `cancel-task` takes the `id` of a task that waits, is deferred or runs.
 *
 * These three answer the number `changed`. With a `stamp` beside the `id`, it is 0 if the task has
 * changed or left. After a retry with a `stamp`, the queue keeps the result for ten minutes.
 */
export const queueChanges: Routes = [
  ['retry-tasks', tasksRoute('retry')],
  ['remove-tasks', tasksRoute('remove')],
  ['cancel-task', cancelRoute],
  ['pause-queue', orderRoute(orderQueue, { command: 'pause' })],
  ['resume-queue', orderRoute(orderQueue, { command: 'resume' })],
];

async function queueRoute(call: ApiCall): Promise<object> {
  const path = pathIn(call);
  const found = await call.inspector().read((reader) => readTaskQueueDetail(reader, path));
  if (found === undefined) throw new ApiError('NOT_FOUND', `there is no queue of a coordinator at ${path}, or an ACL hides it`);
  return found;
}

async function taskRoute(call: ApiCall): Promise<object> {
  const { task } = await followRoute(call);
  if (task !== undefined) return task;
  throw new ApiError(
    'NOT_FOUND',
    `the queue has no task ${JSON.stringify(call.fields.id)}: it has succeeded, was dropped, or was never added`,
  );
}

function followRoute(call: ApiCall): Promise<FollowedTask> {
  const { data } = call.fields;
  if (data !== undefined && data !== 'whole') throw badRequest('data must be "whole", or be left out');
  const [path, search] = [pathIn(call), { id: taskIdIn(call), seen: stampIn(call), isWhole: data === 'whole' }];
  return call.inspector().search((client) => findTask(client, path, search));
}

async function listRoute(call: ApiCall): Promise<object> {
  const { offset = '0' } = call.fields;
  const [path, state] = [pathIn(call), TASK_STATES.find((each) => each === call.fields.state)];
  if (state === undefined) throw badRequest(`state must be one of ${TASK_STATES.join(', ')}`);
  if (!/^\d{1,15}$/.test(String(offset))) throw badRequest('offset must be the number of tasks to pass over');
  return { tasks: await call.inspector().search((client) => listTasks(client, path, { state, offset: Number(offset) })) };
}

function tasksRoute(command: 'retry' | 'remove'): Route {
  return (call) => change(call, command, tasksIn(call));
}

function cancelRoute(call: ApiCall): Promise<object> {
  return change(call, 'cancel', { id: taskIdIn(call), stamp: stampIn(call) });
}

async function change(call: ApiCall, command: 'retry' | 'remove' | 'cancel', tasks: ChosenTasks): Promise<object> {
  const path = pathIn(call);
  const changed = await call.inspector().change((client) => orderTasks(client, path, command, tasks));
  if (changed > 0 || !('id' in tasks) || tasks.stamp !== undefined) return { changed };
  const states = command === 'cancel' ? 'waiting, deferred or running' : 'failed or rejected';
  throw new ApiError('NOT_FOUND', `the queue has no ${states} task ${JSON.stringify(tasks.id)}`);
}

function tasksIn(call: ApiCall): ChosenTasks {
  const { id, state, mark } = call.fields;
  if (typeof id === 'string' && id.length <= KEY_LENGTH_MAX && (state ?? mark) === undefined) return { id, stamp: stampIn(call) };
  if (id !== undefined || (state !== 'failed' && state !== 'rejected'))
    throw badRequest('the body must have the "id" of a task, or else a "count" or a "mark", and the "state" failed or rejected');
  if (mark !== undefined) {
    if (typeof mark === 'string' && /^\d{1,15}(?:_\d{1,20}){2}$/.test(mark) && call.fields.count === undefined) return { state, mark };
    throw badRequest('mark must be the one that the route "queue" has given, and takes the place of "count"');
  }
  const count = wholeIn(call, 'count');
  if (count < 1 || count > ORDER_TASKS_MAX) throw badRequest(`count must be from 1 to ${ORDER_TASKS_MAX}`);
  return { state, count };
}

function stampIn({ fields: { stamp } }: ApiCall): string | undefined {
  if (stamp === undefined || (typeof stamp === 'string' && /^\d{1,15}_\d{1,10}$/.test(stamp))) return stamp;
  throw badRequest('stamp must be the one that came with the task');
}

function taskIdIn({ fields: { id } }: ApiCall): string {
  if (typeof id !== 'string' || id === '' || id.length > KEY_LENGTH_MAX)
    throw badRequest(`id must be that of a task, with 1 to ${KEY_LENGTH_MAX} characters. In a URL, write # as %23`);
  return id;
}
