/** The routes that read and change the queues of a coordinator. */
import { KEY_LENGTH_MAX, ORDER_TASKS_MAX } from '@quorate/recipes/internal';
import { ApiError, badRequest } from '../api-error.js';
import { findTask, orderQueue } from '../coordination/orders.js';
import { readTaskQueueDetail } from '../coordination/summaries.js';
import { type ApiCall, orderRoute, pathIn, type Route, type Routes, wholeIn } from './api-call.js';

export const queueReads: Routes = [
  ['queue', queueRoute],
  ['task', taskRoute],
];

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

function taskRoute(call: ApiCall): Promise<object> {
  const [path, id] = [pathIn(call), taskIdIn(call)];
  return call.inspector().search((client) => findTask(client, path, id));
}

function tasksRoute(command: 'retry' | 'remove'): Route {
  return async (call) => {
    const [path, tasks] = [pathIn(call), tasksIn(call)];
    const changed = await call.inspector().change((client) => orderQueue(client, path, { command, ...tasks }));
    if (changed === 0 && 'id' in tasks)
      throw new ApiError('NOT_FOUND', `the queue has no failed or rejected task ${JSON.stringify(tasks.id)}`);
    return { changed };
  };
}

async function cancelRoute(call: ApiCall): Promise<object> {
  const [path, id] = [pathIn(call), taskIdIn(call)];
  const changed = await call.inspector().change((client) => orderQueue(client, path, { command: 'cancel', id }));
  if (changed === 0) throw new ApiError('NOT_FOUND', `the queue has no waiting, deferred or running task ${JSON.stringify(id)}`);
  return { changed };
}

function tasksIn(call: ApiCall): { id: string } | { state: string; count: number } {
  const { id, state } = call.fields;
  if (typeof id === 'string' && id.length <= KEY_LENGTH_MAX && state === undefined) return { id };
  if (id !== undefined || (state !== 'failed' && state !== 'rejected'))
    throw badRequest('the body must have the "id" of a task, or else a "count" and the "state" failed or rejected');
  const count = wholeIn(call, 'count');
  if (count < 1 || count > ORDER_TASKS_MAX) throw badRequest(`count must be from 1 to ${ORDER_TASKS_MAX}`);
  return { state, count };
}

function taskIdIn({ fields: { id } }: ApiCall): string {
  if (typeof id !== 'string' || id === '' || id.length > KEY_LENGTH_MAX)
    throw badRequest(`id must be that of a task, with 1 to ${KEY_LENGTH_MAX} characters. In a URL, write # as %23`);
  return id;
}
