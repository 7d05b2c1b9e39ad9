/** The routes of the JSON API (docs/reference/dashboard-api.md). */
import type { Client } from '@quorate/client';
import { pathFault } from '@quorate/protocol';
import { type Fields, KEY_LENGTH_MAX, ORDER_TASKS_MAX } from '@quorate/recipes/internal';
import type { Coordination, Health } from '../answers.js';
import { ApiError, badRequest } from '../api-error.js';
import { orderJob, orderQueue } from '../coordination/orders.js';
import type { HealthMonitor } from '../health/health-monitor.js';
import type { Inspector } from '../inspector.js';
import { exportSubtree } from '../tree/export-subtree.js';
import { importSubtree } from '../tree/import-subtree.js';
import { bytesIn, countSubtree, deleteSubtree, readZnode, statOf, writeData } from '../tree/znodes.js';

/** The limits of an export and an import. They are held in the memory of the host. */
const ZNODES_MAX = 100_000;
const EXPORT_BYTES_MAX = 16 * 2 ** 20;

/** One request to the API. */
export interface ApiCall {
  /** The query of a GET, or the body of a POST. */
  readonly fields: Fields;
  readonly monitor: HealthMonitor;
  /** A signal that aborts if the caller goes away. */
  readonly signal: AbortSignal;
  /** @throws ApiError if the caller may not see the tree. */
  inspector(): Inspector;
  /** Returns true if the caller may see the tree. */
  mayInspect(): boolean;
  mayChange(): Promise<boolean>;
}

type Route = (call: ApiCall) => Promise<object>;

/** Returns the answer to a change that has no result. */
const noResult = (): object => ({});

/** The routes for GET. */
export const reads = new Map<string, Route>([
  ['access', async (call) => ({ mayChange: await call.mayChange() })],
  ['health', health],
  ['history', ({ monitor }) => monitor.history()],
  ['coordination', coordination],
  ['job', (call) => call.inspector().job(pathIn(call))],
  ['queue', (call) => call.inspector().queue(pathIn(call))],
  ['task', (call) => call.inspector().task(pathIn(call), taskIdIn(call))],
  ['znode', (call) => call.inspector().read((reader) => readZnode(reader, pathIn(call), optionalText(call, 'mzxid')))],
  ['children', children],
  ['count', countRoute],
  ['export', exportRoute],
]);

/** The routes for POST. */
export const changes = new Map<string, Route>([
  ['set', set],
  ['delete', (call) => call.inspector().change((client) => deleteSubtree(client, pathIn(call), wholeIn(call, 'znodes')))],
  ['import', importRoute],
  ['retry-tasks', tasksRoute('retry')],
  ['remove-tasks', tasksRoute('remove')],
  ['cancel-task', cancelRoute],
  ['pause-queue', orderRoute(orderQueue, { command: 'pause' })],
  ['resume-queue', orderRoute(orderQueue, { command: 'resume' })],
  ['run-job', orderRoute(orderJob, 'run')],
  ['withdraw-run', orderRoute(orderJob, 'withdraw')],
  ['pause-job', orderRoute(orderJob, 'pause')],
  ['resume-job', orderRoute(orderJob, 'resume')],
  ['end-session', (call) => call.inspector().endSession(sessionIn(call)).then(noResult)],
  ['hand-over', (call) => call.inspector().handOver().then(noResult)],
]);

async function health({ monitor, inspector, mayInspect }: ApiCall): Promise<Health> {
  const found = await monitor.health();
  if (found.mayFail === null || !mayInspect()) return found;
  return { ...found, warnings: [...found.warnings, ...(await inspector().warnings())] };
}

async function coordination({ inspector, monitor }: ApiCall): Promise<Coordination> {
  const found = await inspector().coordination();
  const own = [...inspector().sessions, ...monitor.sessions];
  return { ...found, sessions: found.sessions.filter(({ id }) => !own.includes(id)) };
}

function children(call: ApiCall): Promise<object> {
  return call.inspector().read((reader) => call.inspector().children.page(reader, pathIn(call), optionalText(call, 'cursor')));
}

function countRoute(call: ApiCall): Promise<object> {
  return call.inspector().read(async ({ client, options }) => ({ znodes: await countSubtree(client, pathIn(call), options) }));
}

async function exportRoute(call: ApiCall): Promise<object> {
  const hasPages = await call.inspector().read((reader) => reader.isSureOfPages());
  const options = { znodesMax: ZNODES_MAX, bytesMax: EXPORT_BYTES_MAX, keepsDigests: false, hasPages, signal: call.signal };
  return call.inspector().use(async (client) => exportSubtree(client, pathIn(call), { ...options, outer: await call.inspector().outer() }));
}

function set(call: ApiCall): Promise<object> {
  const { fields } = call;
  const isNull = flagIn(call, 'isNull');
  if (isNull === (fields.text !== undefined || fields.base64 !== undefined))
    throw badRequest('the body must have "text" or "base64", or else "isNull": true');
  const [path, data, version] = [pathIn(call), isNull ? null : bytesIn(fields, 'the body'), wholeIn(call, 'version')];
  if (version === -1) throw badRequest('version must be that of the znode: -1 would switch the check off');
  return call.inspector().change(async (client) => ({ stat: statOf(await writeData(client, path, data, { version })) }));
}

function importRoute(call: ApiCall): Promise<object> {
  const options = { znodesMax: ZNODES_MAX, overwrite: flagIn(call, 'overwrite'), dryRun: flagIn(call, 'dryRun') };
  return call.inspector().change((client) => importSubtree(client, pathIn(call), call.fields.subtree, options));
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

/** Returns a route that gives a fixed order to the queue or the job at `path`. */
function orderRoute<Order>(give: (client: Client, path: string, order: Order) => Promise<unknown>, order: NoInfer<Order>): Route {
  return async (call) => {
    const path = pathIn(call);
    await call.inspector().change((client) => give(client, path, order));
    return noResult();
  };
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

function pathIn({ fields: { path } }: ApiCall): string {
  const fault = typeof path === 'string' ? pathFault(path) : 'it is missing';
  if (fault !== undefined) throw badRequest(`path must be that of a znode, like /config: ${fault}`);
  return path as string;
}

function sessionIn({ fields: { id } }: ApiCall): bigint {
  if (typeof id !== 'string' || !/^0x(?!0+$)[\da-f]{1,16}$/i.test(id))
    throw badRequest('id must be that of a session, like "0x100000c8f2a0001"');
  return BigInt.asIntN(64, BigInt(id));
}

function wholeIn({ fields }: ApiCall, name: string): number {
  if (!Number.isSafeInteger(fields[name])) throw badRequest(`${name} must be a whole number`);
  return fields[name] as number;
}

function flagIn({ fields }: ApiCall, name: string): boolean {
  const { [name]: flag = false } = fields;
  if (typeof flag !== 'boolean') throw badRequest(`${name} must be true or false`);
  return flag;
}

function optionalText({ fields }: ApiCall, name: string): string | undefined {
  return fields[name] === undefined ? undefined : String(fields[name]);
}
